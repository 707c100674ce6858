/** Compares the packets that two ACL rules match. Words that are not understood make both answers cautious. */
import { ipv4Number } from "../../../codec/cli/grammar/wildcards.ts";
import { singleSpaced } from "../../../codec/cli/single-spaced.ts";

export interface Range {
  readonly bits: number;
  readonly ignored: number;
}

/** An IPv4 range, or the text of another address or of an object group. */
type Addresses = Range | string;

interface End {
  readonly addresses: Addresses;
  /** Such as `eq www`. Empty for all ports. */
  readonly ports: string;
}

export interface Packets {
  /** Empty for all protocols. */
  readonly protocol: string;
  readonly source: End;
  readonly destination: End;
  readonly conditions: string;
}

const MAC_HOST = /^host [\da-f]{4}(?:\.[\da-f]{4}){2}$/u;
const ADDRESS = String.raw`any|(?:host|object-group) \S+|\S+/\d+|\d+\.[\d.]+(?: \d+\.[\d.]+)?`;
const END = String.raw`(${ADDRESS})(?: ((?:eq|neq|lt|gt|range \S+) \S+))?`;
const EXTENDED = new RegExp(String.raw`^(?:permit|deny) (?:([\w-]+) )?${END} ${END}(?: (.+))?$`, "u");
const STANDARD = new RegExp(String.raw`^(?:permit|deny) (${ADDRESS}|\.\*)(?:(?<=\*) any)?$`, "u");

export function packetsOf(rule: string): Packets | undefined {
  const text = singleSpaced(rule).replace(/ log(?:-input)?$/u, "");
  const only = STANDARD.exec(text)?.[1];
  if (only !== undefined) return { protocol: "", source: endOf(only), destination: endOf("any"), conditions: "" };
  const [, protocol = "", source, sourcePorts, destination, ports, conditions = ""] = EXTENDED.exec(text) ?? [];
  if (source === undefined || destination === undefined) return undefined;
  return {
    protocol: protocol.replace(/^ip(?:v6)?$/u, ""),
    source: endOf(source, sourcePorts),
    destination: endOf(destination, ports),
    conditions,
  };
}

function endOf(text: string, ports = ""): End {
  const [address = "", mask = "32"] = text.replace(/^host /u, "").split(/[ /]/u);
  const bits = ipv4Number(address);
  if (bits === undefined) return { addresses: text === ".*" ? "any" : text, ports };
  return { addresses: { bits, ignored: ipv4Number(mask) ?? 2 ** (32 - Number(mask)) - 1 }, ports };
}

/** True only if `wide` certainly matches every packet of `narrow`. */
export function covers(wide: Packets | undefined, narrow: Packets | undefined): boolean {
  if (wide === undefined || !["", narrow?.protocol].includes(wide.protocol)) return false;
  if (!["", narrow?.conditions].includes(wide.conditions)) return false;
  // The conditions may be further ports.
  if (wide.destination.ports !== "" && wide.conditions !== narrow?.conditions) return false;
  return endCovers(wide.source, narrow?.source) && endCovers(wide.destination, narrow?.destination);
}

function endCovers({ addresses, ports }: End, narrow: End | undefined): boolean {
  if (ports !== "" && ports !== narrow?.ports) return false;
  const inner = narrow?.addresses;
  if (typeof addresses === "string" || typeof inner !== "object") return addresses === "any" || addresses === inner;
  return (((addresses.bits ^ inner.bits) | inner.ignored) & ~addresses.ignored) === 0;
}

/** False only if certainly no packet matches both. */
export function mayOverlap(one: Packets | undefined, other: Packets | undefined): boolean {
  if (one === undefined || other === undefined) return true;
  if (one.protocol !== "" && other.protocol !== "" && one.protocol !== other.protocol) return false;
  const ports = [one, other].map(({ destination, conditions }) => (conditions === "" ? destination.ports : ""));
  if (ports.every((each) => each.startsWith("eq ")) && ports[0] !== ports[1]) return false;
  return endsOverlap(one.source, other.source) && endsOverlap(one.destination, other.destination);
}

function endsOverlap({ addresses: one }: End, { addresses: other }: End): boolean {
  if ([one, other].every((each) => typeof each === "string" && MAC_HOST.test(each))) return one === other;
  if (typeof one === "string" || typeof other === "string") return true;
  return ((one.bits ^ other.bits) & ~one.ignored & ~other.ignored) === 0;
}

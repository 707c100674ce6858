/** The change of a filter in sentences. */
import { counted, namesText } from "../text/value-text.ts";
import { TOO_LARGE } from "./difference.ts";
import type { AttributeChange, FilterChange, Packet, Route, RoutingChange, Traffic } from "./filter-change.ts";
import { attributeTexts } from "./routes/attributes.ts";
import { onSides } from "./sides.ts";

export const SHOWN_USERS = 3;
const SHOWN_LINES = 5;

/** It needs no example, as an expression does. */
const PLAIN_QUALIFIER = / with(?:out)? (?!.* that match).*/u;

const VERBS = { in: "accepts", out: "advertises" } as const;

/** `access list MGMT (attached)`. */
export function subjectText({ kind, name, event }: FilterChange): string {
  return event === undefined ? `${kind} ${name}` : `${kind} ${name} (${event})`;
}

/** `access list MGMT, used by line vty 0 15 in`. */
export function headingText(subject: string, usedBy: readonly string[], most: number = SHOWN_USERS): string {
  return usedBy.length === 0 ? `${subject}, no use found` : `${subject}, used by ${namesText(usedBy, most)}`;
}

/** A reader may see only the first few, so each kind of finding has one among them. */
export function findingTexts(change: FilterChange | RoutingChange): readonly string[] {
  if (change.verdict === "same") return ["no effect on traffic"];
  const verb = verbOf(change);
  const kinds = [
    change.unknown.length === 0 ? [] : [unknownText(change)],
    change.permits.map((each) => `now ${verb} ${trafficText(each)}`),
    change.denies.map((each) => `no longer ${verb} ${trafficText(each)}`),
    change.modifies.map(modificationText),
  ];
  const rest = change.isAbridged ? ["and more, which is not listed"] : [];
  return [...kinds.flatMap((texts) => texts.slice(0, 1)), ...kinds.flatMap((texts) => texts.slice(1)), ...rest];
}

/** All in one line, for a reader who gets no details. */
export function summaryText(heading: string, findings: readonly string[]): string {
  const more = findings.length > 2 ? `; and ${counted(findings.length - 2, "more finding")}` : "";
  return `${heading}: ${findings.slice(0, 2).join("; ")}${more}`;
}

function verbOf(change: FilterChange | RoutingChange): string {
  const direction = "sessions" in change ? change.sessions[0]?.direction : undefined;
  if (direction !== undefined) return VERBS[direction];
  if (change.isSuppressing === true) return "suppresses";
  return change.isSelector === true ? "selects" : "permits";
}

function unknownText({ unknown, permits, denies, modifies }: FilterChange): string {
  const effect =
    permits.length + denies.length + modifies.length === 0 ? "the effect is unknown" : "further effects are unknown";
  if (unknown.includes(TOO_LARGE)) return `${effect}: ${TOO_LARGE}`;
  const more = unknown.length > SHOWN_LINES ? [`and ${unknown.length - SHOWN_LINES} more`] : [];
  return `${effect}. Not modelled: ${[...unknown.slice(0, SHOWN_LINES), ...more].join("; ")}`;
}

function modificationText(change: AttributeChange): string {
  const { before, after } = onSides((side) => change[side].map((line) => JSON.stringify(line)).join(", "));
  const routes = trafficText(change);
  if (before === "") return `now applies ${after} to ${routes}`;
  if (after === "") return `no longer applies ${before} to ${routes}`;
  return `now applies ${after} instead of ${before} to ${routes}`;
}

function trafficText({ text, example }: Traffic): string {
  if (!("prefix" in example)) return `${text}, for example ${packetText(example)}`;
  const isItsOwnExample = text.replace(PLAIN_QUALIFIER, "") === example.prefix;
  return isItsOwnExample ? text : `${text}, for example ${routeText(example)}`;
}

function routeText(route: Route): string {
  const attributes = attributeTexts(route);
  return attributes.length === 0 ? route.prefix : `${route.prefix} (${attributes.join(", ")})`;
}

/** As in a packet capture: `tcp 192.0.2.1:49152 > 203.0.113.1:22`. */
function packetText(packet: Packet): string {
  const { protocol, icmpType, icmpCode, established } = packet;
  const end = (address: string, port: number | undefined): string => {
    if (port === undefined) return address;
    return address.includes(":") ? `[${address}]:${port}` : `${address}:${port}`;
  };
  const name = typeof protocol === "number" ? `protocol ${protocol}` : protocol;
  const type = icmpType === undefined ? "" : ` ${icmpType}/${icmpCode ?? 0}`;
  const ends = `${end(packet.source, packet.sourcePort)} > ${end(packet.destination, packet.destinationPort)}`;
  return `${name}${type} ${ends}${established === true ? " with ACK" : ""}`;
}

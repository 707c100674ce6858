/** The object groups and time ranges of IOS, which the entries of access lists name. */
import { appendTo } from "../../../model/grouped.ts";
import { type Bits, bitsOfAddress, numberBits } from "../fields.ts";
import { PROTOCOLS, type Service } from "../packets/packet-rules.ts";
import { takeAddress, takeIcmp, takePorts, takeProtocol } from "./acl-words.ts";

/** The lines of each block, by its header. */
export type Definitions = ReadonlyMap<string, readonly string[]>;

export const DEFINITION: RegExp = /^(?:object-group|time-range|(?:ipv6 )?field-set) /u;

export class ObjectGroups {
  readonly #definitions: Definitions;
  readonly #byName = new Map<string, string[]>();

  constructor(definitions: Definitions) {
    this.#definitions = definitions;
    for (const [header, lines] of definitions)
      for (const line of lines) appendTo(this.#byName, header.slice(header.lastIndexOf(" ") + 1), line);
  }

  /** Undefined if it is missing or empty, or has a line that is not modelled. */
  addresses(name: string): readonly Bits[] | undefined {
    return allOrNone(this.#members("network", name).map(memberAddresses));
  }

  services(name: string): readonly Service[] | undefined {
    return allOrNone(this.#members("service", name).map(memberServices));
  }

  /** The lines of the definitions that these words name. An entry means something else if they change. */
  namedBy(words: readonly string[]): string {
    if (this.#definitions.size === 0) return "";
    const names = new Set(words.filter((_word, at) => /group$|^time-range$/u.test(words[at - 1] ?? "")));
    const lines: string[] = [];
    for (const name of names) {
      const own = this.#byName.get(name) ?? [];
      for (const line of own) if (line.startsWith("group-object ")) names.add(line.slice("group-object ".length));
      lines.push(...own);
    }
    return lines.join("\n");
  }

  /** With those of nested groups. An empty line stands for a group without members. */
  #members(type: string, name: string): readonly string[] {
    const names = new Set([name]);
    const members: string[] = [];
    for (const each of names) {
      const lines = this.#definitions.get(`object-group ${type} ${each}`) ?? [];
      for (const line of lines.length === 0 ? [""] : lines) {
        const nested = /^group-object (\S+)$/u.exec(line)?.[1];
        if (nested === undefined) members.push(line);
        else names.add(nested);
      }
    }
    return members;
  }
}

function allOrNone<Item>(lists: readonly (readonly Item[] | undefined)[]): readonly Item[] | undefined {
  return lists.length > 0 && lists.every((each) => each !== undefined) ? lists.flat() : undefined;
}

/** `host A`, `range A B`, or a network with its mask, which is no wildcard here. */
function memberAddresses(line: string): readonly Bits[] | undefined {
  const words = line.replace(" /", "/").split(" ");
  const [first, second, third] = words.map((word) => bitsOfAddress(word, "ipv4"));
  if (words[0] === "range") return second && third ? rangeBits(second, third) : undefined;
  if (first && second) return /^1*0*$/u.test(second) ? [first.slice(0, second.lastIndexOf("1") + 1)] : undefined;
  const bits = takeAddress(words, "ipv4");
  return bits === undefined || words.length > 0 ? undefined : [bits];
}

/** The prefixes that make up a range of IPv4 addresses. */
function rangeBits(low: Bits, high: Bits): readonly Bits[] {
  const prefixes: Bits[] = [];
  const last = Number.parseInt(high, 2);
  let start = Number.parseInt(low, 2);
  while (start <= last) {
    let free = 0;
    while (start % 2 ** (free + 1) === 0 && start + 2 ** (free + 1) - 1 <= last) free += 1;
    prefixes.push(numberBits(start, 32).slice(0, 32 - free));
    start += 2 ** free;
  }
  return prefixes;
}

/** `tcp source gt 1023 eq 22`, `tcp-udp 53`, `icmp echo` or a protocol. */
function memberServices(line: string): readonly Service[] | undefined {
  const words = line.replace(/^((?:tcp|udp|tcp-udp)(?: source)?) (?=\d+$)/u, "$1 eq ").split(" ");
  const [name = "", ...rest] = words;
  if (name === "tcp-udp") return allOrNone(["tcp", "udp"].map((each) => memberServices([each, ...rest].join(" "))));
  const protocol = takeProtocol(words, "ipv4");
  const icmp = name === "icmp" ? takeIcmp(words, PROTOCOLS.icmp) : undefined;
  const ports = name === "tcp" || name === "udp" ? takeBothPorts(words) : undefined;
  return protocol === undefined || words.length > 0 ? undefined : [{ ...protocol, ...icmp, ...ports }];
}

function takeBothPorts(words: string[]): Service {
  const rest = words.slice(1);
  const sourcePort = words[0] === "source" ? takePorts(rest) : undefined;
  if (sourcePort !== undefined) words.splice(0, words.length - rest.length);
  return { sourcePort, destinationPort: takePorts(words) };
}

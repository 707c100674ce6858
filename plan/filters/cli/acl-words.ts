/** Reads the parts of an access list's entry from its words. A function takes the words that it understands from the front. */
import { ICMPV6_NAMES, ICMP_NAMES, PORT_NAMES, PROTOCOL_NAMES } from "../../../codec/cli/lists/acl-names.ts";
import { type Bits, type IpVersion, type Range, bitsOfAddress, bitsOfPrefix } from "../fields.ts";
import { PROTOCOLS, type Service, only } from "../packets/packet-rules.ts";

const MAX_PORT = 65_535;
const MAX_BYTE = 255;

/** `any`, `host A`, `A WILDCARD`, `A/LENGTH` or `A`. */
export function takeAddress(words: string[], version: IpVersion): Bits | undefined {
  const [first = "", second = ""] = words;
  if (first === "any") return taken(words, 1, "");
  if (first === "host") return taken(words, 2, bitsOfAddress(second, version));
  const address = bitsOfPrefix(first, version);
  const wildcard = address === undefined || first.includes("/") ? undefined : bitsOfAddress(second, version);
  if (address === undefined || wildcard === undefined) return taken(words, 1, address);
  return taken(words, 2, withWildcard(address, wildcard));
}

function withWildcard(address: Bits, wildcard: Bits): Bits {
  const length = wildcard.lastIndexOf("0") + 1;
  const bits = address.slice(0, length);
  return wildcard.lastIndexOf("1", length - 1) < 0
    ? bits
    : bits.replace(/./gu, (bit, at: number) => (wildcard[at] === "1" ? "x" : bit));
}

/** `ip` and `ipv6` give a service without a protocol. */
export function takeProtocol(words: string[], version: IpVersion): Service | undefined {
  const [word = ""] = words;
  if (word === "ip" || word === version) return taken(words, 1, {});
  const number = numberOf(word === "icmp" && version === "ipv6" ? "icmpv6" : word, PROTOCOL_NAMES, MAX_BYTE);
  // Platforms disagree on whether 0 stands for all protocols.
  return number === undefined || number === 0 ? undefined : taken(words, 1, { protocol: only(number) });
}

/** `eq 22 443`, `neq 23`, `lt 1024`, `gt 1023` or `range 20 21`. */
export function takePorts(words: string[]): readonly Range[] | undefined {
  const [operator, ...rest] = words;
  if (!["eq", "neq", "lt", "gt", "range"].includes(operator ?? "")) return undefined;
  const ports = leadingNumbers(rest, PORT_NAMES, MAX_PORT);
  const [first, second] = ports;
  if (first === undefined) return undefined;
  if (operator === "lt") return taken(words, 2, [{ from: 0, to: first - 1 }]);
  if (operator === "gt") return taken(words, 2, [{ from: first + 1, to: MAX_PORT }]);
  if (operator === "range")
    return second === undefined || second < first ? undefined : taken(words, 3, [{ from: first, to: second }]);
  return taken(words, 1 + ports.length, operator === "eq" ? ports.flatMap(only) : otherPorts(ports));
}

function otherPorts(ports: readonly number[]): readonly Range[] {
  const ends = [...ports.toSorted((a, b) => a - b), MAX_PORT + 1];
  return ends.map((end, at) => ({ from: (ends[at - 1] ?? -1) + 1, to: end - 1 }));
}

/** `echo`, `3` or `3 4`. */
export function takeIcmp(words: string[], protocol: number): Service | undefined {
  const named = (protocol === PROTOCOLS.icmp ? ICMP_NAMES : ICMPV6_NAMES).get(words[0] ?? "");
  const numbers = named?.split("/").map(Number) ?? leadingNumbers(words.slice(0, 2), new Map(), MAX_BYTE);
  const [type, code] = numbers;
  if (type === undefined) return undefined;
  const service = { icmpType: only(type), icmpCode: code === undefined ? undefined : only(code) };
  return taken(words, named === undefined ? numbers.length : 1, service);
}

function leadingNumbers(words: readonly string[], names: ReadonlyMap<string, string>, most: number): readonly number[] {
  const numbers: number[] = [];
  for (const word of words) {
    const number = numberOf(word, names, most);
    if (number === undefined) break;
    numbers.push(number);
  }
  return numbers;
}

function numberOf(word: string, names: ReadonlyMap<string, string>, most: number): number | undefined {
  const digits = names.get(word) ?? word;
  return /^\d+$/u.test(digits) && Number(digits) <= most ? Number(digits) : undefined;
}

function taken<Value>(words: string[], count: number, value: Value): Value {
  if (value !== undefined) words.splice(0, count);
  return value;
}

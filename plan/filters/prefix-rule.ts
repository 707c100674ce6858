/** The routes that a rule such as `10.0.0.0/8 ge 16 le 24` matches. */
import { type Diagram, type Diagrams, PASS } from "./diagrams.ts";
import {
  ADDRESS_WIDTH,
  type Bits,
  type Field,
  type IpVersion,
  type Range,
  bitsOfPrefix,
  bitsSet,
  rangeSet,
  versionOf,
} from "./fields.ts";

/** Question 0 asks whether it is an IPv6 route. The bits of the address follow, then those of the length. */
export const ADDRESS: Field = { first: 1, width: 128 };
export const LENGTH: Field = { first: 129, width: 8 };
export const VERSION_BIT: Readonly<Record<IpVersion, Bits>> = { ipv4: "0", ipv6: "1" };

export interface PrefixRange {
  readonly version: IpVersion;
  readonly bits: Bits;
  readonly lengths: Range;
}

/** Undefined for any other text. */
export function prefixRule(diagrams: Diagrams, rule: string): Diagram | undefined {
  const range = readPrefixRule(rule);
  if (range === undefined) return undefined;
  const { version, bits, lengths } = range;
  // With `0.0.0.0/0 le 32`, as with `any`, the line that uses the list selects the family.
  const isAny = bits === "" && lengths.from === 0 && lengths.to >= ADDRESS_WIDTH[version];
  return isAny ? PASS : routeSet(diagrams, range);
}

export function readPrefixRule(rule: string): PrefixRange | undefined {
  const [, prefix = "", bounds = ""] = /^(\S+\/\d+)((?: (?:ge|le|eq) \d+)*)$/u.exec(rule) ?? [];
  const version = versionOf(prefix);
  const bits = bitsOfPrefix(prefix, version);
  if (bits === undefined) return undefined;
  const ge = /(?:ge|eq) (\d+)/u.exec(bounds)?.[1];
  const le = /(?:le|eq) (\d+)/u.exec(bounds)?.[1];
  const from = Math.max(bits.length, Number(ge ?? 0));
  const to = Number(le ?? (ge === undefined ? bits.length : ADDRESS_WIDTH[version]));
  return { version, bits, lengths: { from, to } };
}

/** No route is longer than its address, so a range that reaches that length is left open, which needs fewer questions. */
export function routeSet(diagrams: Diagrams, { version, bits, lengths: { from, to } }: PrefixRange): Diagram {
  const lengths = rangeSet(diagrams, LENGTH, { from, to: to >= ADDRESS_WIDTH[version] ? Infinity : to });
  return bitsSet(diagrams, 0, VERSION_BIT[version] + bits, lengths);
}

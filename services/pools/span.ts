/** Numbers, addresses and prefixes as intervals of integers. */
import { networkOf, parseAddressOrPrefix, sizeOf } from "../addresses/address.ts";

export interface Span {
  readonly space: "number" | "ipv4" | "ipv6";
  readonly first: bigint;
  /** Inclusive. */
  readonly last: bigint;
}

/** Reads a number, a range such as `10-20` or `10..20`, an address or a prefix. */
export function spanOf(text: string): Span | undefined {
  const [, from, to = from] = /^(\d{1,20})(?:(?:-|\.\.)(\d{1,20}))?$/u.exec(text) ?? [];
  if (from !== undefined && to !== undefined)
    return BigInt(from) <= BigInt(to) ? { space: "number", first: BigInt(from), last: BigInt(to) } : undefined;
  const prefix = parseAddressOrPrefix(text.replace(/%[^/]*/u, ""));
  if (prefix === undefined) return undefined;
  const first = networkOf(prefix).value;
  return { space: prefix.version === 4 ? "ipv4" : "ipv6", first, last: first + sizeOf(prefix) - 1n };
}

/** Also reads a range of addresses or prefixes, such as `10.0.0.1-10.0.0.9`. */
export function rangeOf(text: string): Span | undefined {
  const ends = text.split(/-|\.\./u).map((end) => spanOf(end.trim()));
  const [from, to] = [ends[0], ends.at(-1)];
  if (ends.length > 2 || from === undefined || to?.space !== from.space || from.first > to.first) return undefined;
  return { ...from, last: to.last };
}

/** The spans in a configured value such as `10,20-29`. Other words, such as `none`, name no value. */
export function spansIn(text: string): readonly Span[] {
  return text
    .replaceAll(/\s+/gu, " ")
    .replaceAll(/ ?(-|\.\.) ?/gu, "$1")
    .split(/[, ]/u)
    .flatMap((part) => spanOf(part) ?? []);
}

export function overlaps(a: Span, b: Span): boolean {
  return a.space === b.space && a.first <= b.last && b.first <= a.last;
}

/** A field is a number in a packet header or a route, such as a port. Each of its bits is a question, the highest first. */
import { ipv6Address, parseIpv4, parseIpv6 } from "../../model/values/canonical-address.ts";
import { addressBits } from "../../model/values/address-bits.ts";
import { BLOCK, type Diagram, type Diagrams, PASS, answered, isLeaf } from "./diagrams.ts";

export interface Field {
  /** Its first question. */
  readonly first: number;
  readonly width: number;
}

/** Both ends are included. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** The leading bits of a field, with `x` for either value. Empty: every value. */
export type Bits = string;

export type IpVersion = "ipv4" | "ipv6";

export const ADDRESS_WIDTH: Readonly<Record<IpVersion, number>> = { ipv4: 32, ipv6: 128 };

export function endOf({ first, width }: Field): number {
  return first + width;
}

/** `rest` decides about the inputs that have these bits. */
export function bitsSet(diagrams: Diagrams, first: number, bits: Bits, rest: Diagram = PASS): Diagram {
  let set = rest;
  for (let at = bits.length - 1; at >= 0; at -= 1) {
    if (bits[at] === "1") set = diagrams.branch(first + at, BLOCK, set);
    if (bits[at] === "0") set = diagrams.branch(first + at, set, BLOCK);
  }
  return set;
}

export function rangeSet(diagrams: Diagrams, field: Field, { from, to }: Range): Diagram {
  const within = (start: number, size: number, question: number): Diagram => {
    if (start > to || start + size <= from) return BLOCK;
    if (start >= from && start + size - 1 <= to) return PASS;
    const half = size / 2;
    return diagrams.branch(question, within(start, half, question + 1), within(start + half, half, question + 1));
  };
  return within(0, 2 ** field.width, field.first);
}

/** The fewest prefixes that make up a set of values of one field, in ascending order. */
export function* prefixesOf(set: Diagram, first: number, bits: Bits = ""): Generator<Bits> {
  if (set === PASS) yield bits;
  if (isLeaf(set)) return;
  yield* prefixesOf(answered(set, first + bits.length, "no"), first, `${bits}0`);
  yield* prefixesOf(answered(set, first + bits.length, "yes"), first, `${bits}1`);
}

/** The same with wildcards for the bits that do not matter. */
export function* wildcardsOf(set: Diagram, first: number, bits: Bits = ""): Generator<Bits> {
  if (set === PASS) yield bits;
  if (isLeaf(set)) return;
  const skipped = bits.padEnd(set.question - first, "x");
  yield* wildcardsOf(set.no, first, `${skipped}0`);
  yield* wildcardsOf(set.yes, first, `${skipped}1`);
}

/** For a field of up to 16 bits. */
export function rangesOf(set: Diagram, { first, width }: Field): readonly Range[] {
  const ranges: { from: number; to: number }[] = [];
  for (const bits of prefixesOf(set, first)) {
    const from = Number.parseInt(bits.padEnd(width, "0"), 2);
    const to = Number.parseInt(bits.padEnd(width, "1"), 2);
    const last = ranges.at(-1);
    if (last?.to === from - 1) last.to = to;
    else ranges.push({ from, to });
  }
  return ranges;
}

export function numberBits(value: number, width: number): Bits {
  return value.toString(2).padStart(width, "0");
}

/** Undefined unless it is an address of this version. */
export function bitsOfAddress(address: string, version: IpVersion): Bits | undefined {
  const parts = version === "ipv6" ? parseIpv6(address) : parseIpv4(address, 0, address.length);
  return parts === undefined ? undefined : addressBits(address);
}

/** Of an address, or of `ADDRESS/LENGTH`. */
export function bitsOfPrefix(prefix: string, version: IpVersion): Bits | undefined {
  const [, address = "", length = ADDRESS_WIDTH[version]] = /^([^/]+)(?:\/(\d+))?$/u.exec(prefix) ?? [];
  return Number(length) > ADDRESS_WIDTH[version]
    ? undefined
    : bitsOfAddress(address, version)?.slice(0, Number(length));
}

/** Missing bits are zero. */
export function addressText(bits: Bits, version: IpVersion): string {
  const all = bits.padEnd(ADDRESS_WIDTH[version], "0");
  const groups = (size: RegExp): readonly number[] => (all.match(size) ?? []).map((each) => Number.parseInt(each, 2));
  if (version === "ipv4") return groups(/.{8}/gu).join(".");
  const words = groups(/.{16}/gu).map((each) => each.toString(16));
  return ipv6Address(words.join(":"));
}

export function versionOf(address: string): IpVersion {
  return address.includes(":") ? "ipv6" : "ipv4";
}

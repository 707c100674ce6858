/** The values that a pool has. They are numbered from 0, and never enumerated. */
import { type Prefix, bitsOf, formatPrefix, parsePrefix, sizeOf } from "../addresses/address.ts";
import { type Span, overlaps, rangeOf, spanOf } from "./span.ts";

export interface Extent extends Span {
  /** The length of each value of a prefix pool. */
  readonly length?: number;
  /** How many integers one value covers. */
  readonly step: bigint;
  /** The positions of the excluded values, sorted and merged. */
  readonly gaps: readonly Indexes[];
}

/** Pools are stored as definitions. A name that users give to a definition cannot have a dot. */
export const POOL_PREFIX = "pool.";

export function rangeExtent(first: bigint, last: bigint): Extent {
  return { space: "number", first, last, step: 1n, gaps: [] };
}

export function prefixExtent(prefix: Prefix, length: number): Extent {
  const space = prefix.version === 4 ? "ipv4" : "ipv6";
  const last = prefix.value + sizeOf(prefix) - 1n;
  return { space, first: prefix.value, last, length, step: sizeOf({ ...prefix, length }), gaps: [] };
}

/** The whole range or prefix, without every value that one of the spans overlaps. */
export function excluding(extent: Extent, spans: readonly Span[]): Extent {
  const all = spans.flatMap((span) => positionsOf(extent, span) ?? []);
  const gaps: Indexes[] = [];
  for (const gap of all.sort((a, b) => compareIndexes(a.from, b.from))) {
    const previous = gaps.at(-1);
    if (previous === undefined || gap.from > previous.to + 1n) gaps.push(gap);
    else if (gap.to > previous.to) gaps.splice(-1, 1, { from: previous.from, to: gap.to });
  }
  return { ...extent, gaps };
}

/** The version of a stored pool is its extent: `100-199`, `10.0.0.0/24 by /31` or `100-199 except 110, 150-159`. */
export function versionOf(extent: Extent): string {
  const { space, first, last, length, gaps } = extent;
  const run = (from: string, to: string): string => (from === to ? from : `${from}-${to}`);
  const excluded = gaps.map(({ from, to }) => run(textAt(extent, from), textAt(extent, to))).join(", ");
  const version = space === "ipv4" ? 4 : 6;
  const hostBits = (last - first + 1n).toString(2).length - 1;
  const whole =
    space === "number"
      ? `${String(first)}-${String(last)}`
      : `${formatPrefix({ version, value: first, length: bitsOf(version) - hostBits })} by /${String(length)}`;
  return excluded === "" ? whole : `${whole} except ${excluded}`;
}

export function extentOfVersion(version: string): Extent | undefined {
  const [included = "", excluded] = version.split(" except ");
  const [whole = "", length] = included.split(" by /");
  const [prefix, span] = [parsePrefix(whole), spanOf(whole)];
  const extent = prefix ? prefixExtent(prefix, Number(length)) : span && rangeExtent(span.first, span.last);
  return extent && excluding(extent, excluded?.split(", ").flatMap((text) => rangeOf(text) ?? []) ?? []);
}

export function countOf(extent: Extent): bigint {
  return countBelow(extent, (extent.last - extent.first + 1n) / extent.step);
}

export function valueAt(extent: Extent, index: bigint): string {
  let position = index;
  for (const { from, to } of extent.gaps) if (from <= position) position += to - from + 1n;
  return textAt(extent, position);
}

/** Undefined if the pool has no such value. */
export function indexOf(extent: Extent, value: string): bigint | undefined {
  const span = spanOf(value);
  if (span === undefined || span.last - span.first + 1n !== extent.step) return undefined;
  return indexesOf(extent, span)?.from;
}

/** Inclusive. */
export interface Indexes {
  readonly from: bigint;
  readonly to: bigint;
}

/** The values that a span overlaps. */
export function indexesOf(extent: Extent, span: Span): Indexes | undefined {
  const positions = positionsOf(extent, span);
  if (positions === undefined) return undefined;
  const [from, end] = [countBelow(extent, positions.from), countBelow(extent, positions.to + 1n)];
  return from < end ? { from, to: end - 1n } : undefined;
}

/** A value of one overlaps a value of the other. */
export function shareValues(a: Extent, b: Extent): boolean {
  if (!overlaps(a, b)) return false;
  const startOf = (position: bigint): bigint => a.first + position * a.step;
  const firsts = [a.first, ...a.gaps.map(({ to }) => startOf(to + 1n))];
  const lasts = a.gaps.map(({ from }) => startOf(from) - 1n);
  return firsts.some((first, index) => {
    const last = lasts[index] ?? a.last;
    return first <= last && indexesOf(b, { space: a.space, first, last }) !== undefined;
  });
}

export function compareIndexes(a: bigint, b: bigint): number {
  return a < b ? -1 : Number(a > b);
}

/** A position counts the excluded values too; an index does not. */
function positionsOf(extent: Extent, span: Span): Indexes | undefined {
  if (!overlaps(extent, span)) return undefined;
  const { first, last, step } = extent;
  return {
    from: ((span.first > first ? span.first : first) - first) / step,
    to: ((span.last < last ? span.last : last) - first) / step,
  };
}

function countBelow({ gaps }: Extent, position: bigint): bigint {
  let count = position;
  for (const { from, to } of gaps) if (from < position) count -= (to < position ? to + 1n : position) - from;
  return count;
}

function textAt({ space, first, step, length = 0 }: Extent, position: bigint): string {
  const value = first + position * step;
  return space === "number" ? String(value) : formatPrefix({ version: space === "ipv4" ? 4 : 6, value, length });
}

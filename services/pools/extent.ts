/** The values that a pool has. They are numbered from 0, and never enumerated. */
import { type Prefix, formatPrefix, parsePrefix, sizeOf } from "../addresses/address.ts";
import { type Span, overlaps, spanOf } from "./span.ts";

export interface Extent extends Span {
  /** The length of each value of a prefix pool. */
  readonly length?: number;
  /** How many integers one value covers. */
  readonly step: bigint;
}

/** Pools are stored as definitions. A name that users give to a definition cannot have a dot. */
export const POOL_PREFIX = "pool.";

export function rangeExtent(first: bigint, last: bigint): Extent {
  return { space: "number", first, last, step: 1n };
}

export function prefixExtent(prefix: Prefix, length: number): Extent {
  const space = prefix.version === 4 ? "ipv4" : "ipv6";
  const last = prefix.value + sizeOf(prefix) - 1n;
  return { space, first: prefix.value, last, length, step: sizeOf({ ...prefix, length }) };
}

/** Reads the version of a stored pool, which is its extent: `100-199` or `10.0.0.0/24 by /31`. */
export function extentOfVersion(version: string): Extent | undefined {
  const [whole = "", length] = version.split(" by /");
  const prefix = parsePrefix(whole);
  if (prefix !== undefined) return prefixExtent(prefix, Number(length));
  const span = spanOf(whole);
  return span && rangeExtent(span.first, span.last);
}

export function countOf({ first, last, step }: Extent): bigint {
  return (last - first + 1n) / step;
}

export function valueAt({ space, first, step, length = 0 }: Extent, index: bigint): string {
  const value = first + index * step;
  return space === "number" ? String(value) : formatPrefix({ version: space === "ipv4" ? 4 : 6, value, length });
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
  if (!overlaps(extent, span)) return undefined;
  const { first, last, step } = extent;
  return {
    from: ((span.first > first ? span.first : first) - first) / step,
    to: ((span.last < last ? span.last : last) - first) / step,
  };
}

export function compareIndexes(a: bigint, b: bigint): number {
  return a < b ? -1 : Number(a > b);
}

/** Divides a pool into the values that are held, reserved, skipped and free. */
import { type Extent, type Indexes, compareIndexes, countOf, indexOf, indexesOf, valueAt } from "./extent.ts";
import { FreeValues } from "./free-values.ts";
import type { Holding } from "./holdings.ts";
import type { Use } from "./in-use.ts";

export interface SkippedValues {
  readonly from: string;
  readonly to: string;
  /** One of the places that use them. */
  readonly device: string;
  readonly path: string;
}

export interface Occupancy<Reserved> {
  readonly size: bigint;
  /** The lists are in the order of their values. */
  readonly held: readonly Holding[];
  readonly reserved: readonly Reserved[];
  /** In use, but neither held nor reserved. */
  readonly skipped: readonly SkippedValues[];
  readonly skippedCount: bigint;
  readonly free: bigint;
  /** The value that a new service would get. */
  readonly next: string | undefined;
}

export function occupancy<Reserved extends Holding>(
  extent: Extent,
  held: readonly Holding[],
  reserved: readonly Reserved[],
  uses: readonly Use[],
): Occupancy<Reserved> {
  const inOrder = <T extends Holding>(all: readonly T[]): readonly T[] =>
    all
      .map((each) => ({ each, index: indexOf(extent, each.value) ?? -1n }))
      .sort((a, b) => compareIndexes(a.index, b.index))
      .map(({ each }) => each);
  const taken = new Set([...held, ...reserved].flatMap(({ value }) => indexOf(extent, value) ?? []));
  const runs = skippedRuns(extent, uses, [...taken].sort(compareIndexes));
  const skippedCount = runs.reduce((sum, { from, to }) => sum + to - from + 1n, 0n);
  const next = new FreeValues(extent, uses, (index) => taken.has(index)).lowestFor("");
  return {
    size: countOf(extent),
    held: inOrder(held),
    reserved: inOrder(reserved),
    skipped: runs.map(({ from, to, use: { device, path } }) => ({
      from: valueAt(extent, from),
      to: valueAt(extent, to),
      device,
      path,
    })),
    skippedCount,
    free: countOf(extent) - BigInt(taken.size) - skippedCount,
    next: next === undefined ? undefined : valueAt(extent, next),
  };
}

type Run = Indexes & { readonly use: Use };

/** `taken` is sorted. */
function skippedRuns(extent: Extent, uses: readonly Use[], taken: readonly bigint[]): readonly Run[] {
  const sorted = uses
    .flatMap((use) => {
      const indexes = indexesOf(extent, use.span);
      return indexes === undefined ? [] : [{ ...indexes, use }];
    })
    .sort((a, b) => compareIndexes(a.from, b.from));
  const runs: Run[] = [];
  let [at, nextTaken] = [0n, 0];
  for (const { from, to, use } of sorted) {
    if (from > at) at = from;
    while (at <= to) {
      while ((taken[nextTaken] ?? at) < at) nextTaken += 1;
      const stop = taken[nextTaken] ?? to + 1n;
      const end = stop <= to ? stop - 1n : to;
      if (end >= at) runs.push({ from: at, to: end, use });
      at = stop <= to ? stop + 1n : to + 1n;
    }
  }
  return runs;
}

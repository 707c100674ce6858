/** Compares the values that a plan takes with those that devices use. */
import { countBefore } from "../../model/binary-search.ts";
import { type Indexes, compareIndexes, extentOfVersion, indexOf, indexesOf } from "./extent.ts";
import type { Use } from "./in-use.ts";
import type { UnusedValues } from "./pool-types.ts";

type Taken = UnusedValues["values"][number];

/** For each taken value, one use of it by something other than its service. */
export function usesOfTaken(
  { version, values }: Pick<UnusedValues, "version" | "values">,
  uses: readonly Use[],
): ReadonlyMap<Taken, Use> {
  const extent = extentOfVersion(version);
  const found = new Map<Taken, Use>();
  if (extent === undefined) return found;
  const sorted = values
    .map((taken) => ({ taken, index: indexOf(extent, taken.value) ?? -1n }))
    .sort((a, b) => compareIndexes(a.index, b.index));
  for (const use of uses) {
    const indexes = indexesOf(extent, use.span);
    for (const { taken } of indexes === undefined ? [] : within(sorted, indexes))
      if (use.owner !== taken.service && !found.has(taken)) found.set(taken, use);
  }
  return found;
}

function within<T extends { readonly index: bigint }>(sorted: readonly T[], { from, to }: Indexes): readonly T[] {
  const start = countBefore(sorted, ({ index }) => index < from);
  const end = countBefore(sorted, ({ index }) => index <= to);
  return sorted.slice(start, end);
}

/** Where a new entry goes among the entries that its documents list. It never makes an existing entry move. */
import type { Listing } from "../../compile/yield.ts";
import type { Placement } from "../../desired-state.ts";
import type { DeviceDraft } from "./device-draft.ts";
import { entryPath, indexIn } from "./list-order.ts";

interface NewEntry {
  readonly list: string;
  readonly key: string;
  /** One for each resource that creates it. */
  readonly listings: readonly Listing[];
}

/**
 * It follows `previous`, and precedes the next existing entry that a document orders. Fixed entries count only between
 * those two. Undefined: no listed entry exists.
 */
export function insertionPoint(
  draft: DeviceDraft,
  { list, key, listings }: NewEntry,
  previous?: string,
): Placement | undefined {
  const order = draft.order(list);
  const indexOf = (entry: string | undefined): number | [] =>
    entry === undefined ? [] : (indexIn(order, entry) ?? []);
  const sides = listings.map(({ keys, fixed }) => {
    const at = keys.indexOf(key);
    const rest = keys.slice(at + 1);
    return {
      earlier: keys.slice(0, at).filter((each) => fixed.has(each)),
      later: rest.filter((each) => fixed.has(each)),
      next: rest.find((each) => !fixed.has(each) && !draft.isNew(entryPath(list, each))),
    };
  });
  const limit = Math.min(...sides.flatMap(({ next }) => indexOf(next)));
  const earlier = sides.flatMap((side) => side.earlier.flatMap(indexOf)).filter((at) => at < limit);
  const after = Math.max(...[previous].flatMap(indexOf), ...earlier);
  const later = sides.flatMap((side) => side.later.flatMap(indexOf)).filter((at) => at > after);
  const before = previous === undefined ? order[Math.min(limit, ...later)] : undefined;
  if (before !== undefined) return { where: "before", anchor: before };
  return order[after] === undefined ? undefined : { where: "after", anchor: order[after] };
}

/** Where a new entry goes among the entries that its documents list. It never makes an existing entry move. */
import type { Listing } from "../../compile/yield.ts";
import type { Placement } from "../../desired-state.ts";
import type { DeviceDraft } from "./device-draft.ts";
import { entryPath, indexIn } from "./list-order.ts";

/** By the path of a new entry, the listing of each resource that creates it. */
export type ListingsOf = (path: string) => readonly Listing[];

interface NewEntry {
  readonly list: string;
  readonly key: string;
  readonly listingsOf: ListingsOf;
}

/**
 * It follows `previous`, and precedes the next existing entry that a document orders. Fixed entries count only between
 * those two. Undefined: no listed entry exists.
 */
export function insertionPoint(draft: DeviceDraft, entry: NewEntry, previous?: string): Placement | undefined {
  const order = draft.order(entry.list);
  const indexesOf = (keys: readonly string[]): number[] => keys.flatMap((key) => indexIn(order, key) ?? []);
  const predecessors = fixedPredecessors(entry);
  if (previous !== undefined && predecessors.length === 0) return { where: "after", anchor: previous };
  const { next, fixed } = successors(draft, entry);
  const limit = Math.min(...indexesOf(next));
  const earlier = indexesOf(predecessors).filter((at) => at < limit);
  const after = Math.max(...indexesOf(previous === undefined ? [] : [previous]), ...earlier);
  const before = order[Math.min(limit, ...indexesOf(fixed).filter((at) => at > after))];
  if (previous === undefined && before !== undefined) return { where: "before", anchor: before };
  return order[after] === undefined ? undefined : { where: "after", anchor: order[after] };
}

/** Those since the previous ordered entry of each listing. */
function fixedPredecessors({ list, key, listingsOf }: NewEntry): readonly string[] {
  return listingsOf(entryPath(list, key)).flatMap(({ keys, fixed }) => {
    const earlier = keys.slice(0, keys.indexOf(key));
    return earlier.slice(earlier.map((each) => fixed.has(each)).lastIndexOf(false) + 1);
  });
}

/** The existing entries that follow it, also in the other listings of a new entry that follows it. */
function successors(draft: DeviceDraft, { list, key, listingsOf }: NewEntry): Record<"next" | "fixed", string[]> {
  const found: Record<"next" | "fixed", string[]> = { next: [], fixed: [] };
  const starts = new Set([key]);
  for (const start of starts)
    for (const { keys, fixed } of listingsOf(entryPath(list, start)))
      for (const each of keys.slice(keys.indexOf(start) + 1)) {
        const path = entryPath(list, each);
        if (fixed.has(each)) found.fixed.push(each);
        else if (!draft.isNew(path)) {
          found.next.push(each);
          break;
        } else if (listingsOf(path).length > 1) {
          starts.add(each);
          break;
        }
      }
  return found;
}

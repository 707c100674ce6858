/**
 * Where listings allow an entry of a user-ordered list to be. The entries that a put creates or moves are *free*. All
 * others stay, and so bound the free ones. Entries are segment keys.
 *
 * The list is `a b c d e`. A document lists `a C x y e`, where `C` is fixed and `x` and `y` are new:
 *
 *     pairs    a < x, c < x, x < y, y < e
 *     bounds   x is after c and before e; so is y, because x is free too and passes its bound on
 *     result   a x y b c d e  becomes  a b c x y d e
 *
 * With `a E x c`, the bounds of `x` are "after e" and "before c". They cross, so no position is valid.
 */
import type { EntryPair, Listing } from "../../compile/yield.ts";

type Order = readonly string[];

/** By free entry, the nearest staying entry that it must follow, and the nearest that it must precede. */
export interface Bounds {
  readonly after: ReadonlyMap<string, string>;
  readonly before: ReadonlyMap<string, string>;
}

/** The pairs with a free entry, without those that follow from others. */
export function pairsOf({ keys, fixed }: Listing, free: ReadonlySet<string>): readonly EntryPair[] {
  const pairs: EntryPair[] = [];
  const fixedSinceLastFree: string[] = [];
  let lastOrdered: string | undefined;
  let lastFree: string | undefined;
  for (const key of keys) {
    if (fixed.has(key)) {
      if (lastFree !== undefined) pairs.push({ earlier: lastFree, later: key });
      fixedSinceLastFree.push(key);
      continue;
    }
    if (lastOrdered !== undefined && (free.has(lastOrdered) || free.has(key)))
      pairs.push({ earlier: lastOrdered, later: key });
    lastOrdered = key;
    if (!free.has(key)) continue;
    for (const earlier of fixedSinceLastFree.splice(0)) pairs.push({ earlier, later: key });
    lastFree = key;
  }
  return pairs;
}

/** Gives the index of an entry, or -1. */
export function indexer(order: Order): (key: string) => number {
  const indexes = new Map(order.map((key, at) => [key, at]));
  return (key) => indexes.get(key) ?? -1;
}

export function boundsOf(order: Order, pairs: readonly EntryPair[], free: ReadonlySet<string>): Bounds {
  const indexOf = indexer(order);
  const mirrored = pairs.map(({ earlier, later }) => ({ earlier: later, later: earlier })).reverse();
  return {
    after: lastPredecessors(pairs, free, indexOf),
    before: lastPredecessors(mirrored, free, (key) => -indexOf(key)),
  };
}

/** A bound only rises, so this also ends if the pairs form a cycle. */
function lastPredecessors(
  pairs: readonly EntryPair[],
  free: ReadonlySet<string>,
  indexOf: (key: string) => number,
): ReadonlyMap<string, string> {
  const bounds = new Map<string, string>();
  for (let hasRisen = true; hasRisen;) {
    hasRisen = false;
    for (const { earlier, later } of pairs) {
      const bound = free.has(earlier) ? bounds.get(earlier) : earlier;
      if (bound === undefined || !free.has(later)) continue;
      const known = bounds.get(later);
      if (known !== undefined && indexOf(known) >= indexOf(bound)) continue;
      bounds.set(later, bound);
      hasRisen = true;
    }
  }
  return bounds;
}

/** Moves each entry that is outside its bounds just inside them. Needs bounds that do not cross. */
export function withinBounds(order: Order, { after, before }: Bounds): Order {
  const indexOf = indexer(order);
  const positionOf = (key: string): number => {
    const lower = after.get(key);
    const upper = before.get(key);
    const lowest = lower === undefined ? -Infinity : indexOf(lower) + 0.5;
    const highest = upper === undefined ? Infinity : indexOf(upper) - 0.5;
    return Math.min(Math.max(indexOf(key), lowest), highest);
  };
  return [...order].sort((a, b) => positionOf(a) - positionOf(b));
}

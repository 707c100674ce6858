import { countBefore } from "./binary-search.ts";

/**
 * A longest strictly increasing subsequence of distinct values. n log n.
 * The entries of a user-ordered list that may stay where they are form one; all others are moved, so it is the smallest set of moves.
 */
export function longestIncreasing(values: readonly number[]): readonly number[] {
  // ends[k]: the smallest value that ends an increasing run of length k + 1.
  const ends: number[] = [];
  const previous = new Map<number, number>();
  for (const value of values) {
    const length = countBefore(ends, (end) => end < value);
    const before = ends[length - 1];
    if (before !== undefined) previous.set(value, before);
    ends[length] = value;
  }
  const run: number[] = [];
  for (let value = ends.at(-1); value !== undefined; value = previous.get(value)) run.push(value);
  return run.reverse();
}

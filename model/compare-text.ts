import { countBefore } from "./binary-search.ts";

/** By UTF-16 code units, so that the order is the same on every machine and in every locale. For `sort`. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Orders map entries by their keys. */
export function byKey(a: readonly [string, unknown], b: readonly [string, unknown]): number {
  return compareText(a[0], b[0]);
}

/** The index of the first text that is not before `value`. */
export function lowerBound(sorted: readonly string[], value: string): number {
  return countBefore(sorted, (each) => each < value);
}

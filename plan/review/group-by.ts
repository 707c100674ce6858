import { grouped } from "../../model/grouped.ts";

export type Group<T> = [T, ...T[]];

/** Groups are in the order of their first members. */
export function groupBy<T>(values: readonly T[], keyOf: (value: T) => string): readonly Group<T>[] {
  return [...grouped(values, keyOf).values()] as Group<T>[];
}

import type { Change } from "./change.ts";

/** One statement per table for the write sets of several records. Needs records that write different rows and no edges. */
export function mergeChanges(writeSets: readonly (readonly Change[])[]): readonly Change[] {
  if (writeSets.length === 1) return writeSets.flat();
  const merged = new Map<string, { readonly change: Change; readonly rows: object[] }>();
  for (const change of writeSets.flat()) {
    if (!("node" in change)) throw new RangeError("write sets with edges cannot be merged");
    const key = `${change.kind} ${change.node}`;
    // Meta has one row, and the last record's stands.
    const earlier = change.node === "Meta" ? undefined : merged.get(key);
    if (earlier === undefined) merged.set(key, { change, rows: [...change.rows] });
    else earlier.rows.push(...change.rows);
  }
  return [...merged.values()].map(({ change, rows }) => ({ ...change, rows }) as Change);
}

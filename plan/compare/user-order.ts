import { longestIncreasing } from "../../model/longest-increasing.ts";
import type { LeafListSchema, ListSchema } from "../../model/schema.ts";
import { type Children, type DataNode, instancesOf } from "../../model/tree.ts";

/** An entry that comes or moves: right behind another one, or to the front. */
export interface PlacedEntry {
  readonly node: DataNode;
  readonly behind: DataNode | undefined;
  readonly how: "comes" | "moves";
}

/**
 * What brings the entries of a user-ordered list or leaf-list into desired order, first to last. As few as possible move: the ones that stay are a
 * longest run that stands in desired order already. Each entry is put behind one that is at its final place by then, since that one stayed or was
 * put there before. Entries that are not desired do not matter. n log n.
 */
export function placedEntries(
  schema: ListSchema | LeafListSchema,
  { desired, observed }: { readonly desired: Children; readonly observed: Children },
): readonly PlacedEntry[] {
  const wanted = keysOf(schema, desired);
  const found = keysOf(schema, observed);
  if (wanted.every((key, at) => key === found[at])) return [];
  const places = new Map(wanted.map((key, at) => [key, at] as const));
  const kept = found.flatMap((key) => places.get(key) ?? []);
  const known = new Set(kept);
  const staying = new Set(longestIncreasing(kept));
  return instancesOf(desired, schema).flatMap((node, at, all): PlacedEntry[] =>
    staying.has(at) ? [] : [{ node, behind: all[at - 1], how: known.has(at) ? "moves" : "comes" }],
  );
}

function keysOf(schema: ListSchema | LeafListSchema, children: Children): readonly string[] {
  const keys: string[] = [];
  for (const [key, node] of children) if (node.schema === schema) keys.push(key);
  return keys;
}

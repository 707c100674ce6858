import { formatInstancePath, listPath } from "../../../../model/path.ts";
import { parseInstancePath } from "../../../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../../../model/schema.ts";
import type { Item } from "../../../../model/item.ts";
import { isUserOrdered } from "../../../../model/tree.ts";
import { schemaAlong } from "../../../../plan/schema-along.ts";

/**
 * The device-created items that desired state, with items at these paths, can adopt and stay valid. The rest remains
 * drift: nodes in an entry or presence container that is not desired, and new entries of an ordered list that has
 * other entries.
 */
export function adoptableItems(schema: Schema, desired: ReadonlySet<string>, made: readonly Item[]): readonly Item[] {
  const there = new Set(desired);
  const newOrders = new Set(made.flatMap(({ kind, path }) => (kind === "order" && !desired.has(path) ? [path] : [])));
  // Parents first: their paths are shorter.
  return [...made]
    .sort((a, b) => a.path.length - b.path.length)
    .filter((item) => {
      const parsed = parseInstancePath(schema, item.path);
      if (parsed.kind === "error") return false;
      const { path } = parsed.value;
      const fits = schemaAlong(schema, path).every((node, depth) => {
        const text = formatInstancePath(path.slice(0, depth + 1));
        if (depth === path.length - 1) return !isUserOrdered(node) || newOrders.has(formatInstancePath(listPath(path)));
        return !standsByItself(node) || there.has(text);
      });
      if (fits) there.add(item.path);
      return fits;
    });
}

function standsByItself(node: DataSchemaNode): boolean {
  return node.kind === "list" || (node.kind === "container" && node.presence);
}

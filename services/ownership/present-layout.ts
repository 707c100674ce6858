/** A rollback restores earlier settings where the device prints them now, because it cannot move them back. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { inLayoutOf } from "../../codec/cli/moved-lines.ts";
import { itemsOf } from "../../codec/items.ts";
import type { Schema } from "../../model/schema.ts";
import { changeOfItems } from "../../plan/drift.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { presentTree } from "../lines/present-lines.ts";

/** A service's lines keep their paths, so nothing moves if a service owns one of them. */
export function inPresentLayout(earlier: DesiredDevice, now: DesiredDevice, schema: Schema): DesiredDevice {
  const dialect = dialectOf(schema);
  if (dialect === undefined) return earlier;
  const tree = presentTree(dialect, schema, earlier.items);
  const moved = inLayoutOf(tree, presentTree(dialect, schema, now.items));
  if (moved === tree) return earlier;
  const { put, remove } = changeOfItems(itemsOf(tree), itemsOf(moved));
  const vacated = new Set(remove);
  if (earlier.links.some(({ path }) => vacated.has(path))) return earlier;
  const items = new Map([...earlier.items].filter(([path]) => !vacated.has(path)));
  for (const item of put) items.set(item.path, { item, setBy: { kind: "import" }, since: 0, retained: false });
  return { ...earlier, items };
}

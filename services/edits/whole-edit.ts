/** The smallest edit that turns a device's desired configuration into a given one. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { isFixedLine } from "../../codec/cli/typed/run-text.ts";
import { itemsOf } from "../../codec/items.ts";
import { type Item, isConfigured } from "../../model/item.ts";
import { listPathText } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { changeOfItems } from "../../plan/drift.ts";
import { editBase } from "./compile-edit.ts";
import type { CompiledEdit } from "./edit.ts";
import { type EditTarget, itemYield } from "./file-yields.ts";

/** CLI lines that describe the installation, such as its release, stay as desired state has them. */
export function wholeEdit(goal: DataTree, source: string, target: EditTarget): CompiledEdit {
  const fixed = [...(dialectOf(goal.schema)?.root.children.values() ?? [])].filter((pattern) =>
    isFixedLine({ pattern }),
  );
  const fixedNames = new Set(fixed.map(({ name }) => name));
  const isEdited = ({ path }: Item): boolean => !fixedNames.has(/^\/[^:]+:([^/[]+)/u.exec(path)?.[1] ?? "");
  const present = Array.from(target.desired.items.values(), ({ item }) => item).filter(isEdited);
  const wanted = itemsOf(goal).filter(isEdited);
  const { put, remove } = changeOfItems(present, wanted);
  const changed = new Set(put.map(({ path }) => path));
  // A list whose order changes needs all of its entries.
  const isChanged = ({ path }: Item): boolean => changed.has(path) || changed.has(listPathText(path));
  const base = editBase(source);
  return {
    yields: wanted.filter((item) => isConfigured(item) && isChanged(item)).map((item) => itemYield(item, base, target)),
    clear: remove.filter((path) => isConfigured(target.desired.items.get(path)?.item)),
    written: [],
    isWhole: true,
  };
}

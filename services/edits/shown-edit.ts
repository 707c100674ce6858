/** Corrects an edit: where the device differed from the plan, the edit asks for what the device showed. */
import { type Item, isConfigured, itemsEqual } from "../../model/item.ts";
import { isWithin, subtreeRoots } from "../../model/path.ts";
import type { ShownLines } from "../../plan/apply/cli/shown-lines.ts";
import { editBase } from "./compile-edit.ts";
import type { CompiledEdit } from "./edit.ts";
import { type EditTarget, itemYield } from "./file-yields.ts";
import type { DesiredDevice } from "../desired-state.ts";

export function withShownLines(edit: CompiledEdit, shown: ShownLines, target: EditTarget): CompiledEdit {
  const paths = new Set(shown.paths);
  const kept = edit.yields.filter(({ text }) => !isWithin(text, paths));
  const added = shown.items.map((item) => itemYield(item, editBase(target.device), target));
  const notes = shown.lines.map((line) => `planned as the device showed it: ${line}`);
  return {
    ...edit,
    yields: [...kept, ...added],
    clear: [...edit.clear, ...paths],
    notes: [...(edit.notes ?? []), ...notes],
  };
}

/** The desired nodes that a correction replaces, and the blocks around them. */
export function shownBasis({ paths }: ShownLines, desired: DesiredDevice): readonly Item[] {
  const replaced = new Set(paths);
  const above = new Set(paths.flatMap((path) => subtreeRoots(path)));
  const items = Array.from(desired.items.values(), ({ item }) => item).filter(isConfigured);
  return items.filter(({ path }) => above.has(path) || isWithin(path, replaced));
}

/** The path of a node that has changed since `basis`, and that the correction would overwrite or create again. */
export function newerChange(shown: ShownLines, basis: readonly Item[], desired: DesiredDevice): string | undefined {
  const replaced = new Set(shown.paths);
  const known = [...basis, ...shown.items];
  const isKnown = (item: Item): boolean => known.some((each) => each.path === item.path && itemsEqual(each, item));
  const changed = shownBasis(shown, desired).find((item) => isWithin(item.path, replaced) && !isKnown(item));
  const written = new Set(shown.items.flatMap(({ path }) => subtreeRoots(path)));
  const deleted = basis.find(({ path }) => written.has(path) && !desired.items.has(path));
  return (changed ?? deleted)?.path;
}

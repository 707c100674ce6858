/** The text of Junos or SR Linux in `tenure load`. It runs on the desired configuration, as it would on a candidate. */
import { treeFromItems } from "../../codec/items.ts";
import { pathTextOf, stepsTo } from "../../codec/set-text/match-words.ts";
import { type SetTextTree, readSetText } from "../../codec/set-text/read-set-text.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { Item } from "../../model/item.ts";
import { isInSubtree, listPathText } from "../../model/path.ts";
import { type FileReading, readingOf } from "../../plan/device/read-data-file.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import type { LoadEdit } from "./edit.ts";

/** The desired configuration after the text. The subtrees in `replace` are empty before it. */
export function runSetText(
  syntax: SetSyntax,
  { file, replace = [] }: LoadEdit,
  desired: DesiredDevice,
  reading: FileReading,
): Result<SetTextTree> {
  const isReplaced = ({ path, kind }: Item): boolean =>
    replace.some((root) => isInSubtree(path, root) && (path !== root || kind === "order"));
  const items = [...desired.items.values()].map(({ item }) => item).filter((item) => !isReplaced(item));
  const start = treeFromItems(syntax.schema, items);
  if (start.kind === "error") return start;
  return readSetText(syntax, file.text, { ...readingOf(file, reading), start: start.value.roots, isTyped: true });
}

/** Of the items after the text: those that it sets, and all entries of the lists whose order it changes. */
export function statedYields(
  { changes }: SetTextTree,
  items: readonly Item[],
  desired: DesiredDevice,
  yieldOf: (item: Item) => Yield,
): readonly Yield[] {
  const steps = changes.flatMap(({ verb, step }) => (verb === "delete" ? [] : stepsTo(step)));
  const stated = new Set(steps.map(pathTextOf));
  const reordered = new Set(items.filter((item) => isReordered(item, desired)).map(({ path }) => path));
  return items.flatMap((item) => {
    if (item.kind === "order") return [];
    if (reordered.has(listPathText(item.path))) return yieldOf(item);
    return stated.has(item.path) ? { ...yieldOf(item), insert: undefined } : [];
  });
}

/** Without a position, entries stay where they are and new ones are appended. */
function isReordered(item: Item, { items }: DesiredDevice): boolean {
  const before = items.get(item.path)?.item;
  if (item.kind !== "order" || before?.kind !== "order") return false;
  const after = new Set(item.order);
  return before.order.filter((key) => after.has(key)).some((key, at) => key !== item.order[at]);
}

export function deletedPaths({ changes }: SetTextTree): readonly string[] {
  return [...new Set(changes.flatMap(({ verb, step }) => (verb === "delete" ? pathTextOf(step) : [])))];
}

export function lineNote({ message, places: [place] }: Diagnostic): string {
  return place?.kind === "source" ? `line ${String(place.position.line)}: ${message}` : message;
}

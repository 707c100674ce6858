/** Ways in which real servers store or show something other than what was written. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type DataTree, findNode, hasChildren, segmentOf } from "../../model/tree.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import { applyEdit } from "../datastore/apply-edit.ts";
import { type PathEdit, editAt } from "../datastore/path-edit.ts";
import { type Fault, actionsOf } from "./faults.ts";

/** What the device stores instead of `next`. `running` is its configuration before the write. */
export function storedByHabits(running: DataTree, next: DataTree, faults: readonly Fault[]): DataTree {
  let tree = next;
  for (const { path, to } of actionsOf(faults, "misplace"))
    tree = reverted(copied(tree, pathOf(tree, path), pathOf(tree, to)), running, pathOf(tree, path));
  for (const { except } of actionsOf(faults, "store-and-fail"))
    if (except !== undefined) tree = reverted(tree, running, pathOf(tree, except));
  return actionsOf(faults, "lose").reduce(without, tree);
}

export function shownByHabits(tree: DataTree, faults: readonly Fault[]): DataTree {
  return actionsOf(faults, "hide").reduce(without, tree);
}

function without(tree: DataTree, { path }: { readonly path: string }): DataTree {
  return edited(tree, [{ operation: "remove", path: pathOf(tree, path) }]);
}

function reverted(tree: DataTree, earlier: DataTree, path: InstancePath): DataTree {
  const node = findNode(earlier, path);
  return edited(tree, [node === undefined ? { operation: "remove", path } : { operation: "replace", path, node }]);
}

function copied(tree: DataTree, from: InstancePath, path: InstancePath): DataTree {
  const node = findNode(tree, from);
  if (node === undefined || formatInstancePath(from) === formatInstancePath(path)) return tree;
  if (node.kind === "leaf" || node.kind === "anydata") return edited(tree, [{ operation: "merge", path, node }]);
  const children = hasChildren(node) ? [...node.children.values()] : [];
  return edited(tree, [
    { operation: "merge", path },
    ...children.map((child): PathEdit => ({ operation: "merge", path: [...path, segmentOf(child)], node: child })),
  ]);
}

function edited(tree: DataTree, edits: readonly PathEdit[]): DataTree {
  const nodes = edits.map((edit) => editAt(tree.schema, edit));
  return applyEdit(tree, nodes, { errorOption: "continue-on-error", basicMode: "explicit" }).tree;
}

function pathOf({ schema }: DataTree, text: string): InstancePath {
  const resolved = parseCanonicalPath(schema, text);
  if (resolved.kind === "error") throw new RangeError(`${text} is not a path of this device`);
  return resolved.value.path;
}

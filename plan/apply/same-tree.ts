/** Strict equality of two configurations. It costs a fraction of a comparison, and forgives nothing. */
import { getOrCreate } from "../../model/grouped.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, isUserOrdered } from "../../model/tree.ts";
import { type Value, valuesEqual } from "../../model/value.ts";
import { haveSameText } from "../../model/packed-entries.ts";

/** Each step of a transaction asks about the same pairs again. */
const answers = new WeakMap<Children, WeakMap<Children, boolean>>();

/**
 * True if the trees differ at most in the order of siblings that are not entries of one user-ordered list. They then have
 * the same content document, and either can stand for the other in a comparison.
 */
export function isSameTree(a: DataTree, b: DataTree): boolean {
  if (a.schema !== b.schema) return false;
  const known = getOrCreate(answers, a.roots, () => new WeakMap());
  return getOrCreate(known, b.roots, () => isSameChildren(a.roots, b.roots));
}

function isSameChildren(a: Children, b: Children): boolean {
  if (a === b) return true;
  if (a.size !== b.size) return false;
  let ordered: Set<DataSchemaNode> | undefined;
  for (const [key, node] of a) {
    const other = b.get(key);
    if (other === undefined || !isSameNode(node, other)) return false;
    if (isUserOrdered(node.schema)) (ordered ??= new Set()).add(node.schema);
  }
  return ordered === undefined || [...ordered].every((list) => isSameOrder(list, a, b));
}

function isSameOrder(list: DataSchemaNode, a: Children, b: Children): boolean {
  const keysOf = (children: Children): readonly string[] =>
    [...children].filter(([, { schema }]) => schema === list).map(([key]) => key);
  const others = keysOf(b);
  return keysOf(a).every((key, index) => key === others[index]);
}

function isSameNode(a: DataNode, b: DataNode): boolean {
  if (a.schema !== b.schema) return false;
  if (haveSameText(a, b)) return true;
  switch (a.kind) {
    case "leaf":
      return b.kind === "leaf" && a.origin === b.origin && isSameValue(a.value, b.value);
    case "leaf-list-entry":
      return b.kind === "leaf-list-entry" && isSameValue(a.value, b.value);
    case "container":
      return b.kind === "container" && isSameChildren(a.children, b.children);
    case "entry":
      return (
        b.kind === "entry" &&
        a.keys.every((key, index) => isSameValue(key, b.keys[index])) &&
        isSameChildren(a.children, b.children)
      );
    case "anydata":
      return b.kind === "anydata" && a.encoding === b.encoding && a.content === b.content;
  }
}

function isSameValue(a: Value, b: Value | undefined): boolean {
  return a.type === b?.type && valuesEqual(a, b);
}

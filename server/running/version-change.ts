/** Whether a read differs from a version, and by how many lines. */
import { isDeepStrictEqual } from "node:util";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { contentText } from "../../graph/documents/content-trees.ts";
import { haveSameText } from "../../model/packed-entries.ts";
import { type Children, type DataNode, type DataTree, hasChildren, isUserOrdered } from "../../model/tree.ts";
import { unifiedDiff } from "../../plan/text/unified-diff.ts";
import type { VersionContent } from "./version-content.ts";
import { comparedText } from "./version-text.ts";

export interface ChangeSize {
  readonly added: number;
  readonly removed: number;
}

/** Undefined if the configuration is the same. */
export function changeBetween(before: VersionContent, after: VersionContent): ChangeSize | undefined {
  const trees = differingTrees(before.tree, after.tree);
  const [old, next] = [
    { ...before, tree: trees[0] },
    { ...after, tree: trees[1] },
  ];
  const texts = [comparedText(old, "text"), comparedText(next, "text")] as const;
  const isSame =
    dialectOf(after.tree.schema) === undefined
      ? isDeepStrictEqual(identityOf(old), identityOf(next))
      : haveSameLines(texts, before.hasGuessedOrder);
  if (isSame) return undefined;
  const { added, removed } = unifiedDiff(...texts);
  return { added, removed };
}

function haveSameLines([a, b]: readonly [string, string], inAnyOrder: boolean): boolean {
  return inAnyOrder ? isDeepStrictEqual(a.split("\n").sort(), b.split("\n").sort()) : a === b;
}

function identityOf({ tree, deactivated, unmanaged }: VersionContent): unknown {
  return [contentText(tree), deactivated && contentText(deactivated), unmanaged];
}

/**
 * Both trees without the list entries that they share, so that a small change of a large device costs little. The lines
 * of a CLI depend on their neighbours.
 */
function differingTrees(a: DataTree, b: DataTree): readonly [DataTree, DataTree] {
  if (a.schema !== b.schema || dialectOf(a.schema) !== undefined) return [a, b];
  return [
    { ...a, roots: withoutShared(a.roots, b.roots) },
    { ...b, roots: withoutShared(b.roots, a.roots) },
  ];
}

function withoutShared(own: Children, others: Children): Children {
  const kept = new Map<string, DataNode>();
  for (const [key, node] of own) {
    const other = others.get(key);
    if (other === undefined || !hasChildren(node) || !hasChildren(other)) kept.set(key, node);
    else if (node !== other && !haveSameText(node, other))
      kept.set(key, { ...node, children: withoutShared(node.children, other.children) });
    else if (isUserOrdered(node.schema)) kept.set(key, node);
  }
  return kept;
}

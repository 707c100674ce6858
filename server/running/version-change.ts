/** Whether a read differs from a version, and by how many lines. */
import { isDeepStrictEqual } from "node:util";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { contentText } from "../../graph/documents/content-trees.ts";
import { haveSameText } from "../../model/packed-entries.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  NO_CHILDREN,
  childrenIn,
  hasChildren,
  isUserOrdered,
} from "../../model/tree.ts";
import { hasVendorText } from "../../plan/review/configuration-text.ts";
import { unifiedDiff } from "../../plan/text/unified-diff.ts";
import type { VersionContent } from "./version-content.ts";
import { comparedText } from "./version-text.ts";

export interface ChangeSize {
  readonly added: number;
  readonly removed: number;
}

/** Undefined if the configuration is the same. */
export function changeBetween(before: VersionContent, after: VersionContent): ChangeSize | undefined {
  const { schema } = after.tree;
  if (dialectOf(schema) !== undefined) return haveSameLines(before, after) ? undefined : sizeOf(before, after);
  const old = differingPart(before, after);
  const next = differingPart(after, before);
  if (isDeepStrictEqual(identityOf(old), identityOf(next))) return undefined;
  // A node that has lost all its children would get a `set` line of its own.
  return hasVendorText(schema) ? sizeOf(before, after) : sizeOf(old, next);
}

/**
 * Whether the differing parts of both trees have more than `limit` nodes together. It unpacks no more than that.
 * False for a CLI device, whose lines are cheap to compare.
 */
export function changesMoreThan(limit: number, before: DataTree, after: DataTree): boolean {
  if (dialectOf(after.schema) !== undefined) return false;
  let count = 0;
  const exceeds = (own: Children, others: Children): boolean =>
    [...own].some(([key, node]) => {
      const other = others.get(key);
      const isShared = hasChildren(node) && (node === other || haveSameText(node, other));
      if (isShared && !isUserOrdered(node.schema)) return false;
      count += 1;
      return count > limit || exceeds(childrenIn(node), isShared ? NO_CHILDREN : childrenIn(other));
    });
  const shared = ({ roots }: DataTree): Children => (before.schema === after.schema ? roots : NO_CHILDREN);
  return exceeds(before.roots, shared(after)) || exceeds(after.roots, shared(before));
}

function sizeOf(before: VersionContent, after: VersionContent): ChangeSize {
  const { added, removed } = unifiedDiff(comparedText(before, "text"), comparedText(after, "text"));
  return { added, removed };
}

function haveSameLines(before: VersionContent, after: VersionContent): boolean {
  const old = comparedText(before, "text");
  const next = comparedText(after, "text");
  return before.hasGuessedOrder ? isDeepStrictEqual(old.split("\n").sort(), next.split("\n").sort()) : old === next;
}

function identityOf({ tree, deactivated, unmanaged }: VersionContent): unknown {
  return [contentText(tree), deactivated && contentText(deactivated), unmanaged];
}

/** Without the list entries that the other has too, so that a small change of a large device costs little. */
function differingPart(own: VersionContent, other: VersionContent): VersionContent {
  const { schema, roots } = own.tree;
  if (schema !== other.tree.schema) return own;
  return { ...own, tree: { schema, roots: withoutShared(roots, other.tree.roots) } };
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

/** The content of unmanaged nodes, which running history keeps. */
import { formatSegment } from "../model/path.ts";
import { type Children, type DataNode, type DataTree, hasChildren, segmentOf } from "../model/tree.ts";
import type { UnmanagedIndex } from "../model/unmanaged.ts";
import { displayValue } from "../model/value.ts";

/** May hold a secret in clear text. */
export interface UnmanagedText {
  readonly path: string;
  /** XML or JSON as the device sent it, or the value of a leaf. */
  readonly text: string;
}

export interface UnmanagedContent {
  /** The deactivated nodes, with their ancestors. */
  readonly deactivated?: DataTree;
  /** The other unmanaged nodes, sorted by path. Those outside the model family are not read. */
  readonly texts: readonly UnmanagedText[];
}

/** For nodes that were parsed before they turned out to be unmanaged. */
export function nodesText(nodes: Iterable<DataNode>): string {
  return JSON.stringify(Array.from(nodes, plainNode));
}

function plainNode(node: DataNode): object {
  const name = formatSegment(segmentOf(node), node.schema.parent?.module);
  if (hasChildren(node)) return { [name]: Array.from(node.children.values(), plainNode) };
  return { [name]: node.kind === "anydata" ? node.content : displayValue(node.value) };
}

/** The nodes that `index` prunes from a tree, with their ancestors. */
export function prunedNodes(whole: DataTree, index: UnmanagedIndex): DataTree {
  return { schema: whole.schema, roots: difference(whole.roots, index.prune(whole).roots) };
}

function difference(whole: Children, kept: Children): Children {
  const pruned = new Map<string, DataNode>();
  for (const [key, node] of whole) {
    const left = kept.get(key);
    if (left === undefined) pruned.set(key, node);
    if (left === undefined || left === node || !hasChildren(left) || !hasChildren(node)) continue;
    const children = difference(node.children, left.children);
    if (children.size > 0) pruned.set(key, { ...node, children });
  }
  return pruned;
}

/** The part of a tree that another one does not share, and its size. Shared list entries stay packed. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { haveSameText } from "../../../model/packed-entries.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  NO_CHILDREN,
  type ParentNode,
  childrenIn,
  hasChildren,
  isUserOrdered,
} from "../../../model/tree.ts";

/**
 * Without the list entries that the other has too, so that a small change of a large device costs little. One of them stays
 * in each parent, with only its keys, because a parent without children would get a `set` line of its own:
 *
 *     own       group g { peer a { as 1 }  peer b { as 2 } }
 *     other     group g { peer a { as 1 }  peer b { as 2 }  peer c { as 3 } }
 *     result    group g { peer a }
 */
export function differingTree(own: DataTree, other: DataTree): DataTree {
  return { schema: own.schema, roots: withoutShared(own.roots, comparableRoots(own, other)) };
}

/** Whether the differing parts of both trees have more than `limit` nodes together. It unpacks no more than that. */
export function changesMoreThan(limit: number, before: DataTree, after: DataTree): boolean {
  const removed = countUpTo(limit, before, after);
  return removed + countUpTo(limit - removed, after, before) > limit;
}

/** The same for all nodes of the trees. */
export function holdMoreThan(limit: number, trees: readonly DataTree[]): boolean {
  let count = 0;
  for (const tree of trees) count += countUpTo(limit - count, tree, undefined);
  return count > limit;
}

/** Stops once the count exceeds `limit`. The lines of a CLI device do not count, because they are cheap to compare. */
function countUpTo(limit: number, tree: DataTree, other: DataTree | undefined): number {
  if (dialectOf(tree.schema) !== undefined) return 0;
  let count = 0;
  function visit(own: Children, others: Children): void {
    for (const { node, counterparts } of differingChildren(own, others)) {
      count += 1;
      if (count > limit) return;
      visit(childrenIn(node), counterparts);
    }
  }
  visit(tree.roots, comparableRoots(tree, other));
  return count;
}

function withoutShared(own: Children, others: Children): Children {
  const kept = new Map<string, DataNode>();
  for (const { key, node, counterparts } of differingChildren(own, others)) {
    const isWhole = counterparts === NO_CHILDREN || !hasChildren(node);
    kept.set(key, isWhole ? node : { ...node, children: withoutShared(node.children, counterparts) });
  }
  const placeholder = firstOmitted(own, kept);
  if (placeholder !== undefined) kept.set(placeholder.key, { ...placeholder.node, children: NO_CHILDREN });
  return kept;
}

interface OmittedChild {
  readonly key: string;
  readonly node: ParentNode;
}

/** By key, so that both trees choose the same one. */
function firstOmitted(own: Children, kept: Children): OmittedChild | undefined {
  let first: OmittedChild | undefined;
  for (const [key, node] of own) {
    if (kept.has(key) || !hasChildren(node)) continue;
    if (first === undefined || key < first.key) first = { key, node };
  }
  return first;
}

interface DifferingChild {
  readonly key: string;
  readonly node: DataNode;
  /** The nodes to compare its children with. */
  readonly counterparts: Children;
}

/** A shared entry of a user-ordered list is kept whole, because it may have moved. */
function* differingChildren(own: Children, others: Children): Iterable<DifferingChild> {
  for (const [key, node] of own) {
    const other = others.get(key);
    const isShared = node.kind === "entry" && (node === other || haveSameText(node, other));
    if (!isShared) yield { key, node, counterparts: childrenIn(other) };
    else if (isUserOrdered(node.schema)) yield { key, node, counterparts: NO_CHILDREN };
  }
}

/** Trees of different modules share nothing. */
function comparableRoots(own: DataTree, other: DataTree | undefined): Children {
  return own.schema === other?.schema ? other.roots : NO_CHILDREN;
}

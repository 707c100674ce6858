/** Unmanaged nodes: configuration that exists on a device but is not part of the data tree read from it. */
import { formatSegment, listPathText, parentPathText } from "./path.ts";
import { type Children, type DataNode, type DataTree, hasChildren, segmentOf } from "./tree.ts";

export const UNMANAGED_REASONS = [
  "unknown-node",
  "invalid-value",
  "duplicate",
  "deactivated",
  "secret-key",
  "other-model",
] as const;
export type UnmanagedReason = (typeof UNMANAGED_REASONS)[number];

export interface UnmanagedNode {
  /** Instance path. Its last step need not be valid in the schema; a list without predicates means all its entries. */
  readonly path: string;
  readonly reason: UnmanagedReason;
  /** Never quotes a leaf value, which could be a secret. */
  readonly message: string;
}

/** An irregularity that cost no node, such as a dropped annotation. `path` is its first occurrence. */
export interface ReadWarning {
  readonly code: string;
  readonly path: string;
  readonly message: string;
  readonly count: number;
}

/** Looks up unmanaged nodes by paths in the form of `formatInstancePath`. */
export class UnmanagedIndex {
  readonly #at = new Map<string, UnmanagedNode>();
  readonly #below = new Map<string, UnmanagedNode[]>();

  constructor(nodes: Iterable<UnmanagedNode>) {
    for (const node of nodes) {
      this.#at.set(node.path, node);
      for (let path = enclosing(node.path); path !== "/"; path = enclosing(path)) {
        if (this.#below.get(path)?.push(node) === undefined) this.#below.set(path, [node]);
      }
    }
  }

  /** The outermost unmanaged node at or above the path. */
  covering(path: string): UnmanagedNode | undefined {
    if (this.#at.size === 0) return undefined;
    let found: UnmanagedNode | undefined;
    for (let at = path; at !== "/"; at = enclosing(at)) found = this.#at.get(at) ?? found;
    return found;
  }

  /** The unmanaged nodes inside a node or a whole list. */
  below(path: string): readonly UnmanagedNode[] {
    return this.#below.get(path) ?? [];
  }

  /** The tree without its nodes at unmanaged paths. */
  prune(tree: DataTree, onPruned: (unmanaged: UnmanagedNode, node: DataNode) => void = () => undefined): DataTree {
    if (this.#at.size === 0) return tree;
    const kept = (children: Children, above: string): Children => {
      const result = new Map(children);
      for (const [key, node] of children) {
        const path = `${above}/${formatSegment(segmentOf(node), node.schema.parent?.module)}`;
        const unmanaged = this.#at.get(path) ?? this.#at.get(enclosing(path));
        if (unmanaged !== undefined) {
          onPruned(unmanaged, node);
          result.delete(key);
        } else if (hasChildren(node) && this.#below.has(path)) {
          const left = kept(node.children, path);
          if (left.size === 0 && node.kind === "container" && !node.schema.presence) result.delete(key);
          else result.set(key, { ...node, children: left });
        }
      }
      return result;
    };
    return { schema: tree.schema, roots: kept(tree.roots, "") };
  }
}

/** For an entry its list, otherwise the parent. */
function enclosing(path: string): string {
  const list = listPathText(path);
  return list === path ? parentPathText(path) : list;
}

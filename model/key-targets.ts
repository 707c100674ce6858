/** Lists whose keys refer to leafs of the entry itself, as OpenConfig's do to `../config/KEY`. An entry is invalid without them. */
import type { InstancePath } from "./path.ts";
import type { DataSchemaNode, LeafSchema, ListSchema } from "./schema.ts";
import { type Children, type DataNode, type DataTree, entryKeys, hasChildren, packedOf, segmentOf } from "./tree.ts";

export interface KeyTarget {
  readonly key: LeafSchema;
  readonly leaf: LeafSchema;
  /** From the entry to the leaf. */
  readonly path: InstancePath;
}

export function keyTargets(list: ListSchema): readonly KeyTarget[] {
  return list.keys.flatMap((key) => {
    const leaf = key.type.kind === "leafref" ? key.type.target() : undefined;
    if (leaf?.kind !== "leaf" || !leaf.config || leaf.parent?.kind !== "container" || leaf.parent.parent !== list)
      return [];
    return [
      { key, leaf, path: [leaf.parent, leaf].map(({ module, name }) => ({ kind: "node" as const, module, name })) },
    ];
  });
}

/**
 * Removes the entries of such lists that hold only their keys. A device reports one for a port that has only state.
 * An entry whose keys equal the defaults of their targets stays, as long as its parent does: a server may trim defaults.
 */
export function withoutStateEntries(tree: DataTree, keeps: (entry: InstancePath) => boolean): DataTree {
  const lists = new Map<DataSchemaNode, boolean>();
  const hasTargets = (list: ListSchema): boolean => {
    const known = lists.get(list) ?? keyTargets(list).length > 0;
    lists.set(list, known);
    return known;
  };
  const mayHoldState = (node: DataNode): boolean => {
    const bare = packedOf(node)?.bareLists;
    return bare === undefined || (bare.size > 0 && [...bare].some(hasTargets));
  };
  const above: DataNode[] = [];

  function prune(children: Children): Children {
    let copy: Map<string, DataNode> | undefined;
    for (const [id, node] of children) {
      if (!hasChildren(node) || !mayHoldState(node)) continue;
      above.push(node);
      const left = prune(node.children);
      const isGone =
        node.kind === "entry"
          ? hasTargets(node.schema) && areKeys(left) && !hasDefaultKeys(node) && !keeps(above.map(segmentOf))
          : left !== node.children && left.size === 0 && !node.schema.presence;
      above.pop();
      if (isGone) (copy ??= new Map(children)).delete(id);
      else if (left !== node.children) (copy ??= new Map(children)).set(id, { ...node, children: left });
    }
    return copy ?? children;
  }

  const roots = prune(tree.roots);
  return roots === tree.roots ? tree : { ...tree, roots };
}

export function holdsOnlyKeys(node: DataNode | undefined): boolean {
  return node?.kind === "entry" && areKeys(node.children);
}

/** Descendant entries that hold only default keys do not count: they may be state too. */
function areKeys(children: Children): boolean {
  for (const child of children.values()) {
    if (child.kind === "leaf" && child.schema.isKey) continue;
    const isImplied = child.kind === "container" ? !child.schema.presence : hasDefaultKeys(child);
    if (!isImplied || !hasChildren(child) || !areKeys(child.children)) return false;
  }
  return true;
}

function hasDefaultKeys(node: DataNode): boolean {
  if (node.kind !== "entry") return false;
  const targets = keyTargets(node.schema);
  return (
    targets.length > 0 &&
    targets.every(({ key, leaf }) =>
      entryKeys(node).some(({ name, value }) => name === key.name && value === leaf.defaultText),
    )
  );
}

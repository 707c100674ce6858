import type { InstancePath } from "../../../model/path.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  childrenOf,
  hasChildren,
  segmentOf,
} from "../../../model/tree.ts";
import type { PlainValue, SealedValue } from "../../../model/value.ts";

export interface Sealing {
  readonly isSecret: (node: DataSchemaNode) => boolean;
  /** A secret in a leaf-list has no path without its value: the list's own path stands for all its entries. */
  readonly seal: (value: PlainValue, path: InstancePath) => SealedValue;
}

/** The tree with a sealed value in the place of every clear secret; what holds none is the same as before. */
export function sealSecrets(tree: DataTree, sealing: Sealing): DataTree {
  return { schema: tree.schema, roots: sealChildren(tree.roots, [], sealing) };
}

/** `above` is a stack: secrets are rare, so paths are made only for them. */
function sealChildren(children: Children, above: DataNode[], sealing: Sealing): Children {
  let changed: Map<DataNode, DataNode> | undefined;
  for (const node of children.values()) {
    const sealed = sealNode(node, above, sealing);
    if (sealed !== node) (changed ??= new Map()).set(node, sealed);
  }
  return changed === undefined ? children : childrenOf([...children.values()].map((node) => changed.get(node) ?? node));
}

function sealNode(node: DataNode, above: DataNode[], sealing: Sealing): DataNode {
  if (hasChildren(node)) {
    above.push(node);
    const children = sealChildren(node.children, above, sealing);
    above.pop();
    return children === node.children ? node : { ...node, children };
  }
  if (node.kind !== "leaf" && node.kind !== "leaf-list-entry") return node;
  const { schema, value } = node;
  if (value.kind === "sealed" || !sealing.isSecret(schema)) return node;
  const path = [...above.map(segmentOf), { kind: "node", module: schema.module, name: schema.name } as const];
  return { ...node, value: sealing.seal(value, path) };
}

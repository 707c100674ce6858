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
import { mayContain, mayMatch } from "../../../model/packed-entries.ts";
import { SECRET_VALUE_MARK } from "./possible-secrets.ts";

export interface Sealing {
  readonly isSecret: (node: DataSchemaNode, text?: string) => boolean;
  /** The path of a leaf-list entry contains its value, so secrets in one use the path of the list. */
  readonly seal: (value: PlainValue, path: InstancePath) => SealedValue;
}

interface Walk extends Sealing {
  readonly hasSecrets: (node: DataNode) => boolean;
}

/** The tree with every clear-text secret encrypted. Subtrees without secrets are shared. */
export function sealSecrets(tree: DataTree, sealing: Sealing): DataTree {
  const hasSecretLeafs = mayContain((node) => sealing.isSecret(node));
  const hasSecrets = (node: DataNode): boolean => hasSecretLeafs(node) || mayMatch(node, SECRET_VALUE_MARK);
  return { schema: tree.schema, roots: sealChildren(tree.roots, [], { ...sealing, hasSecrets }) };
}

/** `above` is a stack: secrets are rare, so paths are made only for them. */
function sealChildren(children: Children, above: DataNode[], sealing: Walk): Children {
  let changed: Map<DataNode, DataNode> | undefined;
  for (const node of children.values()) {
    const sealed = sealNode(node, above, sealing);
    if (sealed !== node) (changed ??= new Map()).set(node, sealed);
  }
  return changed === undefined ? children : childrenOf([...children.values()].map((node) => changed.get(node) ?? node));
}

function sealNode(node: DataNode, above: DataNode[], sealing: Walk): DataNode {
  if (hasChildren(node) && sealing.hasSecrets(node)) {
    above.push(node);
    const children = sealChildren(node.children, above, sealing);
    above.pop();
    return children === node.children ? node : { ...node, children };
  }
  if (node.kind !== "leaf" && node.kind !== "leaf-list-entry") return node;
  const { schema, value } = node;
  if (value.kind === "sealed" || !sealing.isSecret(schema, value.text)) return node;
  const path = [...above.map(segmentOf), { kind: "node", module: schema.module, name: schema.name } as const];
  return { ...node, value: sealing.seal(value, path) };
}

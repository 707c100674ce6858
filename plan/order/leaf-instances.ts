import type { InstancePath } from "../../model/path.ts";
import { type DataSchemaNode, ancestorsOf } from "../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  NO_CHILDREN,
  findNode,
  hasChildren,
  packedOf,
  pathText,
  segmentOf,
} from "../../model/tree.ts";
import type { ValueSchema } from "./schema-references.ts";

export interface LeafInstance {
  readonly path: InstancePath;
  /** Canonical. */
  readonly text: string;
}

/**
 * All values that a leaf or leaf-list has at and below a node of the tree, keys and defaults of absent leafs included. Only nodes on the way
 * are looked at, so the cost follows the lists that hold the leaf and not the tree.
 */
export function* leafInstances(tree: DataTree, leaf: ValueSchema, above: InstancePath = []): Generator<LeafInstance> {
  const way = [...ancestorsOf(leaf), leaf];
  const node = findNode(tree, above);
  if (above.length === 0) yield* below(tree.roots, way, []);
  else if (node !== undefined) yield* within(node, way.slice(above.length), above);
}

function* below(children: Children, way: readonly DataSchemaNode[], path: InstancePath): Generator<LeafInstance> {
  const [schema, ...rest] = way;
  if (schema === undefined) return;
  const leaf = rest.at(-1);
  const hasDefault = leaf?.kind === "leaf" && leaf.defaultText !== undefined;
  let stands = false;
  // A list's entries stand under their keys, everything else under its own id.
  const one = children.get(schema.id);
  for (const node of schema.kind === "list" || schema.kind === "leaf-list" ? children.values() : one ? [one] : []) {
    if (node.schema !== schema) continue;
    stands = true;
    if (leaf !== undefined && !hasDefault && packedOf(node)?.schemas.has(leaf) === false) continue;
    yield* within(node, rest, [...path, segmentOf(node)]);
  }
  if (stands) return;
  const segment = { kind: "node", module: schema.module, name: schema.name } as const;
  if (schema.kind === "container" && !schema.presence) yield* below(NO_CHILDREN, rest, [...path, segment]);
  if (schema.kind === "leaf" && schema.defaultText !== undefined)
    yield { path: [...path, segment], text: schema.defaultText };
}

function* within(node: DataNode, way: readonly DataSchemaNode[], path: InstancePath): Generator<LeafInstance> {
  if (node.kind === "leaf" || node.kind === "leaf-list-entry") yield { path, text: pathText(node.value) };
  if (!hasChildren(node)) return;
  const [next] = way;
  const key = node.kind === "entry" ? node.schema.keys.findIndex((each) => each === next) : -1;
  const value = node.kind === "entry" ? node.keys[key] : undefined;
  if (next === undefined || value === undefined) yield* below(node.children, way, path);
  else yield { path: [...path, { kind: "node", module: next.module, name: next.name }], text: pathText(value) };
}

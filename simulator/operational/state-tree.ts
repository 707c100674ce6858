/** Adds state leafs to a configuration. */
import { keyReader } from "../../codec/path/key-text.ts";
import {
  type LeafSchema,
  type ParentSchemaNode,
  type Schema,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  type ParentNode,
  hasChildren,
  nodeKey,
} from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";

export interface StateLeaf {
  /** Names separated by `/`; only the first has its module. */
  readonly path: string;
  /** The keys of all lists on the path, in order. */
  readonly keys: readonly string[];
  readonly value: string;
}

/** Leafs that the device's modules do not have are left out. */
export function withLeafs({ schema, roots }: DataTree, leafs: readonly StateLeaf[]): DataTree {
  return {
    schema,
    roots: merged(
      roots,
      leafs.flatMap((leaf) => branchOf(schema, undefined, leaf)),
    ),
  };
}

function branchOf(
  schema: Schema,
  parent: ParentSchemaNode | undefined,
  { path, keys, value }: StateLeaf,
): readonly DataNode[] {
  const [name, ...rest] = path.split("/");
  const node = [...childSchemas(schema, parent).values()].find((each) => each.id === name || each.name === name);
  if (node?.kind === "leaf")
    return typed(schema, node, value).map((each) => ({ kind: "leaf", schema: node, value: each, origin: "set" }));
  if (node === undefined || !isParentSchema(node)) return [];
  const keyLeafs = node.kind === "list" ? node.keys : [];
  const values = keyLeafs.flatMap((leaf, index) => typed(schema, leaf, keys[index] ?? ""));
  const [child] = branchOf(schema, node, { path: rest.join("/"), keys: keys.slice(keyLeafs.length), value });
  if (child === undefined || values.length < keyLeafs.length) return [];
  const children = new Map([[nodeKey(child), child]]);
  return [
    node.kind === "list"
      ? { kind: "entry", schema: node, keys: values, children }
      : { kind: "container", schema: node, children },
  ];
}

function typed(schema: Schema, leaf: LeafSchema, text: string): readonly Value[] {
  const read = keyReader(schema, { kind: "modules-or-alone" })(leaf, text);
  return read.kind === "ok" ? [read.value] : [];
}

function merged(children: Children, added: readonly DataNode[]): Children {
  const result = new Map(children);
  const parents = new Map<ParentNode, DataNode[]>();
  for (const node of added) {
    const known = result.get(nodeKey(node));
    if (known === undefined || !hasChildren(known) || !hasChildren(node)) result.set(nodeKey(node), node);
    else if (parents.get(known)?.push(...node.children.values()) === undefined)
      parents.set(known, [...node.children.values()]);
  }
  for (const [parent, below] of parents)
    result.set(nodeKey(parent), { ...parent, children: merged(parent.children, below) });
  return result;
}

/** State that some devices return as OpenConfig configuration: neighbours without a link-layer address, and a link-local address. */
import type { ParentSchemaNode, Schema } from "../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  type ParentNode,
  childrenOf,
  hasChildren,
  nodeKey,
} from "../../model/tree.ts";
import { parseValue } from "../../model/values/canonical-value.ts";

const MODULE = "openconfig-if-ip";

/** What an interface with an address learns: container, list and the leafs of `config`. */
const LEARNED: Readonly<Record<string, readonly (readonly [string, string, Readonly<Record<string, string>>])[]>> = {
  [`${MODULE}:ipv4`]: [["neighbors", "neighbor", { ip: "192.0.2.77" }]],
  [`${MODULE}:ipv6`]: [
    ["neighbors", "neighbor", { ip: "fe80::200:5eff:fe00:5377" }],
    ["addresses", "address", { ip: "fe80::200:5eff:fe00:5301", "prefix-length": "64" }],
  ],
};

export function withLearnedEntries(tree: DataTree): DataTree {
  const interfaces = tree.roots.get("openconfig-interfaces:interfaces");
  if (interfaces === undefined) return tree;
  return { ...tree, roots: new Map(tree.roots).set(nodeKey(interfaces), learning(tree.schema, interfaces)) };
}

function learning(schema: Schema, node: DataNode): DataNode {
  if (!hasChildren(node)) return node;
  const learned = LEARNED[node.schema.id];
  if (learned === undefined)
    return { ...node, children: childrenOf([...node.children.values()].map((each) => learning(schema, each))) };
  if (!node.children.has(`${MODULE}:addresses`)) return node;
  const children = new Map(node.children);
  for (const [container, list, leafs] of learned) {
    const holder = childSchema(node.schema, container);
    const entry = holder && entryOf(schema, childSchema(holder, list), leafs);
    if (holder?.kind !== "container" || entry === undefined) continue;
    const present = children.get(holder.id);
    const entries: Children = present !== undefined && hasChildren(present) ? present.children : new Map();
    // A static entry replaces the learned one.
    children.set(holder.id, { kind: "container", schema: holder, children: childrenOf([entry, ...entries.values()]) });
  }
  return { ...node, children };
}

function childSchema(parent: ParentSchemaNode, name: string): ParentSchemaNode | undefined {
  const child = parent.children.get(`${MODULE}:${name}`);
  return child?.kind === "container" || child?.kind === "list" ? child : undefined;
}

function entryOf(
  schema: Schema,
  list: ParentSchemaNode | undefined,
  texts: Readonly<Record<string, string>>,
): ParentNode | undefined {
  const config = list && childSchema(list, "config");
  if (list?.kind !== "list" || config?.kind !== "container") return undefined;
  const leafs = Object.entries(texts).flatMap(([name, text]) => {
    const leaf = config.children.get(`${MODULE}:${name}`);
    if (leaf?.kind !== "leaf") return [];
    const parsed = parseValue(leaf.type, text, { schema, form: { kind: "canonical" } });
    return parsed.kind === "ok" ? [{ kind: "leaf", schema: leaf, value: parsed.value, origin: "set" } as const] : [];
  });
  const key = leafs.find((leaf) => leaf.schema.name === "ip");
  const children = childrenOf([{ kind: "container", schema: config, children: childrenOf(leafs) }]);
  return key && { kind: "entry", schema: list, keys: [key.value], children };
}

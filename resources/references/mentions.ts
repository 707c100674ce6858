/** Where a configuration has the names of objects. It also finds uses that no kind reads, such as an ACL on a terminal line. */
import { appendTo, grouped } from "../../model/grouped.ts";
import type { InstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, hasChildren, pathText, segmentOf } from "../../model/tree.ts";
import { parseVlans, plainAddress } from "../kinds/notation.ts";
import type { NamedKind, NamedObject } from "./named-objects.ts";

/** A value suggests a use only at most two levels below a node with such a name. */
const REFERRERS: Readonly<Record<NamedKind, RegExp>> = {
  VRF: /vrf|instance/u,
  VLAN: /vlan/u,
  Interface: /./u,
  address: /source|local|update/u,
  ACL: /acl|access-(?:list|group|class)|filter/u,
  PrefixList: /prefix-(?:list|set)|route-filter/u,
  CommunityList: /communit|comm-list/u,
  ASPathList: /as-path(?!.*(?:prepend|expand|length))|filter-list/u,
  RoutingPolicy: /^(?!.*(?:prefix-(?:list|set)|route-filter)).*(?:polic|route-?map|import|export)/u,
};
const FREE_TEXT = /^(?:description|remark|comment|seq.*)$/u;

export interface Mention {
  /** A leaf or leaf-list entry, or the list entry of a key. */
  readonly path: InstancePath;
  /** Undefined if the name is only a part of the value. */
  readonly leaf: DataSchemaNode | undefined;
  /**
   * `use`: the node's name suggests that it refers to such an object. `number`: the same for a VLAN ID, which may also
   * be a tag. `name`: only the value is the same.
   */
  readonly strength: "use" | "number" | "name";
}

export type Sought = Pick<NamedObject, "name" | "definition" | "alias"> & { readonly kind?: NamedKind };

/** The mentions of `sought` outside their own definitions. The entries that define `others` are none. Linear in the tree. */
export function findMentions<Named extends Sought>(
  tree: DataTree,
  sought: readonly Named[],
  others: readonly Sought[] = [],
): ReadonlyMap<Named, readonly Mention[]> {
  const mentions = new Map<Named, Mention[]>();
  if (sought.length === 0) return mentions;
  const [bySpelling, vlans] = [new Map<string, Named[]>(), grouped(sought.filter(isNumberedVlan), ({ name }) => name)];
  for (const object of sought) for (const text of spellingsOf(object)) appendTo(bySpelling, text, object);
  const defined = new PathIndex<Sought>();
  for (const object of [...sought, ...others]) for (const path of object.definition) defined.add(path, object);
  const stack: DataNode[] = [];

  const strengthOf = (object: Sought, node: DataNode): Mention["strength"] | undefined => {
    const path = stack.map(segmentOf);
    const around = defined.atOrAbove(path).filter(({ kind }) => kind === object.kind);
    if (
      defined.at(path).length > 0 ||
      FREE_TEXT.test(node.schema.name) ||
      around.some(({ name }) => name === object.name)
    )
      return undefined;
    // Within an object of the same kind, a sequence number, port or term may equal a name.
    const isInner = around.length > 0 && object.kind !== "Interface" && object.kind !== "address";
    if (suggestsUse(object, !isInner ? stack : node.kind === "entry" ? [] : [node])) return "use";
    const definesSomething = hasChildren(node) && node.children.size > 0;
    return definesSomething || object.kind === "address" || /^\d+$/u.test(object.name) ? undefined : "name";
  };
  const examine = (node: DataNode, leaf: DataSchemaNode, text: string): void => {
    const add = (object: Named, strength: Mention["strength"] | undefined): void => {
      if (strength !== undefined) appendTo(mentions, object, { path: stack.map(segmentOf), leaf, strength });
    };
    // A node may be named after a type of interface, and have its number.
    for (const spelling of [plainAddress(text), text, node.schema.name + text].filter(isFirst))
      for (const object of bySpelling.get(spelling) ?? []) add(object, strengthOf(object, node));
    // An expression such as `(one || other)`.
    for (const word of text.startsWith("(") ? new Set(text.split(/[\s()!&|]+/u)) : [])
      for (const object of bySpelling.get(word) ?? [])
        if (strengthOf(object, node) === "use")
          appendTo(mentions, object, { path: stack.map(segmentOf), leaf: undefined, strength: "use" });
    if (vlans.size === 0 || !/^\d/u.test(text) || !suggestsUse({ kind: "VLAN" }, stack)) return;
    for (const id of parseVlans(text) ?? [])
      for (const vlan of vlans.get(String(id)) ?? []) add(vlan, strengthOf(vlan, node) && "number");
  };
  const visit = (children: Children): void => {
    for (const node of children.values()) {
      stack.push(node);
      if ("value" in node) examine(node, node.schema, pathText(node.value));
      if (node.kind === "entry")
        for (const [index, key] of node.keys.entries())
          examine(node, node.schema.keys[index] ?? node.schema, pathText(key));
      if (hasChildren(node)) visit(node.children);
      stack.pop();
    }
  };
  visit(tree.roots);
  return mentions;
}

function isFirst(text: string, index: number, all: readonly string[]): boolean {
  return all.indexOf(text) === index;
}

function isNumberedVlan({ kind, name }: Sought): boolean {
  return kind === "VLAN" && /^\d+$/u.test(name);
}

function spellingsOf({ kind, name, alias }: Sought): readonly string[] {
  if (kind === "VLAN") return alias === undefined ? [] : [alias];
  return kind === "Interface" ? [name, `${name}.0`] : [name];
}

function suggestsUse({ kind }: Pick<Sought, "kind">, nodes: readonly DataNode[]): boolean {
  const names = nodes.map(({ schema }) => schema.name).filter((name) => name !== "config");
  return kind !== undefined && REFERRERS[kind].test(names.slice(-3).join("/"));
}

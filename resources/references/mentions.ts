/** What the occurrences of an object's name mean. They include uses that no kind reads, such as an ACL on a terminal line. */
import { PathIndex } from "../../model/paths/path-index.ts";
import { ancestorsOf } from "../../model/schema.ts";
import { type DataNode, type DataTree, childrenIn } from "../../model/tree.ts";
import { parseVlans, plainAddress } from "../kinds/notation.ts";
import { type Aliases, type Occurrence, indexNames } from "./name-index.ts";
import type { NamedKind, NamedObject } from "./named-objects.ts";

/** A value suggests a use only at most two levels below a node with such a name. */
const REFERRERS: Readonly<Record<NamedKind, RegExp>> = {
  VRF: /vrf|instance|(?:\brib|next-table)$/u,
  VLAN: /vlan/u,
  Interface: /./u,
  address: /source|local|update/u,
  ACL: /acl|access-(?:list|group|class)|filter|(?:\/|distribute-|redirect-|group-)list$/u,
  PrefixList: /prefix-(?:list|set)|route-filter/u,
  CommunityList: /communit|comm-list/u,
  ASPathList: /as-path(?!.*(?:prepend|expand|length))|filter-list/u,
  RoutingPolicy:
    /^(?!.*(?:prefix-(?:list|set)|route-filter)).*(?:polic|route-?map|(?:suppress|advertise|exist|attribute|inject|leak|table)-map|import|export)/u,
};
/** Other nodes may spell these differently, so a search for their names does not find every use. */
export const SPELLED_FREELY: ReadonlySet<NamedKind> = new Set(["VLAN", "Interface", "address"]);

export interface Mention extends Occurrence {
  /**
   * `use`: the node's name suggests that it refers to such an object. `number`: the same for a VLAN ID, which may also
   * be a tag. `name`: only the value is the same. `remote`: it is probably a keyword, a number, or the name of something else.
   */
  readonly strength: "use" | "number" | "name" | "remote";
}

export type Sought = Pick<NamedObject, "name" | "definition" | "alias"> & { readonly kind?: NamedKind };

/** The mentions of `sought` outside their own definitions. The entries that define `others` are none. Linear in the tree. */
export function findMentions<Named extends Sought>(
  tree: DataTree,
  sought: readonly Named[],
  others: readonly Sought[] = [],
): ReadonlyMap<Named, readonly Mention[]> {
  const index = indexNames(tree, new Set(sought.flatMap(spellingsOf)), aliasesFor(sought));
  const defined = new PathIndex<Sought>();
  for (const object of [...sought, ...others]) for (const path of object.definition) defined.add(path, object);

  const mentions = new Map<Named, readonly Mention[]>();
  for (const object of sought) {
    const found = spellingsOf(object).flatMap((spelling) =>
      (index.get(spelling) ?? []).flatMap((occurrence): Mention | [] => {
        const strength = strengthOf(object, occurrence, defined);
        if (strength === undefined) return [];
        const isVlanId = spelling === vlanNumber(object.name) && strength !== "remote";
        return { ...occurrence, strength: isVlanId ? "number" : strength };
      }),
    );
    if (found.length > 0) mentions.set(object, found);
  }
  return mentions;
}

function strengthOf(
  object: Sought,
  occurrence: Occurrence,
  defined: PathIndex<Sought>,
): Mention["strength"] | undefined {
  const { path, node, wordsBefore } = occurrence;
  const { kind, name } = object;
  const around = defined.atOrAbove(path).filter((each) => (kind === undefined ? each === object : each.kind === kind));
  const isDefinition = defined.at(path).some((each) => each.kind !== undefined);
  const isSequenceNumber = wordsBefore === undefined && node.schema.name.startsWith("seq");
  if (isDefinition || isSequenceNumber || around.some((each) => each.name === name)) return undefined;

  // Within an object of the same kind, a sequence number, port or term may equal a name.
  const isInner = around.length > 0 && kind !== "Interface" && kind !== "address";
  const ownName = node.kind === "entry" ? [] : [node.schema.name];
  if (suggestsUse(kind, isInner ? ownName : namesDownTo(node), wordsBefore)) return "use";
  if (kind === "address") return undefined;
  return /^\d+$/u.test(name) || wordsBefore !== undefined || childrenIn(node).size > 0 ? "remote" : "name";
}

function spellingsOf({ kind, name, alias }: Sought): readonly string[] {
  if (kind === "VLAN") return [...(alias === undefined ? [] : [alias]), vlanNumber(name)];
  return kind === "Interface" ? [name, `${name}.0`] : [name];
}

/** Keeps the ID of a VLAN apart from other numbers. */
function vlanNumber(id: string | number): string {
  return `\0${String(id)}`;
}

function aliasesFor(sought: readonly Sought[]): Aliases | undefined {
  if (!sought.some(({ kind }) => kind !== undefined && SPELLED_FREELY.has(kind))) return undefined;
  const hasVlans = sought.some(({ kind }) => kind === "VLAN");
  return (text, node) => {
    const listsVlans = hasVlans && /^\d/u.test(text) && suggestsUse("VLAN", namesDownTo(node));
    const ids = listsVlans ? (parseVlans(text) ?? []) : [];
    // A node may be named after a type of interface, and have its number.
    return [plainAddress(text), node.schema.name + text, ...ids.map(vlanNumber)];
  };
}

function namesDownTo({ schema }: DataNode): readonly string[] {
  return [...ancestorsOf(schema), schema].map(({ name }) => name).filter((name) => name !== "config");
}

function suggestsUse(kind: Sought["kind"], names: readonly string[], wordsBefore: readonly string[] = []): boolean {
  return kind !== undefined && REFERRERS[kind].test([...names.slice(-3), ...wordsBefore].join("/"));
}

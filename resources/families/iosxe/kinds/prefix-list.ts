import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../../../kinds/fields.ts";
import { type PrefixEntry, type PrefixListSpec, lengthBounds, lengthRange } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { native, plainPrefix } from "../native.ts";
import { keep } from "../values.ts";
import { type Present, bySequence, numbered, presentNode } from "../filters/sequence.ts";

/** Newer releases have one list of all entries, keyed by name and number. Older ones nest the entries in their list. */
const FLAT = "prefix-lists/prefixes";
const NESTED = "prefix-list/prefixes";
const UNNUMBERED = "prefix-lists/name-only-prefixes";

function containerOf(root: ConfigNode, version: IpVersion): ConfigNode {
  return native(root).at(version === "ipv4" ? "ip" : "ipv6");
}

function allNodes(ip: ConfigNode): ConfigNode[] {
  return [FLAT, NESTED, UNNUMBERED].flatMap((path) => ip.entries(path));
}

/** Empty if the list does not exist. */
export function prefixListNodes(root: ConfigNode, version: IpVersion, name: string): ConfigNode[] {
  return allNodes(containerOf(root, version)).filter(({ key }) => key === name);
}

/** A list without entries matches every route, so its first entry must outlast the list's own resource. */
export function dependOnList(nodes: readonly ConfigNode[]): void {
  const dependOn = (node: ConfigNode): void => {
    if (node.isDeleted) return;
    const children = node.children();
    if (children.length === 0 || node.keys.length > 0) node.dependOn("");
    children.forEach(dependOn);
  };
  const first = entriesIn(nodes).present.find(({ node }) => !node.isDeleted);
  if (first !== undefined) dependOn(first.node);
}

export const prefixListCapability: Capability<PrefixListSpec> = {
  read: ({ root }) =>
    IP_VERSIONS.flatMap((version) => {
      const lists = new Map<string, ConfigNode[]>();
      for (const node of allNodes(containerOf(root, version)))
        lists.set(node.key, [...(lists.get(node.key) ?? []), node]);
      return [...lists].map(([name, nodes]) => readList(name, nodes));
    }),
  ensure({ root, spec }) {
    const version = ipVersionOf(spec.entries[0]?.prefix ?? "");
    const ip = containerOf(root.for("entries"), version);
    const nodes = prefixListNodes(root.for("entries"), version, spec.name);
    for (const node of nodes) node.only();
    const list = ip.supports(FLAT) ? undefined : ip.at(NESTED, spec.name).create();
    if (list?.exists("description") === true) keep(list.at("description"));
    const { present } = entriesIn(nodes);
    for (const entry of numbered(spec.entries, present)) {
      const node = presentNode<PrefixEntry>(entry, present);
      if (node === undefined)
        writeEntry(list?.at("seq", entry.sequence) ?? ip.at(FLAT, spec.name, entry.sequence), entry);
      else keep(node);
    }
  },
  exclusive({ root, spec }) {
    const ip = containerOf(root, ipVersionOf(spec.entries[0]?.prefix ?? ""));
    if (ip.supports(FLAT)) ip.exclusive([FLAT], { leaf: "name", values: [spec.name] });
    else ip.at(NESTED, spec.name).exclusive(["seq"]);
  },
  delete: ownedNodesOnly,
};

/** The IPv6 lists of older releases have a container for each action. */
function writeEntry(node: ConfigNode, { action, prefix, ge, le }: PrefixEntry): void {
  const hasLeaf = node.create().supports("action");
  if (hasLeaf) node.set("action", action);
  const match = hasLeaf ? node : node.at(action);
  match.set("ip", prefix.toUpperCase());
  match.set("ge", ge);
  match.set("le", le);
}

function entriesIn(nodes: readonly ConfigNode[]): { present: Present<PrefixEntry>[]; isComplete: boolean } {
  const entries = nodes.flatMap((node) => (node.keys.length > 1 ? [node] : node.entries("seq")));
  const present = entries.flatMap((node) => {
    const action = (["permit", "deny"] as const).find(
      (each) => node.value("action") === each || node.exists(`${each}/ip`),
    );
    const match = node.exists("action") ? node : node.at(action ?? "");
    const text = match.value("ip");
    if (action === undefined || text === undefined) return [];
    const prefix = plainPrefix(text);
    const { from, to } = lengthRange({ prefix, ge: match.number("ge"), le: match.number("le") });
    return [{ node, entry: { sequence: Number(node.keys.at(-1)), action, prefix, ...lengthBounds(prefix, from, to) } }];
  });
  const hasUnnumbered = nodes.some((node) => node.children().some(({ name }) => name === "permit" || name === "deny"));
  return { present: bySequence<PrefixEntry>(present), isComplete: !hasUnnumbered && present.length === entries.length };
}

function readList(name: string, nodes: readonly ConfigNode[]): Found<PrefixListSpec> | Unread {
  const { present, isComplete } = entriesIn(nodes);
  if (!isComplete) return { name, nodes, reason: "an entry lacks its number, action or prefix" };
  if (present.length === 0) return { name, nodes, reason: "it has no entries" };
  return { spec: { name, entries: present.map(({ entry }) => entry) }, nodes };
}

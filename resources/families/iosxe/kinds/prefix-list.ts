import { grouped } from "../../../../model/grouped.ts";
import type { Capability, Found, Unread } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import {
  type PrefixEntry,
  type PrefixListSpec,
  lengthBounds,
  lengthRange,
  listVersion,
} from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { numberEntries } from "../../../mapping/entry-places.ts";
import { refuseVersionChangeInUse } from "../../../mapping/prefix-list-version.ts";
import { isSameSpec } from "../../../mapping/whole-objects.ts";
import { plainPrefix } from "../../../kinds/notation.ts";
import { native } from "../native.ts";
import { leavesOf } from "../values.ts";

/**
 * Newer releases have one list of all entries, keyed by name and number. Older ones nest the entries in their list.
 * Those in between show each entry in both forms.
 */
const FLAT = "prefix-lists/prefixes";
const NESTED = "prefix-list/prefixes";
const UNNUMBERED = "prefix-lists/name-only-prefixes";
const DESCRIPTION = "prefix-lists/prefix-list-description";
const DEFINITIONS = /^(?:prefixes|name-only-prefixes|prefix-list-description)$/u;
const ALL_REPLACED = "the list is in use and no entry keeps its number";
/** The path of an entry, in either form. */
export const ENTRY_PATH = /\/prefix-lists?\/prefixes\[name=.*\](?:\/seq)?\[no='\d+'\]$/u;

function containerOf(root: ConfigNode, version: IpVersion): ConfigNode {
  return native(root).at(version === "ipv4" ? "ip" : "ipv6");
}

function allNodes(ip: ConfigNode): ConfigNode[] {
  return [FLAT, NESTED, UNNUMBERED].flatMap((path) => ip.entries(path));
}

function listNodes(root: ConfigNode, version: IpVersion, name: string): ConfigNode[] {
  return allNodes(containerOf(root, version)).filter(({ key }) => key === name);
}

/** The IP versions that have entries in a list of this name. A list without entries matches every route. */
export function listVersions(root: ConfigNode, name: string): IpVersion[] {
  return IP_VERSIONS.filter((version) => {
    const nodes = listNodes(root, version, name);
    return entryNodes(nodes).length > 0 || hasUnnumbered(nodes);
  });
}

/** Depends on the first entry, so that it outlasts the list's own resource. */
export function dependOnList(root: ConfigNode, version: IpVersion, name: string): void {
  const dependOn = (node: ConfigNode): void => {
    if (node.isDeleted) return;
    const children = node.children();
    if (children.length === 0 || node.keys.length > 0) node.dependOn("");
    children.forEach(dependOn);
  };
  const entries = entryNodes(listNodes(root, version, name)).filter((node) => !node.isDeleted);
  const first = entries.find(readEntry);
  if (first !== undefined) entries.filter((node) => sequenceOf(node) === sequenceOf(first)).forEach(dependOn);
}

export const prefixListCapability: Capability<PrefixListSpec> = {
  read: ({ root }) =>
    IP_VERSIONS.flatMap((version) =>
      [...grouped(allNodes(containerOf(root, version)), ({ key }) => key)].map(([name, nodes]) =>
        readList(name, nodes),
      ),
    ),
  ensure(request) {
    const { root, spec, previous, present } = request;
    refuseVersionChangeInUse(request, { within: native(root), definitions: DEFINITIONS, uses: /prefix/u });
    const ip = containerOf(root.for("entries"), listVersion(spec));
    const nodes = listNodes(root.for("entries"), listVersion(spec), spec.name);
    for (const node of nodes) node.only();
    const earlier = present?.nodes?.[0]?.path[1]?.name === ip.name ? present.nodes : nodes;
    const isMirrored = hasBothForms(earlier);
    const list = ip.supports(FLAT) && !isMirrored ? undefined : ip.at(NESTED, spec.name).create();
    list?.set("description", list.value("description"));
    // The list changes its IP version.
    if (nodes.length === 0 && previous !== undefined && present?.nodes?.some((node) => node.exists("description")))
      root.warn("entries", "deletes the description of the list, which is of the other IP version");
    const before = new Map(entryNodes(earlier).map((node) => [sequenceOf(node), node]));
    const { places, warning, refusal, duplicate } = numberEntries<PrefixEntry>(
      [...before.values()].flatMap((node) => readEntry(node) ?? []),
      spec.entries,
    );
    const problem = refusal ?? duplicate;
    if (problem !== undefined) root.refuse("InvalidArgument", "entries", problem);
    if (warning !== undefined) root.warn("entries", warning);
    if (before.size > 0 && places.every(({ key }) => !before.has(key)) && isInUse(root, spec.name)) {
      // The plan creates the entries of a flat list first, and those of a nested one last.
      if (list !== undefined) root.warn("entries", `${ALL_REPLACED}, so it is empty and matches every route meanwhile`);
      else if (places.some(({ isSame }) => isSame))
        root.refuse(
          "InvalidArgument",
          "entries",
          `${ALL_REPLACED}, so old and new entries would be equal meanwhile; keep one number`,
        );
    }
    const [first] = before.values();
    for (const { entry, key } of places) {
      const was = before.get(key);
      // A release with the flat list may still show the nested one.
      const isNested = list !== undefined || (was ?? first)?.name === "seq";
      writeEntry(isNested ? ip.at(NESTED, spec.name).at("seq", key) : ip.at(FLAT, spec.name, key), entry, was);
      if (isMirrored) writeEntry(ip.at(FLAT, spec.name, key), entry, was);
    }
  },
  exclusive({ root, spec }) {
    const ip = containerOf(root, listVersion(spec));
    if (ip.supports(FLAT)) ip.exclusive([FLAT], { leaf: "name", values: [spec.name] });
    if (!ip.supports(FLAT) || ip.at(NESTED, spec.name).exists()) ip.at(NESTED, spec.name).exclusive(["seq"]);
  },
  lacks: { forPackets: "ACLs of this family take no prefix list" },
  delete: ({ root, spec }) =>
    [containerOf(root, listVersion(spec)).at(DESCRIPTION, spec.name)].filter((each) => each.exists()),
};

function isInUse(root: ConfigNode, name: string): boolean {
  return [...native(root).entries("route-map"), ...native(root).entries("router/bgp")].some((node) =>
    [...leavesOf(node)].some(([path, values]) => path.includes("prefix-list") && values.includes(name)),
  );
}

/** The IPv6 lists of older releases have a container for each action. */
function matchOf(node: ConfigNode, action: PrefixEntry["action"]): ConfigNode {
  return node.supports("action") ? node : node.at(action);
}

/** Keeps the notation of the present entry with that number. */
function writeEntry(node: ConfigNode, entry: PrefixEntry, was: ConfigNode | undefined): void {
  const old = was && readEntry(was);
  const spelled = old?.prefix === entry.prefix ? was && matchOf(was, old.action) : undefined;
  const bounds = spelled && old?.ge === entry.ge && old?.le === entry.le ? boundsOf(spelled) : entry;
  if (node.create().item().supports("action")) node.set("action", entry.action);
  const match = matchOf(node, entry.action);
  match.set("ip", spelled?.value("ip") ?? entry.prefix.toUpperCase());
  match.set("ge", bounds.ge);
  match.set("le", bounds.le);
}

function boundsOf(match: ConfigNode): Pick<PrefixEntry, "ge" | "le"> {
  return { ge: match.number("ge"), le: match.number("le") };
}

function sequenceOf(node: ConfigNode): number {
  return Number(node.keys.at(-1));
}

function entryNodes(nodes: readonly ConfigNode[]): ConfigNode[] {
  return nodes
    .flatMap((node) => (node.keys.length > 1 ? [node] : node.entries("seq")))
    .sort((a, b) => sequenceOf(a) - sequenceOf(b));
}

function hasBothForms(nodes: readonly ConfigNode[]): boolean {
  const entries = entryNodes(nodes);
  return new Set(entries.map(sequenceOf)).size < entries.length;
}

function hasUnnumbered(nodes: readonly ConfigNode[]): boolean {
  return nodes.some((node) => node.children().some(({ name }) => name === "permit" || name === "deny"));
}

function readEntry(node: ConfigNode): PrefixEntry | undefined {
  const action = (["permit", "deny"] as const).find(
    (each) => node.value("action") === each || node.exists(`${each}/ip`),
  );
  const text = action && matchOf(node, action).value("ip");
  if (action === undefined || text === undefined || (node.exists("permit") && node.exists("deny"))) return undefined;
  const prefix = plainPrefix(text);
  const { from, to } = lengthRange({ prefix, ...boundsOf(matchOf(node, action)) });
  return { sequence: sequenceOf(node), action, prefix, ...lengthBounds(prefix, from, to) };
}

function readList(name: string, nodes: readonly ConfigNode[]): Found<PrefixListSpec> | Unread {
  const all = entryNodes(nodes);
  const shown = all.flatMap((node) => readEntry(node) ?? []);
  const entries = shown.filter((entry, at) => !isSameSpec(entry, shown[at - 1]));
  if (shown.length < all.length || hasUnnumbered(nodes))
    return { name, nodes, reason: "an entry lacks its number or prefix, or has not exactly one action" };
  if (hasBothForms(nodes) && shown.length !== 2 * entries.length)
    return { name, nodes, reason: "its flat and nested forms differ" };
  return entries.length === 0 ? { name, nodes, reason: "it has no entries" } : { spec: { name, entries }, nodes };
}

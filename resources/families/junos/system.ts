import type { Unread } from "../../family.ts";
import { type Kind, named } from "../../kinds/kind.ts";
import { plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { StatusSubject } from "../../status.ts";
import { type Instance, INSTANCE, instancesOf, routingInstance } from "./network.ts";
import { type Read, described, inGroups, inheritedFrom, keysOf } from "./reading.ts";
import type { EntryFilter } from "../../../model/exclusive-list.ts";

export const SYSTEM = "configuration/system";

/** Older releases have a leaf-list in some places. */
export function vrfOf(entry: ConfigNode): string | undefined {
  const vrf = entry.value("routing-instance") ?? keysOf(entry, "routing-instance")[0];
  return vrf === "default" ? undefined : vrf;
}

export function inVrf(vrf: string | undefined): EntryFilter {
  return { leaf: "routing-instance", values: vrf === undefined ? ["", "default"] : [vrf] };
}

export function readByVrf<Spec>(
  kind: Kind<Spec>,
  servers: readonly ConfigNode[],
  obstacle: string | undefined,
  fieldsOf: (servers: readonly ConfigNode[], vrf: string | undefined) => object,
): Read<Spec>[] {
  return [...new Set(servers.map(vrfOf))].map((vrf) => {
    const nodes = servers.filter((each) => vrfOf(each) === vrf);
    return described(kind, { subject: named("", vrf), nodes, obstacle }, { ...fieldsOf(nodes, vrf), vrf });
  });
}

export function entryOf(parent: ConfigNode, list: string, address: string): ConfigNode {
  return parent.at(list, parent.spelledKey(list, address, plainAddress));
}

export function createInVrf(root: ConfigNode, entry: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf === undefined) return entry.create();
  // The management instance needs no entry under routing-instances.
  const isImplied = vrfOf(entry) === vrf || (vrf === "mgmt_junos" && root.at(SYSTEM).exists("management-instance"));
  if (!isImplied || root.at(INSTANCE, vrf).exists()) routingInstance(root, vrf);
  entry.set("routing-instance", vrf, "vrf");
  return entry.create();
}

export const LOGIN = "configuration/system/login";

/** The entries that a list gets only from applied groups. */
export function onlyInGroups(
  root: ConfigNode,
  [parent, list]: readonly [parent: ConfigNode, list: string],
  subjectOf: (entry: ConfigNode) => StatusSubject = (entry) => named(entry.key, vrfOf(entry)),
): Unread[] {
  return inGroups(root, parent)
    .flatMap((each) => each.entries(list))
    .filter(({ key }) => !key.startsWith("<") && !parent.at(list, key).exists())
    .map((entry) => ({ ...subjectOf(entry), nodes: [entry], reason: "it is configured in a group (apply-groups)" }));
}

/** For an object whose fields are leafs of `parent`. A field that only a group sets is unknown. */
export function withGroupLeafs<Spec>(
  root: ConfigNode,
  [parent, leafs]: readonly [parent: ConfigNode, leafs: Readonly<Record<string, string>>],
  objects: readonly Read<Spec>[],
): readonly Read<Spec>[] {
  const inherited = Object.entries(leafs).flatMap(([field, leaf]) => {
    const reason = parent.exists(leaf) ? undefined : inheritedFrom(root, parent, [leaf]);
    return reason === undefined ? [] : [[field, reason] as const];
  });
  if (inherited[0] === undefined) return objects;
  if (objects.length === 0)
    return [
      {
        name: "",
        nodes: inGroups(root, parent).flatMap((each) => Object.values(leafs).map((leaf) => each.at(leaf))),
        reason: inherited[0][1],
      },
    ];
  return objects.map((each) => ("spec" in each ? { ...each, unreadFields: Object.fromEntries(inherited) } : each));
}

export function inheritedInstances(root: ConfigNode): Unread[] {
  return onlyInGroups(root, [root.at("configuration/routing-instances"), "instance"]);
}

/** Also those that only a group defines. */
export function instancesWithInherited(root: ConfigNode): Instance[] {
  const names = new Set(inheritedInstances(root).map(({ name }) => name));
  return [...instancesOf(root), ...[...names].map((vrf) => ({ node: root.at(INSTANCE, vrf), vrf }))];
}

import { type Kind, named } from "../../kinds/kind.ts";
import { plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, routingInstance } from "./network.ts";
import { type Read, described, keysOf } from "./reading.ts";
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

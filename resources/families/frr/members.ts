/** What peers with an address and dynamic peers share. */
import type { AddressFamily } from "../../kinds/bgp.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { nameList } from "../../mapping/whole-objects.ts";
import { BLOCKS, type Instance, instancesOf } from "./instances.ts";
import { type Neighbor, familyEntries, filtersOf, isExternal } from "./neighbor.ts";
import type { Settings } from "./session.ts";

export const RANGES = "bgp-listen-range-peer-group";

export function requireGroup({ node }: Instance, name: string): ConfigNode {
  const group = node.for("group").at("neighbor", name);
  group.at("is-group").require(`BGP group ${name}`);
  group.dependOn("", "remote-as");
  return group;
}

/** For the entry of a neighbor: its entries in the address families. */
export function neighborParts(entry: ConfigNode, root: ConfigNode): readonly ConfigNode[] {
  const instance = instancesOf(root).find(({ node }) => node.at("neighbor", entry.key).text === entry.text);
  return instance === undefined ? [] : familyEntries(instance, entry.key);
}

/** On other families, a session without a policy passes all routes. */
export function warnOfMissingPolicies(neighbor: Neighbor, spec: Settings, families: readonly AddressFamily[]): void {
  const external = isExternal(neighbor, spec);
  const closed = families
    .flatMap((family) => filtersOf(neighbor, family, BLOCKS[family], external))
    .filter(({ policies, otherwise }) => policies.length === 0 && otherwise === "reject")
    .map(({ direction }) => `${direction}Policy` as const)
    .filter((field) => spec[field] === undefined);
  const fields = nameList(closed);
  if (fields === undefined) return;
  neighbor.instance.root.warn(
    "",
    `FRR passes no routes on an eBGP session without a policy (RFC 8212); give the peer or its group ${fields}`,
  );
}

import type { Capability, ResourceRequest } from "../../family.ts";
import type { VlanSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { ownedEntry, sharedEntry } from "./entries.ts";

export const INSTANCES = "openconfig-network-instance:network-instances";
const OLD_VLANS = "openconfig-vlan:vlans";

export function networkInstance(
  { root, providerConfig }: ResourceRequest<unknown>,
  vrf: string | undefined,
): ConfigNode {
  if (vrf !== undefined) return requireVrf(root, vrf);
  const instances = root.at(INSTANCES);
  const existing = instances
    .entries("network-instance")
    .find((each) => each.value("config/type")?.endsWith(":DEFAULT_INSTANCE"));
  const name = configSchema.parse(providerConfig).defaultInstance ?? existing?.key ?? "default";
  return sharedEntry(instances, "network-instance", { name }).share("config/type", "DEFAULT_INSTANCE");
}

export function requireVrf(root: ConfigNode, vrf: string): ConfigNode {
  return root.for("vrf").at(`${INSTANCES}/network-instance`, vrf).require(`VRF ${vrf}`, "config/name", "config/type");
}

export const vlanCapability: Capability<VlanSpec> = {
  ensure(request) {
    vlanEntry(request).set("config/name", request.spec.name, "name");
  },
  delete: (request) => [vlanEntry(request)],
};

/** Later revisions dropped the top-level list for the one in each network instance. */
function vlanEntry(request: ResourceRequest<VlanSpec>): ConfigNode {
  const { root, spec } = request;
  const vlans = root.supports(OLD_VLANS) ? root.at(OLD_VLANS) : networkInstance(request, undefined).at("vlans");
  return ownedEntry(vlans.for("id"), "vlan", { "vlan-id": spec.id });
}

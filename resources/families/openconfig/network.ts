import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { IP_VERSIONS } from "../../kinds/fields.ts";
import type { VlanSpec, VrfSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { ownedEntry, sharedEntry } from "./entries.ts";

const INSTANCES = "openconfig-network-instance:network-instances";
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

export const vrfCapability: Capability<VrfSpec> = {
  ensure({ root, spec }) {
    const vrf = sharedEntry(root.at(INSTANCES).for("name"), "network-instance", { name: spec.name });
    vrf.share("config/type", "L3VRF");
    if (vrf.supports("config/enabled-address-families"))
      for (const version of IP_VERSIONS) vrf.share("config/enabled-address-families", version.toUpperCase());
    vrf.set("config/description", spec.description, "description");
    vrf.set("config/route-distinguisher", spec.routeDistinguisher, "routeDistinguisher");
    const targets = "inter-instance-policies/import-export-policy/config";
    vrf.set(`${targets}/import-route-target`, spec.importTarget, "importTarget");
    vrf.set(`${targets}/export-route-target`, spec.exportTarget, "exportTarget");
  },
  delete: ownedNodesOnly,
  notes: { importTarget: "needs import-export-policy", exportTarget: "needs import-export-policy" },
};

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

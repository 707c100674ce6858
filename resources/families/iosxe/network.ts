import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { IP_VERSIONS } from "../../kinds/fields.ts";
import type { VlanSpec, VrfSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { native } from "./native.ts";

export function requireVrf(root: ConfigNode, vrf: string): ConfigNode {
  return native(root)
    .for("vrf")
    .at("vrf/definition", vrf)
    .require(`VRF ${vrf}`, "address-family/ipv4", "address-family/ipv6");
}

export const vrfCapability: Capability<VrfSpec> = {
  ensure({ root, spec }) {
    const vrf = native(root).for("name").at("vrf/definition", spec.name).share();
    vrf.set("description", spec.description, "description");
    vrf.set("rd", spec.routeDistinguisher, "routeDistinguisher");
    for (const version of IP_VERSIONS) {
      const family = vrf.at(`address-family/${version}`).share();
      for (const direction of ["import", "export"] as const) {
        const target = spec[`${direction}Target`];
        const targets = family.for(`${direction}Target`).at("route-target");
        const list = `${direction}-route-target/without-stitching`;
        if (target !== undefined) targets.at(targets.supports(list) ? list : direction, target).create();
      }
    }
  },
  delete: ownedNodesOnly,
};

export const vlanCapability: Capability<VlanSpec> = {
  ensure(request) {
    vlanEntry(request).create().set("name", request.spec.name, "name");
  },
  delete: (request) => [vlanEntry(request)],
  notes: { id: "needs VTP mode transparent or off" },
};

function vlanEntry({ root, spec }: ResourceRequest<VlanSpec>): ConfigNode {
  return native(root).at("vlan/vlan-list", spec.id);
}

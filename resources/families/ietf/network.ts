import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { VrfSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";

const INSTANCES = "ietf-network-instance:network-instances";
const NO_VPN = "ietf-network-instance has no BGP VPN parameters";

export function requireVrf(root: ConfigNode, vrf: string): void {
  root.for("vrf").at(`${INSTANCES}/network-instance`, vrf).require(`VRF ${vrf}`);
}

export const vrfCapability: Capability<VrfSpec> = {
  ensure({ root, spec }) {
    root
      .at(INSTANCES)
      .for("name")
      .at("network-instance", spec.name)
      .share()
      .set("description", spec.description, "description");
  },
  delete: ownedNodesOnly,
  unsupported: { routeDistinguisher: NO_VPN, importTarget: NO_VPN, exportTarget: NO_VPN },
};

import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { VlanSpec, VrfSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";

const INSTANCE = "srl_nokia-network-instance:network-instance";

/** A new device has no default network instance. */
export function networkInstance(root: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf === undefined) return root.at(INSTANCE, "default").share();
  return root.for("vrf").at(INSTANCE, vrf).require(`VRF ${vrf}`, "type");
}

/** SR Linux has no device-wide VLANs. A VLAN is a MAC-VRF that bridged subinterfaces join. */
export function bridgeOf(root: ConfigNode, id: number): ConfigNode {
  return root.at(INSTANCE, `vlan-${String(id)}`);
}

/** A subinterface belongs to at most one routing instance and one MAC-VRF. */
export function attach(root: ConfigNode, instance: ConfigNode, subinterface: string): void {
  const isBridge = (each: ConfigNode): boolean => each.value("type")?.endsWith(":mac-vrf") === true;
  for (const other of root
    .entries(INSTANCE)
    .filter((each) => each.key !== instance.key && isBridge(each) === isBridge(instance))) {
    if (other.at("interface", subinterface).exists())
      root.refuse(
        "InvalidArgument",
        "name",
        `${subinterface} is in network instance ${other.key}; name it as vrf, or remove the subinterface from it first`,
      );
  }
  instance.at("interface", subinterface).share();
}

export const vrfCapability: Capability<VrfSpec> = {
  ensure({ root, spec }) {
    const vrf = root.for("name").at(INSTANCE, spec.name).share().share("type", "ip-vrf");
    vrf.set("description", spec.description, "description");
    const vpn = (field: string): ConfigNode => vrf.for(field).at("protocols/bgp-vpn/bgp-instance", 1);
    vpn("routeDistinguisher").set("route-distinguisher/rd", spec.routeDistinguisher);
    for (const direction of ["import", "export"] as const) {
      const target = spec[`${direction}Target`];
      if (target !== undefined) vpn(`${direction}Target`).set(`route-target/${direction}-rt`, `target:${target}`);
    }
  },
  delete: ownedNodesOnly,
};

export const vlanCapability: Capability<VlanSpec> = {
  ensure({ root, spec }) {
    const bridge = bridgeOf(root, spec.id).create();
    bridge.set("type", "mac-vrf");
    bridge.set("description", spec.name, "name");
  },
  delete: ({ root, spec }) => [bridgeOf(root, spec.id)],
  notes: { id: "MAC-VRF vlan-ID", name: "as description" },
};

export function adminState(isEnabled: boolean): string {
  return isEnabled ? "enable" : "disable";
}

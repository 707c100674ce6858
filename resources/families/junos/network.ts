import type { ConfigNode } from "../../mapping/config-node.ts";

export const INSTANCE = "configuration/routing-instances/instance";
export const INTERFACE = "configuration/interfaces/interface";
export const VLAN = "configuration/vlans/vlan";

/** The default instance is the top of the configuration. */
export function routingInstance(root: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf === undefined) return root.at("configuration");
  const essentials = [
    "instance-type",
    "route-distinguisher/rd-type",
    "vrf-target/community",
    "vrf-target/import",
    "vrf-target/export",
  ];
  return root
    .for("vrf")
    .at(INSTANCE, vrf)
    .require(`VRF ${vrf}`, ...essentials);
}

export interface Instance {
  readonly node: ConfigNode;
  readonly vrf: string | undefined;
}

/** The default instance and all others. */
export function instancesOf(root: ConfigNode): Instance[] {
  const others = root.entries(INSTANCE).map((node) => ({ node, vrf: node.key }));
  return [{ node: root.at("configuration"), vrf: undefined }, ...others];
}

/** The other types bridge, or have no interfaces. */
export function isVrf(instance: ConfigNode): boolean {
  return ["vrf", "virtual-router", undefined].includes(instance.value("instance-type"));
}

export function requireVlans(root: ConfigNode, ids: readonly number[]): ConfigNode[] {
  const byId = new Map(root.entries(VLAN).map((each) => [Number(each.value("vlan-id")), each]));
  return ids.flatMap((id) => {
    const vlan = byId.get(id);
    if (vlan === undefined) root.at(VLAN).waitFor(`VLAN ${String(id)}`);
    vlan?.dependOn("vlan-id");
    return vlan ?? [];
  });
}

export function policyStatement(root: ConfigNode, name: string): ConfigNode {
  return root.at("configuration/policy-options/policy-statement", name);
}

import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import type { VlanSpec, VrfSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";

const INSTANCE = "configuration/routing-instances/instance";
const VLAN = "configuration/vlans/vlan";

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

export const vrfCapability: Capability<VrfSpec> = {
  ensure({ root, spec }) {
    const vrf = root.for("name").at(INSTANCE, spec.name).share();
    const vpnFields = ["routeDistinguisher", "importTarget", "exportTarget"] as const;
    const isVpn = vpnFields.some((field) => spec[field] !== undefined);
    vrf.share("instance-type", isVpn ? "vrf" : (vrf.value("instance-type") ?? "virtual-router"));
    vrf.set("description", spec.description, "description");
    if (!isVpn) return;
    if (spec.routeDistinguisher !== undefined)
      vrf.for("routeDistinguisher").share("route-distinguisher/rd-type", community(spec.routeDistinguisher));
    else if (!vrf.exists("route-distinguisher") && !root.exists("configuration/routing-options/route-distinguisher-id"))
      root.refuse("InvalidArgument", "routeDistinguisher", "Junos needs a route distinguisher with route targets");
    setTargets(root, vrf, spec);
  },
  delete: ownedNodesOnly,
  notes: { routeDistinguisher: "type vrf, else virtual-router" },
};

/** An instance of type vrf needs a target or a policy in each direction. */
function setTargets(root: ConfigNode, vrf: ConfigNode, spec: VrfSpec): void {
  for (const direction of ["import", "export"] as const) {
    const target = spec[`${direction}Target`];
    if (target !== undefined)
      vrf.for(`${direction}Target`).share(`vrf-target/${direction}`, `target:${community(target)}`);
    else if (![`vrf-target/${direction}`, "vrf-target/community", `vrf-${direction}`].some((path) => vrf.exists(path)))
      vrf.share(`vrf-${direction}`, policyStatement(root, "tenure-reject").share().share("then/reject", true).key);
  }
}

export function policyStatement(root: ConfigNode, name: string): ConfigNode {
  return root.at("configuration/policy-options/policy-statement", name);
}

/** Junos marks a four-byte AS number with L. */
function community(text: string): string {
  return text.replace(/^\d+(?=:)/u, (asn) => (Number(asn) > 65_535 ? `${asn}L` : asn));
}

export const vlanCapability: Capability<VlanSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const vlan = vlanEntry(request).create();
    const present = findVlan(root, spec.id)?.key ?? vlan.key;
    if (present !== vlan.key)
      root.refuse("InvalidArgument", "name", `Junos identifies a VLAN by its name, and this one exists as ${present}`);
    vlan.set("vlan-id", spec.id, "id");
  },
  delete: (request) => [vlanEntry(request)],
  notes: { name: "default vlanID" },
};

function vlanEntry({ root, spec }: ResourceRequest<VlanSpec>): ConfigNode {
  return root
    .at("configuration/vlans")
    .for("name")
    .at("vlan", spec.name ?? findVlan(root, spec.id)?.key ?? `vlan${String(spec.id)}`);
}

function findVlan(root: ConfigNode, id: number): ConfigNode | undefined {
  return root.entries(VLAN).find((each) => each.value("vlan-id") === String(id));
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

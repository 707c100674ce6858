import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { named } from "../../kinds/kind.ts";
import { type VlanSpec, type VrfSpec, vlanKind, vrfKind } from "../../kinds/network.ts";
import { asPlain } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { described, inheritedFrom, keysOf } from "./reading.ts";

export const INSTANCE = "configuration/routing-instances/instance";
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

const VPN_FIELDS = ["routeDistinguisher", "importTarget", "exportTarget"] as const;
const VRF_STATEMENTS = ["instance-type", "route-distinguisher", "vrf-target", "vrf-import", "vrf-export"];
const REJECT = "tenure-reject";

export const vrfCapability: Capability<VrfSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).map((vrf) => {
      const obstacle = isVrf(vrf)
        ? inheritedFrom(root, vrf, VRF_STATEMENTS)
        : `its instance-type is ${vrf.value("instance-type") ?? ""}`;
      return described(
        vrfKind,
        { subject: named(vrf.key), nodes: [vrf], obstacle },
        {
          name: vrf.key,
          description: vrf.value("description"),
          routeDistinguisher: plainCommunity(vrf.value("route-distinguisher/rd-type")),
          importTarget: targetOf(vrf, "import"),
          exportTarget: targetOf(vrf, "export"),
        },
      );
    }),
  ensure({ root, spec, existing }) {
    const vrf = root.for("name").at(INSTANCE, spec.name).share();
    const type = vrf.value("instance-type");
    if (!isVrf(vrf)) root.refuse("InvalidArgument", "name", `the instance exists with type ${type ?? ""}`);
    const becomesVpn = VPN_FIELDS.some(
      (field) => spec[field] !== undefined && plainCommunity(spec[field]) !== existing?.spec?.[field],
    );
    if (becomesVpn || type !== undefined || existing === undefined)
      vrf.share("instance-type", becomesVpn ? "vrf" : (type ?? "virtual-router"));
    vrf.set("description", spec.description, "description");
    if (spec.routeDistinguisher !== undefined)
      shareCommunity(vrf.for("routeDistinguisher"), "route-distinguisher/rd-type", community(spec.routeDistinguisher));
    else if (
      becomesVpn &&
      !vrf.exists("route-distinguisher") &&
      !root.exists("configuration/routing-options/route-distinguisher-id")
    )
      root.refuse("InvalidArgument", "routeDistinguisher", "Junos needs a route distinguisher with route targets");
    for (const direction of ["import", "export"] as const) {
      const target = spec[`${direction}Target`];
      if (target !== undefined) setTarget(vrf.for(`${direction}Target`), direction, target);
      // An instance of type vrf needs a target or a policy in each direction.
      else if (
        (becomesVpn || (type === "vrf" && vrf.wasOwn(`vrf-${direction}`, REJECT))) &&
        targetOf(vrf, direction) === undefined &&
        keysOf(vrf, `vrf-${direction}`).length === 0
      )
        vrf.share(`vrf-${direction}`, policyStatement(root, REJECT).share().share("then/reject", true).key);
    }
  },
  delete: ownedNodesOnly,
  notes: { routeDistinguisher: "type vrf, else virtual-router" },
};

/** A policy overrides the target of its direction, which overrides the target for both. */
function targetOf(vrf: ConfigNode, direction: string): string | undefined {
  if (keysOf(vrf, `vrf-${direction}`).length > 0) return undefined;
  return plainCommunity(vrf.value(`vrf-target/${direction}`) ?? vrf.value("vrf-target/community"));
}

function setTarget(vrf: ConfigNode, direction: string, target: string): void {
  for (const policy of vrf.entries(`vrf-${direction}`)) {
    const message = `vrf-${direction} ${policy.key} overrides a route target; delete it first`;
    if (policy.key === REJECT) policy.remove();
    else vrf.refuse("InvalidArgument", `${direction}Target`, message);
  }
  const isForBoth = !vrf.exists(`vrf-target/${direction}`) && targetOf(vrf, direction) === plainCommunity(target);
  shareCommunity(vrf, `vrf-target/${isForBoth ? "community" : direction}`, `target:${community(target)}`);
}

function shareCommunity(vrf: ConfigNode, path: string, value: string): void {
  vrf.share(path, vrf.spelled(path, value, plainCommunity));
}

function plainCommunity(text: string | undefined): string | undefined {
  return text
    ?.replace(/^target:/u, "")
    .replace(/^(\d+(?:\.\d+)?)L?(?=:)/u, (whole, asn: string) => String(asPlain(asn) ?? whole));
}

export function policyStatement(root: ConfigNode, name: string): ConfigNode {
  return root.at("configuration/policy-options/policy-statement", name);
}

/** Junos marks a four-byte AS number with L. */
function community(text: string): string {
  return text.replace(/^\d+(?=:)/u, (asn) => (Number(asn) > 65_535 ? `${asn}L` : asn));
}

export const vlanCapability: Capability<VlanSpec> = {
  read: ({ root }) =>
    root.entries(VLAN).map((vlan) => {
      const id = vlan.number("vlan-id");
      const obstacle = id === undefined ? "it has no single VLAN ID" : undefined;
      const subject = named(String(id ?? vlan.key));
      return described(vlanKind, { subject, nodes: [vlan], obstacle }, { id, name: vlan.key });
    }),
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

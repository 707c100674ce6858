/** Network instances and VLANs. */
import type { Capability, ReadRequest, ResourceRequest } from "../../family.ts";
import { type VlanSpec, vlanKind } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { ownedEntry, sharedEntry } from "./entries.ts";
import { foundAs, helper } from "./found.ts";

export const INSTANCES = "openconfig-network-instance:network-instances";
const OLD_VLANS = "openconfig-vlan:vlans";

/** EOS is known by one of its augmentations. */
export function isEos(root: ConfigNode): boolean {
  return root.supports(`${INSTANCES}/network-instance/protocols/protocol/bgp/global/vpn-ipv4`);
}

/** The model recommends DEFAULT; the modules of EOS allow only `default`. A service keeps the name that it created. */
export function defaultInstanceName({ root, providerConfig }: ReadRequest): string {
  const all = root.entries(`${INSTANCES}/network-instance`);
  const existing =
    all.find((each) => each.effective("config/type") === "DEFAULT_INSTANCE") ??
    all.find((each) => /^(?:DEFAULT|default)$/u.test(each.key) && !each.exists("config/type"));
  const isLowerCase = isEos(root) || root.at(`${INSTANCES}/network-instance`, "default").wasOwn();
  return configSchema.parse(providerConfig).defaultInstance ?? existing?.key ?? (isLowerCase ? "default" : "DEFAULT");
}

export function defaultInstance(request: ReadRequest): ConfigNode {
  return request.root.at(`${INSTANCES}/network-instance`, defaultInstanceName(request));
}

/** The existing instances that route. `vrf` is undefined for the default instance. */
export function routingInstances(request: ReadRequest): { instance: ConfigNode; vrf: string | undefined }[] {
  const main = defaultInstanceName(request);
  return request.root.entries(`${INSTANCES}/network-instance`).flatMap((instance) => {
    const vrf = instance.key === main ? undefined : instance.key;
    const isVrf = vrf !== "default" && /^(?:L3VRF|L2L3)$/u.test(instance.effective("config/type") ?? "L3VRF");
    return vrf === undefined || isVrf ? [{ instance, vrf }] : [];
  });
}

export function networkInstance(request: ReadRequest, vrf: string | undefined): ConfigNode {
  if (vrf !== undefined) return requireVrf(request.root, vrf);
  const instance = sharedEntry(request.root.at(INSTANCES), "network-instance", { name: defaultInstanceName(request) });
  helper(instance, "config/type", "DEFAULT_INSTANCE", !instance.exists());
  return instance;
}

export function requireVrf(root: ConfigNode, vrf: string): ConfigNode {
  return root.for("vrf").at(`${INSTANCES}/network-instance`, vrf).require(`VRF ${vrf}`, "config/name", "config/type");
}

export const vlanCapability: Capability<VlanSpec> = {
  read(request) {
    const old = request.root.entries(`${OLD_VLANS}/vlan`);
    const others = defaultInstance(request).entries("vlans/vlan");
    return [...old, ...others.filter(({ key }) => old.every((each) => each.key !== key))].map((vlan) =>
      foundAs(vlanKind, { name: vlan.key }, { id: Number(vlan.key), name: vlan.value("config/name") }, [vlan]),
    );
  },
  ensure(request) {
    vlanEntry(request).set("config/name", request.spec.name, "name");
  },
  delete: (request) => [vlanEntry(request)],
};

/** Later revisions dropped the top-level list for the one in each network instance. */
function vlanEntry(request: ResourceRequest<VlanSpec>): ConfigNode {
  const { root, spec } = request;
  const old = root.at(OLD_VLANS);
  const isOld =
    old.at("vlan", spec.id).exists() ||
    (old.supports("") && !defaultInstance(request).at("vlans/vlan", spec.id).exists());
  const vlans = isOld ? old : networkInstance(request, undefined).at("vlans");
  return ownedEntry(vlans.for(vlans.supports("vlan") ? "id" : ""), "vlan", { "vlan-id": spec.id });
}

/** Each VNI is a VXLAN interface of a MAC-VRF or IP-VRF. The source is always `system0.0`. */
import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { ConfigNode, EntryKeys } from "../../../mapping/config-node.ts";
import { type EvpnSpec, type VtepSpec, evpnKind } from "../../../kinds/evpn.ts";
import { INSTANCE, Instances, ambiguity, bridgeName, isBridge, networkInstance, subinterfaceOf } from "../network.ts";
import { NO_INSTANCE, bridgeFor, hasLostBridge, refuseReplacement } from "../bridge.ts";
import { withNames } from "../../../mapping/stated-names.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { isEnabled } from "../values.ts";
import { readVpn, setVpn } from "./vrf.ts";
import { refuseUsedVni } from "../../../mapping/fabric-objects.ts";
import { splitName } from "../../../kinds/interface.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";
import { withoutUnitZero } from "../../../kinds/routing.ts";
import { evpnLayout, vtepLayout, warnOfOtherName } from "../layout.ts";
import { TUNNEL, USUAL_TUNNEL, newInterface, tunnelOf, usualInterface, vxlanOf } from "../vxlan-interfaces.ts";

const EVPN = "protocols/bgp-evpn/bgp-instance";
const VPN = "protocols/bgp-vpn/bgp-instance";
const SOURCE = "system0";

const NO_EVI = "none";

const INSTANCES_BY_VNI: EntryKeys = {
  list: INSTANCE,
  keysOf: (instance, root) =>
    instance.values("vxlan-interface").map((name) => vxlanOf(root, name).number("ingress/vni")),
};
const INSTANCES_BY_EVI: EntryKeys = {
  list: INSTANCE,
  keysOf: (instance) => instance.entries(EVPN).map((each) => each.number("evi") ?? NO_EVI),
};

export const vtepCapability: Capability<VtepSpec> = {
  read({ root }) {
    const tunnel = tunnelOf(root);
    const tunnelInterface = tunnel.key === USUAL_TUNNEL ? undefined : tunnel.key;
    if (!tunnel.exists()) return [];
    return [{ spec: { sourceInterface: SOURCE }, nodes: [tunnel], layout: () => ({ tunnelInterface }) }];
  },
  ensure({ root, spec, existing, present, layout }) {
    if (withoutUnitZero(spec.sourceInterface) !== SOURCE)
      root.refuse("InvalidArgument", "sourceInterface", `SR Linux uses only ${SOURCE}`);
    const source = subinterfaceOf(root.for("sourceInterface"), SOURCE);
    if (existing === undefined && source.entries("ipv4/address").length === 0)
      source.waitFor(`an IPv4 address on ${SOURCE}`);
    const { tunnelInterface } = vtepLayout.parse(layout);
    const tunnel =
      present === undefined && tunnelInterface !== undefined ? root.at(TUNNEL, tunnelInterface) : tunnelOf(root);
    warnOfOtherName(root, "tunnel interface", tunnelInterface, tunnel.create().key);
  },
  layoutSchema: vtepLayout,
  delete: ownedNodesOnly,
  notes: { sourceInterface: SOURCE },
};

function defaultEvi({ vni, vlan }: EvpnSpec): number | undefined {
  return vni <= 65_535 ? vni : vlan;
}

export const evpnCapability: Capability<EvpnSpec> = {
  read({ root }) {
    const all = root
      .entries(INSTANCE)
      .filter((each) => each.entries(EVPN).length + each.entries("vxlan-interface").length > 0);
    const instances = all.length === 0 ? undefined : new Instances(root);
    return all.map((instance) => readInstance(root, instance, instances?.idOf(instance)));
  },
  ensure(request) {
    const { root, spec, existing, previous } = request;
    if (spec.service === "vlan-aware")
      root.refuse("UnsupportedField", "service", "an SR Linux MAC-VRF has one VLAN; omit service");
    const instance = spec.vlan === undefined ? networkInstance(root, spec.vrf) : bridgeOf(request, spec.vlan);
    const users = root.entriesBy(INSTANCES_BY_VNI, spec.vni).map(({ key }) => ({ name: key, vni: spec.vni }));
    refuseUsedVni(request, users, instance.key);
    if (instance.entries(EVPN).length > 1)
      root.refuse("InvalidArgument", "vni", `${instance.key} has two EVPN instances; use a Native resource`);
    const { vxlanInterface } = evpnLayout.parse(request.layout);
    const name = instance.values("vxlan-interface")[0] ?? newInterface(root, spec, vxlanInterface);
    warnOfOtherName(root, "VXLAN interface", vxlanInterface, name);
    // A further tunnel interface is created with its first VXLAN interface.
    const tunnel = root.at(TUNNEL, splitName(name).port);
    if (vxlanInterface !== undefined && tunnel.key !== tunnelOf(root).key && tunnelOf(root).exists()) tunnel.share();
    else tunnel.require("a VTEP");
    const vxlan = vxlanOf(root.for("vni"), name).create("subtree");
    vxlan.set("type", spec.vlan === undefined ? "routed" : "bridged");
    vxlan.set("ingress/vni", spec.vni);
    instance.at("vxlan-interface", name).create("subtree");
    const id = instance.values(EVPN)[0] ?? instance.values(VPN)[0] ?? 1;
    const [evpn, vpn] = [instance.at(EVPN, id).create("subtree"), instance.at(VPN, id).share()];
    const evi =
      spec.evi ?? (existing && previous?.evi === undefined ? evpn.number("evi") : undefined) ?? defaultEvi(spec);
    const rival = root.entriesBy(INSTANCES_BY_EVI, evi ?? NO_EVI).find(({ key }) => key !== instance.key);
    if (evi === undefined || rival !== undefined)
      root.refuse(
        "InvalidArgument",
        "evi",
        `${rival ? `${rival.key} has the same EVI` : "the VNI is too large for an EVI"}; give a free number as evi`,
      );
    evpn.set("evi", evi, "evi");
    evpn.set("vxlan-interface", name);
    if (existing === undefined) evpn.set("ecmp", 8);
    if (existing === undefined && spec.vrf !== undefined && instance.exists() && !vpn.exists("route-target"))
      vpn.waitFor(`a route target of VRF ${spec.vrf}`);
    setVpn(vpn, spec);
  },
  delete: ownedNodesOnly,
  layoutSchema: evpnLayout,
  lacks: NO_INSTANCE,
  notes: { bridge: "as for VLAN", service: "vlan-based" },
};

function bridgeOf(request: ResourceRequest<EvpnSpec>, id: number): ConfigNode {
  const { root, previous } = request;
  const instances = new Instances(root);
  const candidates = instances.candidates(id);
  if (candidates.length > 1) root.refuse("InvalidArgument", "vlan", ambiguity(id, candidates));
  const hasOwnVni = (bridge: ConfigNode): boolean =>
    bridge.values("vxlan-interface").some((name) => vxlanOf(root, name).number("ingress/vni") === previous?.vni);
  const lost = hasLostBridge(request) ? instances.withoutId().find(hasOwnVni) : undefined;
  if (lost !== undefined) refuseReplacement(root, id, [lost]);
  // Stating the nodes of a lost bridge again keeps the refusal in the next pass.
  const bridge = lost ?? bridgeFor(request, id, candidates[0]);
  return bridge.for("vlan").share().share("type", "mac-vrf");
}

function readInstance(root: ConfigNode, instance: ConfigNode, vlan: number | undefined): Found<EvpnSpec> | Unread {
  const [[evpn, ...more], [member]] = [instance.entries(EVPN), instance.entries("vxlan-interface")];
  const vxlan = member && vxlanOf(root, member.key);
  const nodes = [evpn, ...more, vxlan, member].filter((each) => each !== undefined);
  if (evpn === undefined || vxlan === undefined || (isBridge(instance) && vlan === undefined))
    return {
      name: vxlan ? `${instance.key} (VNI ${vxlan.value("ingress/vni") ?? "none"})` : instance.key,
      nodes,
      reason: evpn && vxlan ? "its MAC-VRF has no VLAN ID of its own" : "it is not EVPN with VXLAN",
    };
  const vpn = instance.at(VPN, evpn.key);
  const spec: EvpnSpec = {
    vni: vxlan.number("ingress/vni") ?? 0,
    evi: evpn.number("evi"),
    ...(vlan === undefined ? { vrf: instance.key } : { vlan, service: "vlan-based", ...readVpn(vpn) }),
  };
  const obstacle = obstacles(
    more.length > 0 && "it has two EVPN instances",
    !isEnabled(evpn) && "it is disabled",
    (evpn.number("routes/bridge-table/vlan-aware-bundle-eth-tag") ?? 0) > 0 && "it has an Ethernet tag",
  );
  const reason = vlan !== undefined && "the device derives it, or a policy decides";
  const found = unreadIfAbsent(checked(evpnKind, spec, vlan === undefined ? nodes : [...nodes, vpn], obstacle), {
    importTarget: reason,
    exportTarget: reason,
  });
  const object = {
    ...found,
    redundant: () => (spec.evi === defaultEvi(spec) ? ["evi"] : []),
    layout: () => ({ vxlanInterface: member?.key === usualInterface(root, spec.vni) ? undefined : member?.key }),
  };
  return vlan === undefined ? object : withNames(object, { bridge: instance.key }, { bridge: bridgeName(vlan) });
}

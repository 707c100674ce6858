import { type Capability, ownedNodesOnly } from "../../family.ts";
import { IP_VERSIONS } from "../../kinds/fields.ts";
import {
  type InterfaceSpec,
  type Switchport,
  carriedVlans,
  frameSize,
  ianaTypeOf,
  isRouted,
  splitName,
} from "../../kinds/interface.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { adminState, attach, bridgeOf, networkInstance } from "./network.ts";
import { interfaceStatus } from "./status.ts";

const TAG = "vlan/encap/single-tagged/vlan-id";

export const interfaceCapability: Capability<InterfaceSpec> = {
  ensure({ root, spec, providerConfig }) {
    const { port: name, unit } = splitName(spec.name);
    const port = root.for("name").at("srl_nokia-interfaces:interface", name).share();
    const subinterface = port.at("subinterface", unit);
    const own = unit === 0 ? port : subinterface.share();
    own.set("description", spec.description, "description");
    own.for("enabled").share("admin-state", adminState(spec.enabled));
    if (unit === 0 && name.startsWith("ethernet-"))
      port.set("ethernet/port-speed", configSchema.parse(providerConfig).portSpeed);
    setMtu(port, spec);
    if (unit > 0) joinVlan(root, port, spec);
    if (spec.switchport !== undefined) setSwitchport(root.for("switchport"), port.for("switchport"), spec.switchport);
    if (!isRouted(spec)) return;
    setAddresses(subinterface.share(), spec);
    attach(root, networkInstance(root, spec.vrf), `${name}.${String(unit)}`);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
  notes: { mtu: "ip-mtu; port mtu + 14 (trunk: 18)", switchport: "bridged subinterfaces" },
};

/** The IP MTU does not follow the port's MTU; it stays at 1500. */
function setMtu(port: ConfigNode, spec: InterfaceSpec): void {
  if (spec.mtu === undefined) return;
  const { unit } = splitName(spec.name);
  const type = ianaTypeOf(port.key);
  if (type === "softwareLoopback") {
    port.refuse("UnsupportedField", "mtu", "an SR Linux loopback has no MTU");
    return;
  }
  const hasPortMtu = unit === 0 && type !== "l3ipvlan";
  // The IP MTU can be lower than the smallest MTU of a port.
  const isIpOnly = isRouted(spec) && spec.mtu < 1500 && !port.supports("mtu", frameSize(spec));
  if (hasPortMtu && !isIpOnly) port.set("mtu", frameSize(spec), "mtu");
  if (!hasPortMtu || isRouted(spec)) port.at("subinterface", unit).set("ip-mtu", spec.mtu, "mtu");
}

function joinVlan(root: ConfigNode, port: ConfigNode, spec: InterfaceSpec): void {
  const { unit } = splitName(spec.name);
  const type = ianaTypeOf(port.key);
  const subinterface = port.at("subinterface", unit).for("vlan");
  if (type === "l3ipvlan") joinBridge(root.for("vlan"), spec.vlan ?? unit, spec.name);
  else if (type !== "softwareLoopback") {
    port.share("vlan-tagging", true);
    subinterface.share(TAG, spec.vlan ?? subinterface.value(TAG) ?? unit);
  }
}

function joinBridge(root: ConfigNode, id: number, subinterface: string): void {
  const bridge = bridgeOf(root, id).require(`VLAN ${String(id)}`, "type");
  if (bridge.exists()) attach(root, bridge, subinterface);
}

function setAddresses(subinterface: ConfigNode, spec: InterfaceSpec): void {
  for (const version of IP_VERSIONS.filter((each) => spec[each].length > 0)) {
    const ip = subinterface.for(version).at(version);
    if (ip.supports("admin-state")) ip.share("admin-state", "enable");
    for (const [index, prefix] of spec[version].entries()) {
      const address = ip.at("address", prefix).create();
      if (version === "ipv4" && index === 0 && spec.ipv4.length > 1) address.set("primary", true);
      if (prefix.startsWith("fe80:")) address.set("type", "link-local-unicast");
    }
  }
}

function setSwitchport(root: ConfigNode, port: ConfigNode, switchport: Switchport): void {
  port.share("vlan-tagging", switchport.mode === "trunk");
  for (const id of carriedVlans(switchport)) {
    const subinterface = port
      .at("subinterface", switchport.mode === "trunk" ? id : 0)
      .share()
      .share("type", "bridged");
    joinBridge(root, id, `${port.key}.${subinterface.key}`);
    if (switchport.mode === "access") continue;
    if (id === switchport.nativeVlan) subinterface.share("vlan/encap/untagged");
    else subinterface.share(TAG, id);
  }
}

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
import { requireVlans, routingInstance } from "./network.ts";
import { interfaceStatus } from "./status.ts";

export const INET = { ipv4: "inet", ipv6: "inet6" } as const;

export const interfaceCapability: Capability<InterfaceSpec> = {
  ensure({ root, spec }) {
    const { port: name, unit: number } = splitName(spec.name);
    const port = root.at("configuration/interfaces").for("name").at("interface", name);
    const unit = port.at("unit", number);
    const own = number === 0 ? port : unit.share();
    own.set("description", spec.description, "description");
    own.toggle("disable", !spec.enabled, "enabled");
    if (number === 0) port.set("mtu", frameSize(spec), "mtu");
    else setUnit(root, port, spec);
    if (spec.switchport !== undefined) setSwitchport(root.for("switchport"), port.for("switchport"), spec.switchport);
    if (!isRouted(spec)) return;
    // Switches ship with this family on every port, and it excludes all others.
    if (number === 0) unit.toggle("family/ethernet-switching", false, "name");
    setAddresses(unit.share(), spec);
    if (spec.vrf !== undefined)
      routingInstance(root, spec.vrf)
        .at("interface", `${name}.${String(number)}`)
        .share();
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
  notes: { mtu: "port mtu + 14 (trunk: 18)", switchport: "ELS syntax" },
};

function setUnit(root: ConfigNode, port: ConfigNode, spec: InterfaceSpec): void {
  const number = splitName(spec.name).unit;
  const unit = port.at("unit", number);
  unit.set("family/inet/mtu", spec.mtu, "mtu");
  if (spec.ipv6.length > 0) unit.set("family/inet6/mtu", spec.mtu, "mtu");
  if (ianaTypeOf(port.key) === "l3ipvlan") {
    for (const vlan of requireVlans(root.for("vlan"), [spec.vlan ?? number])) vlan.share("l3-interface", spec.name);
  } else if (spec.vlan !== undefined || /^(?:[fgx]e-|et-|mge-|ae|reth)/u.test(port.key)) {
    if (!port.exists("flexible-vlan-tagging")) port.share("vlan-tagging", true);
    unit.for("vlan").share("vlan-id", spec.vlan ?? unit.value("vlan-id") ?? number);
  }
}

function setAddresses(unit: ConfigNode, spec: InterfaceSpec): void {
  for (const version of IP_VERSIONS) {
    for (const [index, prefix] of spec[version].entries()) {
      const address = unit.for(version).at(`family/${INET[version]}/address`, prefix).create();
      if (version === "ipv4" && index === 0 && spec.ipv4.length > 1) address.set("primary", true);
    }
  }
}

function setSwitchport(root: ConfigNode, port: ConfigNode, switchport: Switchport): void {
  const family = port.at("unit", 0).at("family");
  for (const version of IP_VERSIONS) family.toggle(INET[version], false, "switchport");
  const switching = family.at("ethernet-switching");
  switching.set("interface-mode", switchport.mode);
  const names = requireVlans(root, carriedVlans(switchport)).map(({ key }) => key);
  for (const name of names) switching.set("vlan/members", name);
  if (switchport.mode === "trunk") port.set("native-vlan-id", switchport.nativeVlan);
  // An access port has exactly one member.
  else
    for (const member of switching.entries("vlan/members"))
      if (!names.includes(member.key)) member.toggle("", false, "switchport");
}

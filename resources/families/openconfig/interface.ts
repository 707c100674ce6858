import { type Capability, ownedNodesOnly } from "../../family.ts";
import { IP_VERSIONS, splitPrefix } from "../../kinds/fields.ts";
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
import { ownedEntry, sharedEntry } from "./entries.ts";
import { requireVrf } from "./network.ts";
import { interfaceStatus } from "./status.ts";

export const interfaceCapability: Capability<InterfaceSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const { port: name, unit } = splitName(spec.name);
    const port = sharedEntry(root.at("openconfig-interfaces:interfaces").for("name"), "interface", { name });
    const type = port.value("config/type") ?? ianaTypeOf(name);
    port.share("config/type", type);
    const own = unit === 0 ? port : taggedSubinterface(port, unit, spec);
    own.set("config/description", spec.description, "description");
    own.for("enabled").share("config/enabled", spec.enabled);
    if (unit === 0)
      port.set(
        "config/mtu",
        configSchema.parse(request.providerConfig).mtuIncludesHeader ? frameSize(spec) : spec.mtu,
        "mtu",
      );
    if (spec.switchport !== undefined)
      setSwitchport(
        port.for("switchport").at(type.endsWith("ieee8023adLag") ? "aggregation" : "ethernet"),
        spec.switchport,
      );
    const isSvi = unit === 0 && type.endsWith("l3ipvlan");
    if (isSvi)
      port.share("routed-vlan/config/vlan", port.value("routed-vlan/config/vlan") ?? /\d+$/u.exec(name)?.[0] ?? name);
    if (isRouted(spec)) setAddresses(isSvi ? port.at("routed-vlan") : subinterface(port, unit), spec);
    if (spec.vrf === undefined) return;
    const binding = ownedEntry(requireVrf(root, spec.vrf), "interfaces/interface", { id: spec.name });
    binding.set("config/interface", name);
    if (!isSvi) binding.set("config/subinterface", unit);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
};

function subinterface(port: ConfigNode, index: number): ConfigNode {
  return sharedEntry(port, "subinterfaces/subinterface", { index });
}

function taggedSubinterface(port: ConfigNode, unit: number, spec: InterfaceSpec): ConfigNode {
  const entry = subinterface(port, unit);
  const tag = entry.for("vlan").firstOf("vlan/match/single-tagged/config/vlan-id", "vlan/config/vlan-id");
  tag.share("", spec.vlan ?? tag.value("") ?? unit);
  entry.set("ipv4/config/mtu", spec.mtu, "mtu");
  if (spec.ipv6.length > 0) entry.set("ipv6/config/mtu", spec.mtu, "mtu");
  return entry;
}

function setAddresses(parent: ConfigNode, spec: InterfaceSpec): void {
  for (const version of IP_VERSIONS.filter((each) => spec[each].length > 0)) {
    // EOS deviates the default to false, and a port stays a switchport without it.
    const ip = parent.for(version).at(version).share("config/enabled", true);
    for (const [index, { address, length }] of spec[version].map(splitPrefix).entries()) {
      const entry = ownedEntry(ip, "addresses/address", { ip: address });
      entry.set("config/prefix-length", length);
      if (version === "ipv4" && index > 0 && entry.supports("config/type|addr-type"))
        entry.set("config/type|addr-type", "SECONDARY");
    }
  }
}

function setSwitchport(parent: ConfigNode, switchport: Switchport): void {
  const config = parent.at("switched-vlan/config");
  config.set("interface-mode", switchport.mode.toUpperCase());
  if (switchport.mode === "access") config.set("access-vlan", switchport.vlan);
  else {
    config.set("native-vlan", switchport.nativeVlan);
    for (const id of carriedVlans(switchport)) config.set("trunk-vlans", id);
  }
}

import { type Capability, ownedNodesOnly } from "../../family.ts";
import { IP_VERSIONS, ipVersionOf, splitPrefix } from "../../kinds/fields.ts";
import { type InterfaceSpec, ianaTypeOf } from "../../kinds/interface.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { interfaceStatus } from "./status.ts";

const INTERFACES = "ietf-interfaces:interfaces";
const INSTANCE = "ietf-network-instance:network-instances/network-instance";
const NO_VLANS = "the IETF modules have no VLANs";

export const interfaceCapability: Capability<InterfaceSpec> = {
  ensure({ root, spec, providerConfig }) {
    const port = root.at(INTERFACES).for("name").at("interface", spec.name).share();
    port.share("type", configSchema.parse(providerConfig).interfaceType ?? port.value("type") ?? ianaTypeOf(spec.name));
    port.set("description", spec.description, "description");
    port.for("enabled").share("enabled", spec.enabled);
    const versions = IP_VERSIONS.filter((version) => spec[version].length > 0);
    for (const version of versions.length > 0 ? versions : (["ipv4"] as const)) {
      port.set(`${version}/mtu`, spec.mtu, "mtu");
      for (const { address, length } of spec[version].map(splitPrefix))
        port.for(version).at(`${version}/address`, address).create().set("prefix-length", length);
    }
    port.set("bind-ni-name", spec.vrf, "vrf");
    if (spec.vrf !== undefined) root.for("vrf").at(INSTANCE, spec.vrf).require(`VRF ${spec.vrf}`);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
  notes: { vrf: "an existing network instance" },
  unsupported: { vlan: NO_VLANS, switchport: NO_VLANS },
};

/** The name of the interface that has this address. */
export function sourceInterface(root: ConfigNode, address: string | undefined): string | undefined {
  if (address === undefined) return undefined;
  const interfaces = root.for("sourceAddress").at(INTERFACES);
  const port = interfaces
    .entries("interface")
    .find((each) => each.at(`${ipVersionOf(address)}/address`, address).exists());
  if (port === undefined) interfaces.waitFor(`an interface with address ${address}`);
  port?.dependOn("type");
  return port?.key;
}

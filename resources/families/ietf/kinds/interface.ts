import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion, splitPrefix } from "../../../kinds/fields.ts";
import { type InterfaceSpec, ianaTypeOf, interfaceKind } from "../../../kinds/interface.ts";
import { maskLength, netmask } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { configSchema } from "../config.ts";
import { interfaceStatus } from "../status.ts";
import { INTERFACES } from "../interface.ts";
import { MIXED_MTUS } from "../../../mapping/interface-addresses.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const INSTANCE = "ietf-network-instance:network-instances/network-instance";
const NO_VLANS = "the IETF modules have no VLANs";

export const interfaceCapability: Capability<InterfaceSpec> = {
  read: ({ root }) =>
    root.entries(`${INTERFACES}/interface`).map((port) => {
      const addresses = { ipv4: prefixesOf(port, "ipv4"), ipv6: prefixesOf(port, "ipv6") };
      const mtus = new Set(mtuVersions(port, addresses).map((version) => port.number(`${version}/mtu`)));
      const description = port.value("description");
      const spec = {
        name: port.key,
        description: description === "" ? undefined : description,
        enabled: port.effective("enabled") !== "false",
        mtu: mtus.size === 1 ? [...mtus][0] : undefined,
        ...addresses,
        vrf: port.value("bind-ni-name"),
      };
      return unreadIfAbsent(checked(interfaceKind, spec, [port]), {
        mtu: mtus.size > 1 && MIXED_MTUS,
        vrf: IP_VERSIONS.some((version) => port.exists(`${version}/bind-ni-name`)) && "it is bound by IP version",
      });
    }),
  ports: "/interfaces/interface",
  ensure({ root, spec, providerConfig }) {
    const port = root.at(INTERFACES).for("name").at("interface", spec.name).share();
    port.share("type", configSchema.parse(providerConfig).interfaceType ?? port.value("type") ?? ianaTypeOf(spec.name));
    port.set("description", spec.description, "description");
    if (spec.enabled !== undefined) port.for("enabled").share("enabled", spec.enabled);
    for (const version of mtuVersions(port, spec)) port.set(`${version}/mtu`, spec.mtu, "mtu");
    for (const version of IP_VERSIONS)
      for (const { address, length } of spec[version].map(splitPrefix)) {
        const entry = port.for(version).at(`${version}/address`, address).create().item();
        if (entry.exists("netmask")) entry.set("netmask", netmask(length));
        else entry.set("prefix-length", length);
      }
    port.set("bind-ni-name", spec.vrf, "vrf");
    if (spec.vrf !== undefined) root.for("vrf").at(INSTANCE, spec.vrf).require(`VRF ${spec.vrf}`);
  },
  exclusive({ root, spec }, version) {
    root
      .at(INTERFACES)
      .at("interface", spec.name)
      .exclusive([`${version}/address`]);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
  notes: { vrf: "an existing network instance" },
  unsupported: { anycastGateway: "EVPN is not mapped for this family", vlan: NO_VLANS, switchport: NO_VLANS },
};

function prefixesOf(port: ConfigNode, version: IpVersion): string[] {
  return port
    .entries(`${version}/address`)
    .map((each) => `${each.key}/${String(each.number("prefix-length") ?? maskLength(each.value("netmask")))}`);
}

/** The IP versions that the interface has or gets. */
function mtuVersions(port: ConfigNode, addresses: Pick<InterfaceSpec, IpVersion>): IpVersion[] {
  const versions = IP_VERSIONS.filter(
    (version) =>
      addresses[version].length > 0 || port.exists(`${version}/mtu`) || port.entries(`${version}/address`).length > 0,
  );
  return versions.length > 0 ? versions : ["ipv4"];
}

/** The anycast gateway of an IRB subinterface. */
import type { ConfigNode } from "../../mapping/config-node.ts";
import { type InterfaceSpec, anycastAddresses } from "../../kinds/interface.ts";
import type { ResourceRequest } from "../../family.ts";
import { ipVersionOf } from "../../kinds/fields.ts";

const MAC = "anycast-gw/anycast-gw-mac";

function addressOf(subinterface: ConfigNode, prefix: string): ConfigNode {
  return subinterface.at(`${ipVersionOf(prefix)}/address`, prefix);
}

/** The default is the VRRP address of its virtual router. */
function macOf(subinterface: ConfigNode): string {
  return (
    subinterface.value(MAC)?.toLowerCase() ??
    `00:00:5e:00:01:${(subinterface.number("anycast-gw/virtual-router-id") ?? 1).toString(16).padStart(2, "0")}`
  );
}

export function readAnycast(subinterface: ConfigNode, { ipv4, ipv6 }: InterfaceSpec): InterfaceSpec["anycastGateway"] {
  if (!subinterface.exists("anycast-gw")) return undefined;
  const addresses = [...ipv4, ...ipv6].filter(
    (prefix) => addressOf(subinterface, prefix).value("anycast-gw") === "true",
  );
  return addresses.length === 0 ? undefined : { mac: macOf(subinterface), addresses };
}

export function setAnycast(subinterface: ConfigNode, { spec, existing }: ResourceRequest<InterfaceSpec>): void {
  if (spec.anycastGateway === undefined) return;
  const [{ mac }, addresses] = [spec.anycastGateway, anycastAddresses(spec)];
  subinterface.at("anycast-gw").create().item();
  if (subinterface.exists(MAC) || macOf(subinterface) !== mac)
    subinterface.set(
      MAC,
      subinterface.spelled(MAC, mac.toUpperCase(), (text) => text.toLowerCase()),
    );
  for (const prefix of [...spec.ipv4, ...spec.ipv6]) {
    const address = addressOf(subinterface, prefix);
    if (addresses.includes(prefix)) address.set("anycast-gw", true);
    else if (address.value("anycast-gw") === "true") address.remove("anycast-gw");
  }
  // A host answers the nearest gateway, so the others learn of it only through EVPN.
  for (const version of new Set(addresses.map(ipVersionOf))) {
    const neighbors = subinterface.at(version === "ipv4" ? "ipv4/arp" : "ipv6/neighbor-discovery");
    const advertised = neighbors.at("evpn/advertise", "dynamic");
    if (existing?.spec?.anycastGateway !== undefined && (!advertised.exists() || advertised.isUnowned)) continue;
    advertised.share();
    neighbors
      .share("learn-unsolicited", version === "ipv4" ? true : "both")
      .at("host-route/populate", "dynamic")
      .share();
  }
}

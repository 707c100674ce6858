import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { DnsSpec } from "../../../kinds/system.ts";
import { SYSTEM, notes, clientVrf, client } from "../system.ts";

export const dnsCapability: Capability<DnsSpec> = {
  read({ root }) {
    const dns = root.at(`${SYSTEM}/dns`);
    const servers = dns.entries("server-list").map(({ key }) => ({ address: key }));
    const searchDomains = dns.entries("search-list").map(({ key }) => key);
    return servers.length > 0 ? [{ spec: { servers, searchDomains, vrf: clientVrf(root, dns) }, nodes: [dns] }] : [];
  },
  ensure({ root, spec }) {
    const dns = client({ root, spec }, "dns");
    for (const { address } of spec.servers) dns.for("servers").item("server-list", address).set("server-list", address);
    for (const domain of spec.searchDomains)
      dns.for("searchDomains").item("search-list", domain).set("search-list", domain);
  },
  exclusive({ root }, field) {
    root.at(`${SYSTEM}/dns`).exclusive([field === "servers" ? "server-list" : "search-list"]);
  },
  delete: ownedNodesOnly,
  notes,
};

import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type DnsSpec, dnsKind } from "../../../kinds/system.ts";
import { foundAs } from "../found.ts";
import { SYSTEM, SERVER, INSTANCE, notes, serverEntry, onlyServers, byVrf, setVrf } from "../system.ts";

export const dnsCapability: Capability<DnsSpec> = {
  read(request) {
    const dns = request.root.at(`${SYSTEM}/dns`);
    return byVrf(request, dns, dns.entries(SERVER)).map(([vrf, servers]) => {
      const search = dns.entries("config/search");
      const fields = {
        servers: servers.map(({ key }) => ({ address: key })),
        searchDomains: search.map(({ key }) => key),
        vrf,
      };
      return foundAs(dnsKind, named("", vrf), fields, [...servers, ...search]);
    });
  },
  ensure({ root, spec, exclusive }) {
    const dns = root.at(`${SYSTEM}/dns`);
    const listed = spec.servers.map(({ address }) => {
      const server = serverEntry(dns, SERVER, "address", address);
      setVrf(root, server.supports(INSTANCE) ? server : dns, spec.vrf);
      return server.key;
    });
    const others = dns
      .entries(SERVER)
      .flatMap((each) => (each.supports(INSTANCE) || listed.includes(each.key) ? [] : each.key));
    if (spec.vrf !== undefined && spec.vrf !== dns.value(INSTANCE) && others.length > 0 && exclusive !== true)
      root.warn("vrf", `the device has one VRF for all DNS servers, so this also moves ${others.join(", ")}`);
    if (dns.supports(SERVER))
      for (const domain of spec.searchDomains)
        dns.for("searchDomains").item("config/search", domain).set("config/search", domain);
  },
  exclusive(request, field) {
    if (field === "servers") onlyServers(request, "dns", SERVER);
    else request.root.exclusive([`${SYSTEM}/dns/config/search`]);
  },
  delete: ownedNodesOnly,
  notes: { ...notes, searchDomains: "global, also with vrf" },
};

import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type DnsSpec, dnsKind } from "../../../kinds/system.ts";
import { inheritedFrom, keysOf } from "../reading.ts";
import { SYSTEM, inVrf, readByVrf, entryOf, createInVrf } from "../system.ts";

export const dnsCapability: Capability<DnsSpec> = {
  read({ root }) {
    const system = root.at(SYSTEM);
    const all = system.entries("name-server");
    const obstacle = inheritedFrom(root, system, ["name-server", "domain-search"]);
    return readByVrf(dnsKind, all, obstacle, (servers) => ({
      servers: servers.map(({ key }) => ({ address: key })),
      // They are global, so only one resource gets them.
      searchDomains: servers[0] === all[0] ? keysOf(system, "domain-search") : [],
    }));
  },
  ensure({ root, spec }) {
    const system = root.at(SYSTEM);
    for (const { address } of spec.servers)
      createInVrf(root, entryOf(system.for("servers"), "name-server", address), spec.vrf);
    for (const domain of spec.searchDomains) system.set("domain-search", domain, "searchDomains");
  },
  exclusive({ root, spec }, field) {
    if (field === "servers") root.at(SYSTEM).exclusive(["name-server"], inVrf(spec.vrf));
    else root.at(SYSTEM).exclusive(["domain-search"]);
  },
  delete: ownedNodesOnly,
};

import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type DnsSpec, dnsKind } from "../../../kinds/system.ts";
import { inheritedFrom, keysOf } from "../reading.ts";
import { SYSTEM, inVrf, readByVrf, entryOf, createInVrf, onlyInGroups } from "../system.ts";

export const dnsCapability: Capability<DnsSpec> = {
  read({ root }) {
    const system = root.at(SYSTEM);
    const all = system.entries("name-server");
    const obstacle = inheritedFrom(root, system, ["name-server", "domain-search"]);
    const found = readByVrf(dnsKind, all, obstacle, (servers) => ({
      servers: servers.map(({ key }) => ({ address: key })),
      searchDomains: keysOf(system, "domain-search"),
    }));
    return [...found, ...onlyInGroups(root, [system, "name-server"])];
  },
  ensure({ root, spec }) {
    const system = root.at(SYSTEM);
    for (const { address } of spec.servers)
      createInVrf(root, entryOf(system.for("servers"), "name-server", address), spec.vrf).item();
    for (const domain of spec.searchDomains)
      system.for("searchDomains").item("domain-search", domain).set("domain-search", domain);
  },
  exclusive({ root, spec }, field) {
    if (field === "servers") root.at(SYSTEM).exclusive(["name-server"], inVrf(spec.vrf));
    else root.at(SYSTEM).exclusive(["domain-search"]);
  },
  delete: ownedNodesOnly,
  notes: { searchDomains: "global, also with vrf" },
};

import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type DnsSpec, dnsKind } from "../../../kinds/system.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { unsupported, serverEntry } from "../system.ts";

const RESOLVER = "ietf-system:system/dns-resolver";

export const dnsCapability: Capability<DnsSpec> = {
  read({ root }) {
    const resolver = root.at(RESOLVER);
    const servers = resolver.entries("server").map((each) => ({ address: each.value("udp-and-tcp/address") ?? "" }));
    const searchDomains = resolver.entries("search").map(({ key }) => key);
    return servers.length === 0 ? [] : [checked(dnsKind, { servers, searchDomains }, [resolver])];
  },
  ensure({ root, spec }) {
    const resolver = root.at(RESOLVER);
    for (const { address } of spec.servers) serverEntry(resolver, "udp-and-tcp/address", address);
    for (const domain of spec.searchDomains) resolver.for("searchDomains").item("search", domain).set("search", domain);
  },
  exclusive({ root }, field) {
    root.at(RESOLVER).exclusive([field === "servers" ? "server" : "search"]);
  },
  delete: ownedNodesOnly,
  unsupported,
};

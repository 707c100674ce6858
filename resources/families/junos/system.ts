import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { DnsSpec, NtpSpec, SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { routingInstance } from "./network.ts";

export const ntpCapability: Capability<NtpSpec> = {
  ensure({ root, spec }) {
    const ntp = root.at("configuration/system/ntp");
    for (const { address, prefer } of spec.servers) {
      const server = createInVrf(root, ntp.for("servers").at("server", address), spec.vrf);
      if (prefer) server.set("prefer", true);
    }
    if (spec.sourceAddress !== undefined)
      createInVrf(root, ntp.for("sourceAddress").at("source-address", spec.sourceAddress), spec.vrf);
  },
  delete: ownedNodesOnly,
};

export const dnsCapability: Capability<DnsSpec> = {
  ensure({ root, spec }) {
    const system = root.at("configuration/system");
    for (const { address } of spec.servers)
      createInVrf(root, system.for("servers").at("name-server", address), spec.vrf);
    for (const domain of spec.searchDomains) system.set("domain-search", domain, "searchDomains");
  },
  delete: ownedNodesOnly,
};

const SEVERITIES: Partial<Record<SyslogSpec["severity"], string>> = { informational: "info", debug: "any" };

export const syslogCapability: Capability<SyslogSpec> = {
  ensure({ root, spec }) {
    const syslog = root.at("configuration/system/syslog").for("servers");
    for (const { address, port } of spec.servers) {
      const server = createInVrf(root, syslog.at("host", address), spec.vrf);
      server
        .at("contents", "any")
        .create()
        .set(SEVERITIES[spec.severity] ?? spec.severity, true, "severity");
      server.set("port", port);
      server.set("source-address", spec.sourceAddress, "sourceAddress");
    }
  },
  delete: ownedNodesOnly,
};

function createInVrf(root: ConfigNode, entry: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf !== undefined) entry.set("routing-instance", routingInstance(root, vrf).key, "vrf");
  return entry.create();
}

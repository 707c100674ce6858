import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { DnsSpec, NtpSpec, SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { ownedEntry } from "./entries.ts";
import { requireVrf } from "./network.ts";

const SYSTEM = "openconfig-system:system";
const notes = { vrf: "needs a network-instance leaf" };

export const ntpCapability: Capability<NtpSpec> = {
  ensure({ root, spec }) {
    const ntp = root.at(`${SYSTEM}/ntp`).share("config/enabled", true);
    for (const { address, prefer } of spec.servers) {
      const server = ownedEntry(ntp.for("servers"), "servers/server", { address });
      if (prefer) server.set("config/prefer", true);
      setVrf(root, server, spec.vrf);
      if (ntp.supports("config/ntp-source-address"))
        ntp.set("config/ntp-source-address", spec.sourceAddress, "sourceAddress");
      else server.set("config/source-address", spec.sourceAddress, "sourceAddress");
    }
  },
  delete: ownedNodesOnly,
  notes,
};

export const dnsCapability: Capability<DnsSpec> = {
  ensure({ root, spec }) {
    const dns = root.at(`${SYSTEM}/dns`);
    for (const { address } of spec.servers) {
      const server = ownedEntry(dns.for("servers"), "servers/server", { address });
      setVrf(root, server.supports("config/network-instance") ? server : dns, spec.vrf);
    }
    for (const domain of spec.searchDomains) dns.set("config/search", domain, "searchDomains");
  },
  delete: ownedNodesOnly,
  notes,
};

export const syslogCapability: Capability<SyslogSpec> = {
  ensure({ root, spec }) {
    const servers = root.at(`${SYSTEM}/logging/remote-servers`).for("servers");
    for (const { address, port } of spec.servers) {
      const server = ownedEntry(servers, "remote-server", { host: address });
      server.set("config/remote-port|arista-ports", port);
      server.set("config/source-address", spec.sourceAddress, "sourceAddress");
      setVrf(root, server, spec.vrf);
      if (server.supports("selectors") || spec.severity !== "informational")
        ownedEntry(server.for("severity"), "selectors/selector", {
          facility: "ALL",
          severity: spec.severity.toUpperCase(),
        });
    }
  },
  delete: ownedNodesOnly,
  notes,
};

function setVrf(root: ConfigNode, parent: ConfigNode, vrf: string | undefined): void {
  parent.set("config/network-instance", vrf, "vrf");
  if (vrf !== undefined) requireVrf(root, vrf);
}

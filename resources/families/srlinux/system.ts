import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { DnsSpec, NtpSpec, SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { networkInstance } from "./network.ts";

const notes = { vrf: "one for all servers" };

export const ntpCapability: Capability<NtpSpec> = {
  ensure({ root, spec }) {
    const ntp = client(root, "ntp", spec.vrf).share("admin-state", "enable");
    ntp.set("source-address", spec.sourceAddress, "sourceAddress");
    for (const { address, prefer } of spec.servers) {
      const server = ntp.for("servers").at("server", address).create();
      if (prefer) server.set("prefer", true);
    }
  },
  delete: ownedNodesOnly,
  notes,
};

export const dnsCapability: Capability<DnsSpec> = {
  ensure({ root, spec }) {
    const dns = client(root, "dns", spec.vrf);
    for (const { address } of spec.servers) dns.set("server-list", address, "servers");
    for (const domain of spec.searchDomains) dns.set("search-list", domain, "searchDomains");
  },
  delete: ownedNodesOnly,
  notes,
};

export const syslogCapability: Capability<SyslogSpec> = {
  ensure({ root, spec }) {
    const logging = client(root, "logging", spec.vrf);
    for (const { address, port } of spec.servers) {
      const server = logging.for("servers").at("remote-server", address).create();
      server.set("remote-port", port);
      server.set("source-address", spec.sourceAddress, "sourceAddress");
      server
        .at("facility", logging.value("subsystem-facility") ?? "local6")
        .set("priority/match-above", spec.severity, "severity");
    }
  },
  delete: ownedNodesOnly,
  notes: { ...notes, severity: "for the subsystem facility" },
};

/** Each client runs in one network instance. Moving it would cut off the servers that it already has. */
function client(root: ConfigNode, name: string, vrf: string | undefined): ConfigNode {
  const config = root.at(`srl_nokia-system:system/${name}`);
  const instance = networkInstance(root, vrf).key;
  const present = config.value("network-instance") ?? instance;
  if (present !== instance)
    root.refuse(
      "InvalidArgument",
      "vrf",
      `${name} runs in network instance ${present}; set vrf: ${present}, or move it first`,
    );
  return config.share("network-instance", instance);
}

/** NTP, DNS and Syslog. */
import { type Capability, ownedNodesOnly } from "../../family.ts";
import { named } from "../../kinds/kind.ts";
import type { DnsSpec, NtpSpec, SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, networkInstance, vrfOf } from "./network.ts";
import { common } from "../../mapping/common-value.ts";

const SYSTEM = "srl_nokia-system:system";
const notes = { vrf: "one for all servers" };

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const ntp = root.at(`${SYSTEM}/ntp`);
    const servers = ntp
      .entries("server")
      .map((each) => ({ address: each.key, prefer: each.value("prefer") === "true" }));
    const [vrf, nodes] = [clientVrf(root, ntp), [ntp]];
    if (servers.length === 0) return [];
    if (ntp.value("admin-state") !== "enable") return [{ ...named("", vrf), nodes, reason: "NTP is not enabled" }];
    return [{ spec: { servers, vrf, sourceAddress: ntp.value("source-address") }, nodes }];
  },
  ensure({ root, spec }) {
    const ntp = client(root, "ntp", spec.vrf).share("admin-state", "enable");
    ntp.set("source-address", spec.sourceAddress, "sourceAddress");
    for (const { address, prefer } of spec.servers) {
      const server = ntp.for("servers").at("server", address).create();
      if (prefer === true || server.exists("prefer")) server.set("prefer", prefer);
    }
  },
  exclusive({ root }) {
    root.exclusive([`${SYSTEM}/ntp/server`]);
  },
  delete: ownedNodesOnly,
  notes,
};

export const dnsCapability: Capability<DnsSpec> = {
  read({ root }) {
    const dns = root.at(`${SYSTEM}/dns`);
    const servers = dns.entries("server-list").map(({ key }) => ({ address: key }));
    const searchDomains = dns.entries("search-list").map(({ key }) => key);
    return servers.length > 0 ? [{ spec: { servers, searchDomains, vrf: clientVrf(root, dns) }, nodes: [dns] }] : [];
  },
  ensure({ root, spec }) {
    const dns = client(root, "dns", spec.vrf);
    for (const { address } of spec.servers) dns.set("server-list", address, "servers");
    for (const domain of spec.searchDomains) dns.set("search-list", domain, "searchDomains");
  },
  exclusive({ root }, field) {
    root.at(`${SYSTEM}/dns`).exclusive([field === "servers" ? "server-list" : "search-list"]);
  },
  delete: ownedNodesOnly,
  notes,
};

export const syslogCapability: Capability<SyslogSpec> = {
  read({ root }) {
    const logging = root.at(`${SYSTEM}/logging`);
    const nodes = logging.entries("remote-server").filter(isUdp);
    const spec = {
      servers: nodes.map((server) => ({ address: server.key, port: server.number("remote-port") })),
      severity: common(nodes.map((server) => severityOf(logging, server).value(""))) as SyslogSpec["severity"],
      vrf: clientVrf(root, logging),
      sourceAddress: common(nodes.map((server) => server.value("source-address"))),
    };
    return nodes.length > 0 ? [{ spec, nodes }] : [];
  },
  ensure({ root, spec, existing }) {
    const logging = root.at(`${SYSTEM}/logging`);
    const hasNew = spec.servers.some(({ address }) => !logging.at("remote-server", address).exists());
    if (hasNew || spec.vrf !== undefined || logging.exists("network-instance")) client(root, "logging", spec.vrf);
    for (const { address, port } of spec.servers) {
      const server = logging.for("servers").at("remote-server", address).create();
      if (!isUdp(server))
        root.refuse("InvalidArgument", "servers", `${address} is configured for TCP; delete it first`);
      server.set("remote-port", port);
      server.set("source-address", spec.sourceAddress, "sourceAddress");
      // A server without a severity receives nothing.
      const fallback = server.exists() ? undefined : (existing?.spec?.severity ?? "informational");
      severityOf(logging, server).set("", spec.severity ?? fallback, "severity");
    }
  },
  exclusive({ root }) {
    root.exclusive([`${SYSTEM}/logging/remote-server`]);
  },
  delete: ownedNodesOnly,
  notes: { ...notes, severity: "for the subsystem facility" },
};

function isUdp(server: ConfigNode): boolean {
  return server.value("transport") !== "tcp";
}

function severityOf(logging: ConfigNode, server: ConfigNode): ConfigNode {
  return server.at("facility", logging.value("subsystem-facility") ?? "local6").at("priority/match-above");
}

function clientVrf(root: ConfigNode, config: ConfigNode): string | undefined {
  return vrfOf(root.at(INSTANCE, config.value("network-instance") ?? "default"));
}

/** Each client runs in one network instance. Moving it would cut off the servers that it already has. */
function client(root: ConfigNode, name: string, vrf: string | undefined): ConfigNode {
  const config = root.at(`${SYSTEM}/${name}`);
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

import { type Capability, ownedNodesOnly } from "../../family.ts";
import { type Kind, named } from "../../kinds/kind.ts";
import { plainAddress } from "../../kinds/notation.ts";
import {
  type DnsSpec,
  type NtpSpec,
  SYSLOG_PORT,
  type SyslogSpec,
  dnsKind,
  ntpKind,
  syslogKind,
} from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, routingInstance } from "./network.ts";
import { type Read, choose, described, inheritedFrom, keysOf } from "./reading.ts";
import { common } from "../../mapping/common-value.ts";
import type { EntryFilter } from "../../../model/exclusive-list.ts";

const SYSTEM = "configuration/system";

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const ntp = root.at(SYSTEM).at("ntp");
    const obstacle = inheritedFrom(root, ntp, ["server", "source-address"]);
    return readByVrf(ntpKind, ntp.entries("server"), obstacle, (servers, vrf) => ({
      servers: servers.map((each) => ({ address: each.key, prefer: each.exists("prefer") || undefined })),
      sourceAddress: ntp.entries("source-address").find((each) => vrfOf(each) === vrf)?.key,
    }));
  },
  ensure({ root, spec }) {
    const ntp = root.at(SYSTEM).at("ntp");
    for (const { address, prefer } of spec.servers) {
      const server = createInVrf(root, entryOf(ntp.for("servers"), "server", address), spec.vrf);
      server.toggle("prefer", prefer, "servers");
    }
    if (spec.sourceAddress !== undefined)
      createInVrf(root, entryOf(ntp.for("sourceAddress"), "source-address", spec.sourceAddress), spec.vrf);
  },
  exclusive({ root, spec }) {
    root.at(SYSTEM).exclusive(["ntp/server"], inVrf(spec.vrf));
  },
  delete: ownedNodesOnly,
};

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

const SEVERITIES = {
  emergency: "emergency",
  alert: "alert",
  critical: "critical",
  error: "error",
  warning: "warning",
  notice: "notice",
  informational: "info",
  debug: "any",
} as const;

export const syslogCapability: Capability<SyslogSpec> = {
  read({ root }) {
    const syslog = root.at(SYSTEM).at("syslog");
    const hosts = syslog.entries("host").filter((host) => (host.value("transport") ?? "udp") === "udp");
    const severityOf = (host: ConfigNode): string | undefined =>
      Object.entries(SEVERITIES).find(([, leaf]) => host.at("contents", "any").exists(leaf))?.[0];
    return readByVrf(syslogKind, hosts, inheritedFrom(root, syslog, ["host"]), (servers) => ({
      servers: servers.map((host) => ({ address: host.key, port: host.number("port") })),
      severity: common(servers.map(severityOf)),
      sourceAddress: common(servers.map((host) => host.value("source-address"))),
    }));
  },
  ensure({ root, spec, existing }) {
    const syslog = root.at(SYSTEM).at("syslog").for("servers");
    for (const { address, port } of spec.servers) {
      const server = entryOf(syslog, "host", address);
      const isNew = !server.exists();
      createInVrf(root, server, spec.vrf);
      const severity = spec.severity ?? (isNew ? (existing?.spec?.severity ?? "informational") : undefined);
      if (severity !== undefined) {
        const contents = server.at("contents", "any").create();
        choose(contents, SEVERITIES[severity], [...Object.values(SEVERITIES), "none"], "severity");
      }
      if (isNew || port !== SYSLOG_PORT || server.exists("port")) server.set("port", port);
      if (spec.sourceAddress !== undefined)
        server.set(
          "source-address",
          server.spelled("source-address", spec.sourceAddress, plainAddress),
          "sourceAddress",
        );
    }
  },
  exclusive({ root, spec }) {
    root.at(SYSTEM).exclusive(["syslog/host"], inVrf(spec.vrf));
  },
  delete: ownedNodesOnly,
};

/** Older releases have a leaf-list in some places. */
function vrfOf(entry: ConfigNode): string | undefined {
  const vrf = entry.value("routing-instance") ?? keysOf(entry, "routing-instance")[0];
  return vrf === "default" ? undefined : vrf;
}

function inVrf(vrf: string | undefined): EntryFilter {
  return { leaf: "routing-instance", values: vrf === undefined ? ["", "default"] : [vrf] };
}

function readByVrf<Spec>(
  kind: Kind<Spec>,
  servers: readonly ConfigNode[],
  obstacle: string | undefined,
  fieldsOf: (servers: readonly ConfigNode[], vrf: string | undefined) => object,
): Read<Spec>[] {
  return [...new Set(servers.map(vrfOf))].map((vrf) => {
    const nodes = servers.filter((each) => vrfOf(each) === vrf);
    return described(kind, { subject: named("", vrf), nodes, obstacle }, { ...fieldsOf(nodes, vrf), vrf });
  });
}

function entryOf(parent: ConfigNode, list: string, address: string): ConfigNode {
  return parent.at(list, parent.spelledKey(list, address, plainAddress));
}

function createInVrf(root: ConfigNode, entry: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf === undefined) return entry.create();
  // The management instance needs no entry under routing-instances.
  const isImplied = vrfOf(entry) === vrf || (vrf === "mgmt_junos" && root.at(SYSTEM).exists("management-instance"));
  if (!isImplied || root.at(INSTANCE, vrf).exists()) routingInstance(root, vrf);
  entry.set("routing-instance", vrf, "vrf");
  return entry.create();
}

import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import { SYSLOG_PORT, type SyslogSpec, syslogKind } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { choose, inheritedFrom } from "../reading.ts";
import { common } from "../../../mapping/common-value.ts";
import { SYSTEM, inVrf, readByVrf, entryOf, createInVrf } from "../system.ts";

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

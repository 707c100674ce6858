import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import { SYSLOG_PORT, type Severity, type SyslogSpec, syslogKind } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { severityToWrite } from "../../../mapping/log-severity.ts";
import {
  MIXED_SEVERITIES,
  MIXED_SOURCES,
  refuseTransport,
  unreadServer,
  warnOfOthers,
} from "../../../mapping/servers.ts";
import { choose, inheritedFrom } from "../reading.ts";
import { common } from "../../../mapping/common-value.ts";
import { SYSTEM, inVrf, readByVrf, entryOf, createInVrf, onlyInGroups, vrfOf } from "../system.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const SOURCE = "source-address";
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
    const hosts = syslog.entries("host");
    const udp = hosts.filter((host) => transportOf(host) === "udp");
    const found = readByVrf(syslogKind, udp, inheritedFrom(root, syslog, ["host"]), (servers) => ({
      servers: servers.map((host) => ({ address: host.key, port: host.number("port") })),
      severity: common(servers.map(severityOf)),
      sourceAddress: common(servers.map((host) => host.value(SOURCE) ?? syslog.value(SOURCE))),
    }));
    const instance = vrfOf(syslog);
    return [
      ...found.map((each) =>
        unreadIfAbsent(each, {
          vrf: instance && `syslog has routing-instance ${instance} for hosts without one`,
          severity: MIXED_SEVERITIES,
          sourceAddress: each.nodes.some((host) => host.exists(SOURCE))
            ? MIXED_SOURCES
            : inheritedFrom(root, syslog, [SOURCE]),
        }),
      ),
      ...hosts
        .filter((host) => !udp.includes(host))
        .map((host) => unreadServer(host, host.key, vrfOf(host), `it uses ${transportOf(host).toUpperCase()}`)),
      ...onlyInGroups(root, [syslog, "host"]),
    ];
  },
  ensure(request) {
    const { root, spec } = request;
    const syslog = root.at(SYSTEM).at("syslog").for("servers");
    for (const { address, port } of spec.servers) {
      const server = createInVrf(root, entryOf(syslog, "host", address), spec.vrf).item();
      if (transportOf(server) !== "udp") refuseTransport(root, address, transportOf(server));
      const isNew = !server.exists();
      const severity = severityToWrite(request, {
        isNew,
        severityBefore: (other, hosts) => severityOf(hosts.find(({ key }) => plainAddress(key) === other)),
      });
      const contents = server.at("contents", "any");
      if (severity === undefined) contents.disown();
      else choose(contents.create(), SEVERITIES[severity], [...Object.values(SEVERITIES), "none"], "severity");
      if (isNew || port !== SYSLOG_PORT || server.exists("port")) server.set("port", port);
      if (spec.sourceAddress === undefined) continue;
      if (server.exists(SOURCE) || plainAddress(syslog.value(SOURCE) ?? "") !== spec.sourceAddress)
        server.set(SOURCE, server.spelled(SOURCE, spec.sourceAddress, plainAddress), "sourceAddress");
      else syslog.dependOn(SOURCE);
    }
    warnOfOthers(request, ["severity", "sourceAddress"]);
  },
  exclusive({ root, spec }) {
    root.at(SYSTEM).exclusive(["syslog/host"], inVrf(spec.vrf));
  },
  delete: ownedNodesOnly,
};

function transportOf(host: ConfigNode): string {
  return host.value("transport") ?? "udp";
}

function severityOf(host: ConfigNode | undefined): Severity | undefined {
  return (Object.keys(SEVERITIES) as Severity[]).find((each) => host?.at("contents", "any").exists(SEVERITIES[each]));
}

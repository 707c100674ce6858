import { type Capability, ownedNodesOnly } from "../../family.ts";
import { ipVersionOf } from "../../kinds/fields.ts";
import { type DnsSpec, type NtpSpec, SYSLOG_PORT, type SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { interfaceWith, native, typeAndNumber } from "./native.ts";
import { requireVrf } from "./network.ts";

const notes = { sourceAddress: "as its interface" };

export const ntpCapability: Capability<NtpSpec> = {
  ensure({ root, spec }) {
    const all = native(root).at("ntp/server");
    const servers = spec.vrf === undefined ? all : all.at("vrf", requireVrf(root, spec.vrf).key);
    for (const { address, prefer } of spec.servers) {
      const server = servers.for("servers").at("server-list", address).create();
      if (prefer) server.set("prefer", true);
    }
    const source = interfaceWith(root, spec.sourceAddress, "sourceAddress");
    if (source !== undefined)
      native(root)
        .for("sourceAddress")
        .at("ntp/source")
        .set(...typeAndNumber(source));
  },
  delete: ownedNodesOnly,
  notes,
};

export const dnsCapability: Capability<DnsSpec> = {
  ensure({ root, spec }) {
    const ip = native(root).at("ip").for("servers");
    const vrf = spec.vrf === undefined ? undefined : ip.at("name-server/vrf", requireVrf(root, spec.vrf).key).share();
    const lists = "server-ip-list-ordered|server-ip-list";
    const servers =
      vrf?.at(spec.servers.length > 1 ? lists : `${lists}|server-ip`) ?? ip.at("name-server/no-vrf-ordered|no-vrf");
    for (const { address } of spec.servers) servers.set("", address);
    for (const domain of spec.searchDomains) ip.set("domain/list/domain-name", domain, "searchDomains");
  },
  delete: ownedNodesOnly,
  notes: { searchDomains: "global, also with vrf", vrf: "16.9: one server" },
};

const SEVERITIES = {
  emergency: "emergencies",
  alert: "alerts",
  critical: "critical",
  error: "errors",
  warning: "warnings",
  notice: "notifications",
  informational: "informational",
  debug: "debugging",
} as const;

export const syslogCapability: Capability<SyslogSpec> = {
  ensure({ root, spec }) {
    const logging = native(root).at("logging");
    if (spec.vrf !== undefined) requireVrf(root, spec.vrf);
    for (const server of spec.servers) addHost(logging.for("servers").at("host"), server, spec.vrf);
    // IOS does not show the default level in its configuration.
    if (spec.severity !== "informational" || logging.exists("trap/severity"))
      logging.for("severity").share("trap/severity", SEVERITIES[spec.severity]);
    const source = interfaceWith(root, spec.sourceAddress, "sourceAddress");
    if (source !== undefined) setSource(logging.for("sourceAddress"), source, spec.vrf);
  },
  delete: ownedNodesOnly,
  notes: { ...notes, severity: "for all servers of the device" },
};

/** There is one list for each combination of IP version, VRF and transport. */
function addHost(
  hosts: ConfigNode,
  { address, port = SYSLOG_PORT }: SyslogSpec["servers"][number],
  vrf: string | undefined,
): void {
  const version = ipVersionOf(address);
  const list = `${version}-host${vrf === undefined ? "" : "-vrf"}${port === SYSLOG_PORT ? "" : "-transport"}-list`;
  const entry = hosts
    .at(version === "ipv6" ? `ipv6/${list}` : list, ...(vrf === undefined ? [address] : [address, vrf]))
    .create();
  if (port === SYSLOG_PORT) return;
  if (entry.supports("transport/udp/port-config")) entry.at("transport/udp/port-config", port).create();
  else entry.set("transport/udp/port", port);
}

function setSource(logging: ConfigNode, source: string, vrf: string | undefined): void {
  if (!logging.supports("source-interface-conf")) logging.at("source-interface", source).create().set("vrf", vrf);
  else if (vrf === undefined) logging.set("source-interface-conf/interface-name-non-vrf", source);
  else logging.at("source-interface-conf/source-interface-vrf", vrf).create().set("interface-name", source);
}

/** NTP, DNS and Syslog. The servers of one VRF form one resource. */
import { type Capability, type ReadRequest, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { named } from "../../kinds/kind.ts";
import { plainAddress } from "../../kinds/notation.ts";
import { type DnsSpec, type NtpSpec, type SyslogSpec, dnsKind, ntpKind, syslogKind } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { ownedEntry } from "./entries.ts";
import { addressKey, flag, foundAs, helper, valuesAt, withoutModule } from "./found.ts";
import { common } from "../../mapping/common-value.ts";
import { defaultInstanceName, requireVrf } from "./network.ts";

const SYSTEM = "openconfig-system:system";
const SERVER = "servers/server";
const INSTANCE = "config/network-instance";
const SOURCE = "config/source-address";
const NTP_SOURCE = "config/ntp-source-address";
const PORT = "config/remote-port|arista-ports";
const notes = { vrf: "needs a network-instance leaf" };

export const ntpCapability: Capability<NtpSpec> = {
  read(request) {
    const ntp = request.root.at(`${SYSTEM}/ntp`);
    return byVrf(request, ntp, ntp.entries(SERVER)).map(([vrf, servers]) => {
      if (ntp.value("config/enabled") === "false")
        return { ...named("", vrf), nodes: servers, reason: "NTP is disabled" };
      const fields = {
        servers: servers.map((each) => ({ address: each.key, prefer: flag(each.value("config/prefer")) })),
        vrf,
        sourceAddress: ntp.value(NTP_SOURCE) ?? common(servers.map((each) => each.value(SOURCE))),
      };
      return foundAs(ntpKind, named("", vrf), fields, servers);
    });
  },
  ensure({ root, spec }) {
    const ntp = root.at(`${SYSTEM}/ntp`);
    const servers = spec.servers.map(({ address, prefer }) => {
      const server = serverEntry(ntp, SERVER, "address", address);
      if (prefer === true || server.exists("config/prefer")) server.set("config/prefer", prefer);
      setVrf(root, server, spec.vrf);
      const isGlobal = ntp.supports(NTP_SOURCE) && (ntp.exists(NTP_SOURCE) || !server.exists(SOURCE));
      setSource(isGlobal ? ntp : server, isGlobal ? NTP_SOURCE : SOURCE, spec.sourceAddress);
      return server;
    });
    helper(ntp, "config/enabled", true, ntp.exists("config/enabled") || servers.some((each) => !each.exists()));
  },
  exclusive(request) {
    onlyServers(request, "ntp", SERVER);
  },
  delete: ownedNodesOnly,
  notes,
};

export const dnsCapability: Capability<DnsSpec> = {
  read(request) {
    const dns = request.root.at(`${SYSTEM}/dns`);
    return byVrf(request, dns, dns.entries(SERVER)).map(([vrf, servers], index) => {
      const search = index === 0 ? dns.entries("config/search") : [];
      const fields = {
        servers: servers.map(({ key }) => ({ address: key })),
        searchDomains: search.map(({ key }) => key),
        vrf,
      };
      return foundAs(dnsKind, named("", vrf), fields, [...servers, ...search]);
    });
  },
  ensure({ root, spec }) {
    const dns = root.at(`${SYSTEM}/dns`);
    for (const { address } of spec.servers) {
      const server = serverEntry(dns, SERVER, "address", address);
      setVrf(root, server.supports(INSTANCE) ? server : dns, spec.vrf);
    }
    if (dns.supports(SERVER))
      for (const domain of spec.searchDomains) dns.set("config/search", domain, "searchDomains");
  },
  exclusive(request, field) {
    if (field === "servers") onlyServers(request, "dns", SERVER);
    else request.root.exclusive([`${SYSTEM}/dns/config/search`]);
  },
  delete: ownedNodesOnly,
  notes,
};

export const syslogCapability: Capability<SyslogSpec> = {
  read(request) {
    const remote = request.root.at(`${SYSTEM}/logging/remote-servers`);
    return byVrf(request, remote, remote.entries("remote-server")).map(([vrf, servers]) => {
      const fields = {
        servers: servers.map((each) => ({ address: each.key, port: common(valuesAt(each, PORT).map(Number)) })),
        severity: common(servers.map((each) => common(selectorsOf(each).map(severityOf)))),
        vrf,
        sourceAddress: common(servers.map((each) => each.value(SOURCE))),
      };
      return foundAs(syslogKind, named("", vrf), fields, servers);
    });
  },
  ensure({ root, spec, existing }) {
    const remote = root.at(`${SYSTEM}/logging/remote-servers`);
    for (const { address, port } of spec.servers) {
      const server = serverEntry(remote, "remote-server", "host", address);
      server.set(PORT, port);
      setSource(server, SOURCE, spec.sourceAddress);
      setVrf(root, server, spec.vrf);
      // A server that is added gets the severity of the others.
      const isKept = server.exists() && !server.isOwn;
      const severity = spec.severity ?? (isKept ? undefined : (existing?.spec?.severity ?? "informational"));
      if (severity === undefined || (severity === "informational" && !server.supports("selectors"))) continue;
      ownedEntry(server.for("severity"), "selectors/selector", { facility: "ALL", severity: severity.toUpperCase() });
      for (const other of selectorsOf(server)) if (severityOf(other) !== severity) other.for("severity").remove();
    }
  },
  exclusive(request) {
    onlyServers(request, "logging/remote-servers", "remote-server");
  },
  delete: ownedNodesOnly,
  notes,
};

/** Modules without the list lack the kind, not the field. */
function serverEntry(parent: ConfigNode, list: string, key: string, address: string): ConfigNode {
  return ownedEntry(parent.for(parent.supports(list) ? "servers" : ""), list, {
    [key]: addressKey(parent, list, address),
  });
}

/** In the resource's VRF. A server without a network instance is in that of its parent. */
function onlyServers(
  request: ResourceRequest<{ readonly vrf?: string | undefined }>,
  path: string,
  list: string,
): void {
  const { root, spec } = request;
  const parent = root.at(`${SYSTEM}/${path}`);
  const names = spec.vrf === undefined ? ["default", defaultInstanceName(request)] : [spec.vrf];
  const inherits = names.includes(parent.value(INSTANCE) ?? "default");
  parent.exclusive([list], { leaf: INSTANCE, values: inherits ? ["", ...names] : names });
}

function byVrf(
  request: ReadRequest,
  parent: ConfigNode,
  servers: readonly ConfigNode[],
): [string | undefined, ConfigNode[]][] {
  const main = defaultInstanceName(request);
  const groups = new Map<string | undefined, ConfigNode[]>();
  for (const server of servers) {
    const name = server.value(INSTANCE) ?? parent.value(INSTANCE);
    const vrf = name === main || name === "default" || name === "" ? undefined : name;
    groups.set(vrf, [...(groups.get(vrf) ?? []), server]);
  }
  return [...groups];
}

/** Those for all facilities. */
function selectorsOf(server: ConfigNode): ConfigNode[] {
  return server.entries("selectors/selector").filter(({ key }) => withoutModule(key) === "ALL");
}

function severityOf(selector: ConfigNode): string | undefined {
  return selector.keys[1]?.toLowerCase();
}

function setSource(parent: ConfigNode, path: string, address: string | undefined): void {
  if (address !== undefined) parent.set(path, parent.spelled(path, address, plainAddress), "sourceAddress");
}

function setVrf(root: ConfigNode, parent: ConfigNode, vrf: string | undefined): void {
  parent.set(INSTANCE, vrf, "vrf");
  if (vrf !== undefined) requireVrf(root, vrf);
}

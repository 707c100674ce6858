import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { type DnsSpec, type NtpSpec, type SyslogSpec, dnsKind, ntpKind, syslogKind } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { checked } from "../../mapping/whole-objects.ts";
import { commonSource, sourceInterface } from "./interface.ts";

const ASSOCIATIONS = "ietf-ntp:ntp/unicast-configuration";
const SYSTEM_NTP = "ietf-system:system/ntp";
const RESOLVER = "ietf-system:system/dns-resolver";
const REMOTE = "ietf-syslog:syslog/actions/remote";
const SELECTORS = "filter/facility-list";
const unsupported = { vrf: "the IETF modules do not bind this service to a VRF" };

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const isNew = usesAssociations(root);
    const entries = isNew
      ? root.entries(ASSOCIATIONS).filter(({ keys }) => keys[1]?.endsWith(":uc-server"))
      : root
          .entries(`${SYSTEM_NTP}/server`)
          .filter((each) => (each.value("association-type") ?? "server") === "server");
    if (entries.length === 0) return [];
    const servers = entries.map((each) => ({
      address: isNew ? each.key : (each.value("udp/address") ?? ""),
      prefer: each.value("prefer") === "true",
    }));
    const problem = !isNew && root.value(`${SYSTEM_NTP}/enabled`) === "false" ? "NTP is disabled" : undefined;
    const nodes = [root.at(isNew ? "ietf-ntp:ntp" : SYSTEM_NTP)];
    return [checked(ntpKind, { servers, sourceAddress: commonSource(root, entries, "source") }, nodes, problem)];
  },
  ensure(request) {
    if (usesAssociations(request.root)) setAssociations(request);
    else setSystemServers(request);
  },
  exclusive({ root }) {
    root.exclusive([ASSOCIATIONS, `${SYSTEM_NTP}/server`]);
  },
  delete: ownedNodesOnly,
  unsupported,
  notes: { sourceAddress: "needs ietf-ntp" },
};

/** ietf-ntp (RFC 9249) replaces the NTP part of ietf-system, unless only that has servers. */
function usesAssociations(root: ConfigNode): boolean {
  return (
    root.supports(ASSOCIATIONS) &&
    (root.entries(ASSOCIATIONS).length > 0 || root.entries(`${SYSTEM_NTP}/server`).length === 0)
  );
}

function setAssociations({ root, spec }: ResourceRequest<NtpSpec>): void {
  for (const { address, prefer } of spec.servers) {
    const server = root.for("servers").at(ASSOCIATIONS, address, "uc-server").create();
    if (prefer === true || server.exists("prefer")) server.set("prefer", prefer);
    server.set("source", sourceInterface(root, spec.sourceAddress), "sourceAddress");
  }
}

function setSystemServers({ root, spec }: ResourceRequest<NtpSpec>): void {
  const ntp = root.at(SYSTEM_NTP).share("enabled", true);
  if (spec.sourceAddress !== undefined)
    root.refuse("UnsupportedField", "sourceAddress", "ietf-system has no NTP source; that needs servers in ietf-ntp");
  for (const { address, prefer } of spec.servers) {
    const server = serverEntry(ntp, "udp/address", address);
    if (prefer === true || server.exists("prefer")) server.set("prefer", prefer);
  }
}

/** Servers have arbitrary names, so an existing one is found by its address. */
function serverEntry(parent: ConfigNode, leaf: string, address: string): ConfigNode {
  const name = parent.entries("server").find((each) => each.value(leaf) === address)?.key ?? address;
  const server = parent.for("servers").at("server", name).create("subtree");
  server.set(leaf, address);
  return server;
}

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
    for (const domain of spec.searchDomains) resolver.set("search", domain, "searchDomains");
  },
  exclusive({ root }, field) {
    root.at(RESOLVER).exclusive([field === "servers" ? "server" : "search"]);
  },
  delete: ownedNodesOnly,
  unsupported,
};

export const syslogCapability: Capability<SyslogSpec> = {
  read({ root }) {
    const destinations = root.entries(`${REMOTE}/destination`).filter((each) => each.entries("udp/udp").length > 0);
    if (destinations.length === 0) return [];
    const servers = destinations
      .flatMap((each) => each.entries("udp/udp"))
      .map((each) => ({ address: each.key, port: each.number("port") }));
    const severities = new Set(destinations.map(severityOf));
    const spec = {
      servers,
      severity: severities.size === 1 ? [...severities][0] : undefined,
      sourceAddress: commonSource(root, destinations, "source-interface"),
    };
    return [checked(syslogKind, spec, destinations)];
  },
  ensure({ root, spec, existing }) {
    const remote = root.at(REMOTE).for("servers");
    for (const { address, port } of spec.servers) {
      const destination = destinationOf(remote, address).create();
      const present = destination.at("udp/udp", address).exists();
      destination.at("udp/udp", address).create().set("port", port);
      const severity = spec.severity ?? (present ? undefined : (existing?.spec?.severity ?? "informational"));
      if (severity !== undefined) {
        const name = severity === "informational" ? "info" : severity;
        for (const other of destination.entries(SELECTORS))
          if (other.key === "all" && other.keys[1] !== name) other.remove();
        destination.for("severity").at(SELECTORS, "all", name).create();
      }
      destination.set("source-interface", sourceInterface(root, spec.sourceAddress), "sourceAddress");
    }
  },
  exclusive({ root, spec }) {
    const remote = root.at(REMOTE);
    remote.exclusive(["destination"]);
    for (const { address } of spec.servers) destinationOf(remote, address).exclusive(["udp/udp"]);
  },
  delete: ownedNodesOnly,
  unsupported,
};

function destinationOf(remote: ConfigNode, address: string): ConfigNode {
  const present = remote.entries("destination").find((each) => each.at("udp/udp", address).exists());
  return remote.at("destination", present?.key ?? address);
}

const SEVERITIES = ["emergency", "alert", "critical", "error", "warning", "notice", "informational", "debug"] as const;

function severityOf(destination: ConfigNode): SyslogSpec["severity"] {
  const [selector, ...others] = destination.entries(SELECTORS);
  if (selector?.key !== "all" || others.length > 0 || selector.value("advanced-compare/compare") === "equals")
    return undefined;
  return SEVERITIES.find((each) => (each === "informational" ? "info" : each) === selector.keys[1]);
}

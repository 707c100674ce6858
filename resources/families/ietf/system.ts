import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import type { DnsSpec, NtpSpec, SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { sourceInterface } from "./interface.ts";

const unsupported = { vrf: "the IETF modules do not bind this service to a VRF" };

export const ntpCapability: Capability<NtpSpec> = {
  /** ietf-ntp (RFC 9249) replaces the NTP part of ietf-system. */
  ensure(request) {
    if (request.root.supports("ietf-ntp:ntp/unicast-configuration")) setAssociations(request);
    else setSystemServers(request);
  },
  delete: ownedNodesOnly,
  unsupported,
  notes: { sourceAddress: "needs ietf-ntp" },
};

function setAssociations({ root, spec }: ResourceRequest<NtpSpec>): void {
  for (const { address, prefer } of spec.servers) {
    const server = root.for("servers").at("ietf-ntp:ntp/unicast-configuration", address, "uc-server").create();
    if (prefer) server.set("prefer", true);
    server.set("source", sourceInterface(root, spec.sourceAddress), "sourceAddress");
  }
}

function setSystemServers({ root, spec }: ResourceRequest<NtpSpec>): void {
  const ntp = root.at("ietf-system:system/ntp").share("enabled", true);
  if (spec.sourceAddress !== undefined)
    root.refuse("UnsupportedField", "sourceAddress", "ietf-system has no NTP source, and the device lacks ietf-ntp");
  for (const { address, prefer } of spec.servers) {
    const server = serverEntry(ntp, "udp/address", address);
    if (prefer) server.set("prefer", true);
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
  ensure({ root, spec }) {
    const resolver = root.at("ietf-system:system/dns-resolver");
    for (const { address } of spec.servers) serverEntry(resolver, "udp-and-tcp/address", address);
    for (const domain of spec.searchDomains) resolver.set("search", domain, "searchDomains");
  },
  delete: ownedNodesOnly,
  unsupported,
};

export const syslogCapability: Capability<SyslogSpec> = {
  ensure({ root, spec }) {
    const remote = root.at("ietf-syslog:syslog/actions/remote").for("servers");
    for (const { address, port } of spec.servers) {
      const destination = remote.at("destination", address).create();
      destination.at("udp/udp", address).create().set("port", port);
      destination
        .for("severity")
        .at("filter/facility-list", "all", spec.severity === "informational" ? "info" : spec.severity)
        .create();
      destination.set("source-interface", sourceInterface(root, spec.sourceAddress), "sourceAddress");
    }
  },
  delete: ownedNodesOnly,
  unsupported,
};

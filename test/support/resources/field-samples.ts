/** The fields and values that the other samples omit. A sample has few, so that a refused one hides no others. */
import { type FamilyName, NAMING, type Sample } from "./samples.ts";

type Spec = Sample["spec"];

function sample(kind: string, name: string, spec: Spec): Sample {
  return { kind, name, spec };
}

function named(kind: string, name: string, spec: Spec): Sample {
  return sample(kind, name, { name, ...spec });
}

function acl(name: string, entry: Spec, rest: Spec = {}): Sample {
  return named("ACL", name, { entries: [{ action: "permit", ...entry }], ...rest });
}

function policy(name: string, statement: Spec, rest: Spec = {}): Sample {
  return named("RoutingPolicy", name, { statements: [{ name: 10, action: "accept", ...statement }], ...rest });
}

export function fieldSamples(family: FamilyName): Sample[] {
  return [
    ...portSamples(family),
    ...filterSamples(family),
    ...policySamples(family),
    ...routingSamples(family),
    ...systemSamples(),
    ...overlaySamples(family),
  ];
}

function portSamples(family: FamilyName): Sample[] {
  const { port, lag, loopback } = NAMING[family];
  const lagNamed = (number: number): string => lag.replace(/1$/u, String(number));
  return [
    sample("Interface", "loopback", { name: loopback, ipv4: ["10.0.0.1/32"], ipv6: ["2001:db8:f::1/128"] }),
    sample("Interface", "uplink", { name: `${port}1`, ipv4: ["10.1.0.1/24"], ipv6: ["2001:db8:1::1/64"] }),
    sample("Interface", "all-vlans", { name: `${port}2`, switchport: { mode: "trunk" } }),
    sample("LAG", "static-lag", { name: lagNamed(2), members: [`${port}3`], lacp: "off" }),
    sample("LAG", "active-lag", { name: lagNamed(3), members: [`${port}4`], lacp: "active" }),
    sample("VLAN", "bridge", { id: 30, ...(family !== "junos" && { bridge: "lab" }) }),
    sample("Interface", "lag-mtu", { name: lagNamed(3), description: "servers", mtu: 9000 }),
    sample("Interface", "lab-port", { name: `${port}7`, mtu: 9000, switchport: { mode: "trunk", vlans: [30] } }),
    named("VRF", "red", { routeDistinguisher: "10.0.0.1:9" }),
    sample("Interface", "tenant", { name: `${port}5`, vrf: "red", ipv4: ["10.5.0.1/24"], ipv6: ["2001:db8:5::1/64"] }),
  ];
}

function filterSamples(family: FamilyName): Sample[] {
  const attach = (direction: string): Spec => ({ attach: [{ interface: `${NAMING[family].port}1`, direction }] });
  const version = "ipv6";
  return [
    named("PrefixList", "hosts", { entries: [{ prefix: "192.0.2.0/24" }], forPackets: true }),
    acl("to-listed", { destinationPrefixList: "hosts" }),
    acl("described", { protocol: "tcp", description: "web" }),
    ...(family === "junos" ? [acl("named", { protocol: "tcp", name: "web" })] : []),
    acl("icmp", { protocol: "icmp", icmpType: 3, icmpCode: 4 }),
    acl("echo", { protocol: "icmp", icmpType: 8 }),
    acl("gre", { protocol: 47 }, attach("out")),
    acl("ports", { protocol: "tcp", sourcePort: 179, destinationPort: "7200-7299" }),
    acl("logged", { protocol: "udp", log: true }),
    acl("icmp6", { protocol: "icmpv6", icmpType: 1, icmpCode: 4 }, { version }),
    acl("ssh6", { protocol: "tcp", destination: "2001:db8::/32", destinationPort: 22 }, { version, ...attach("in") }),
    acl("replies6", { protocol: "tcp", established: true }, { version, otherwise: "permit", ...attach("out") }),
  ];
}

function policySamples(family: FamilyName): Sample[] {
  const match = family === "junos" || family === "srlinux" ? "all" : "any";
  const protocols = ["connected", "bgp", "ospf", "isis", "aggregate", "evpn", "local"];
  return [
    named("PrefixList", "exact", { entries: [{ prefix: "10.8.0.0/16" }] }),
    named("PrefixList", "numbered", {
      entries: [{ ...(family === "iosxe" && { sequence: 7 }), prefix: "10.8.0.0/16", ge: 20 }],
    }),
    named("PrefixList", "denying", { entries: [{ action: "deny", prefix: "10.8.0.0/16" }] }),
    named("PrefixList", "ranges6", { entries: [{ prefix: "2001:db8::/32", le: 48 }] }),
    named("CommunityList", "one", { members: ["65001:10"] }),
    named("CommunityList", "known", { members: ["no-advertise", "no-export-subconfed"], match }),
    named("CommunityList", "other-match", { members: ["65001:1", "65001:2"], match: match === "all" ? "any" : "all" }),
    named("CommunityList", "large", { members: ["large:65001:1:2"], match }),
    named("CommunityList", "target", { members: ["target:65001:1"], match }),
    sample("ASPathList", "paths", { name: 8, patterns: ["()"] }),
    sample("ASPathList", "two-paths", { name: 9, patterns: [".* 64500", ".* 64501 .*"] }),
    policy("longer", { match: { prefixList: "exact", orLonger: true } }),
    policy("inline-range", { match: { prefixes: [{ prefix: "10.0.0.0/8", ge: 16, le: 24 }] } }),
    policy("longer-hosts", { match: { prefixList: "hosts", orLonger: true } }),
    policy("prefixes6", { match: { prefixList: "ranges6" } }, { otherwise: "accept" }),
    policy("by-path", { match: { asPathList: 8 } }),
    policy("by-family", { match: { family: "ipv4" } }),
    ...protocols.map((protocol) => policy(`from-${protocol}`, { match: { protocol } })),
    policy("set-list", { set: { communityList: "one" } }),
    policy("add-list", { set: { addCommunityList: "one" } }),
    policy("remove-list", { set: { removeCommunityList: "one" } }),
    policy("preference", { set: { localPreference: 50 }, action: "continue" }, { otherwise: "continue" }),
    policy("med", { set: { med: 50 } }),
    policy("prepend", { set: { prepend: { asn: 65001, count: 3 } } }),
    policy("next-hop", { set: { nextHopSelf: true } }),
  ];
}

function routingSamples(family: FamilyName): Sample[] {
  const uplink = `${NAMING[family].port}1`;
  const route = (name: string, prefix: string, rest: Spec): Sample => sample("StaticRoute", name, { prefix, ...rest });
  const process = family === "junos" || family === "srlinux" ? "core" : "7";
  const addressFamilies = ["ipv4", "ipv6"];
  const policies = { importPolicy: "edge", exportPolicy: "edge" };
  return [
    route("by-port", "198.18.1.0/24", { nextHops: [{ interface: uplink }] }),
    route("by-both", "198.18.2.0/24", { nextHops: [{ interface: uplink, address: "10.1.0.2" }] }),
    route("tagged", "198.18.3.0/24", { nextHops: [{ address: "10.1.0.2", tag: 7 }] }),
    route("route6", "2001:db8:a::/48", { nextHops: [{ address: "2001:db8:1::2" }], preference: 9, description: "six" }),
    route("tenant6", "::/0", { vrf: "red", nextHops: [{ address: "2001:db8:5::2" }] }),
    route("sink", "198.18.4.0/24", { vrf: "red", discard: true, preference: 250 }),
    sample("OSPF", "ospf", { process, routerId: "10.0.0.1", areas: [{ id: 1, interfaces: [{ name: uplink }] }] }),
    sample("ISIS", "isis", {
      process,
      net: "49.0001.0000.0000.0001.00",
      level: "1-2",
      ipv6: true,
      maximumPaths: 8,
      interfaces: [{ name: uplink, metric: 70_000 }],
    }),
    sample("BGP", "bgp", { asn: 65001, routerId: "10.0.0.1", addressFamilies }),
    sample("BGP", "bgp-red", {
      asn: 65001,
      routerId: "10.5.0.1",
      vrf: "red",
      addressFamilies,
      maximumPaths: 2,
      redistribute: ["static"],
    }),
    sample("BGPPeer", "peer6", { address: "2001:db8:1::2", peerAs: 64500, localAddress: "2001:db8:1::1", ...policies }),
    sample("BGPPeer", "evpn", { address: "10.0.0.2", peerAs: 65001, addressFamilies: ["evpn"] }),
    sample("BGPPeer", "exports", { address: "10.1.0.3", peerAs: 64501, exportPolicy: ["med", "edge"] }),
    sample("BGPPeer", "tenant-peer", {
      address: "10.5.0.2",
      vrf: "red",
      peerAs: 64502,
      description: "tenant",
      localAs: 65009,
      localAddress: "10.5.0.1",
      password: { secretRef: "env:KEY" },
      holdTime: 9,
      multihop: 3,
      bfd: true,
      ...policies,
    }),
    named("BGPGroup", "dual", { peerAs: 64510, addressFamilies, bfd: true, password: { secretRef: "env:KEY" } }),
    named("BGPGroup", "vpn", { peerAs: 65001, addressFamilies: ["vpnv4", "vpnv6"] }),
    sample("BGPDynamicPeer", "range6", { prefix: "2001:db8:7::/64", group: "dual" }),
    // EOS shares its groups between VRFs.
    ...(family === "openconfig" ? sharingSamples() : []),
  ];
}

function sharingSamples(): Sample[] {
  return [
    sample("BGPPeer", "tenant-member", { address: "10.5.0.3", vrf: "red", group: "dual" }),
    sample("BGPDynamicPeer", "tenant-range", { prefix: "10.5.0.128/25", vrf: "red", group: "dual" }),
  ];
}

function systemSamples(): Sample[] {
  return [
    sample("NTP", "ntp", { servers: [{ address: "ntp.example.org", prefer: true }], sourceAddress: "10.0.0.1" }),
    sample("DNS", "dns", { servers: [{ address: "2001:db8::53" }], searchDomains: ["example.org"] }),
    sample("Syslog", "syslog", {
      servers: [{ address: "log.example.org" }, { address: "192.0.2.4", port: 1514 }],
      severity: "emergency",
      sourceAddress: "10.0.0.1",
    }),
    sample("User", "reader", { name: "reader", role: "read-only" }),
    sample("User", "rsa", {
      name: "rsa",
      role: "admin",
      sshKeys: ["ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAACQDBAgMEBQYHCQ=="],
    }),
    sample("LLDP", "lldp", { enabled: false }),
  ];
}

function overlaySamples(family: FamilyName): Sample[] {
  const { port, loopback, svi } = NAMING[family];
  const targets = { importTarget: "65001:10", exportTarget: "65001:11" };
  const anycastGateway = { mac: "02:00:00:00:00:0a", addresses: ["10.4.0.254/24"] };
  const ipv4 = ["10.4.0.1/24", "10.4.0.254/24"];
  return [
    sample("VTEP", "vtep", { sourceInterface: loopback }),
    sample("EVPNInstance", "named-bridge", { vni: 10010, vlan: 10, bridge: "web", instance: "web", ...targets }),
    sample("VLAN", "in-instance", { id: 10, instance: "web" }),
    sample("Interface", "gateway", { name: svi, vrf: "red", ipv4, anycastGateway }),
    sample("Interface", "web-port", { name: `${port}6`, switchport: { mode: "trunk", vlans: [10] } }),
  ];
}

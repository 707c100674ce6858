/** Resources that together use every field of every kind. */
import { FRR_SAMPLES } from "./frr-samples.ts";

export interface Sample {
  readonly kind: string;
  readonly name: string;
  readonly spec: Readonly<Record<string, unknown>>;
}

export const NAMING = {
  openconfig: { port: "Ethernet", lag: "Port-Channel1", loopback: "Loopback0", svi: "Vlan10" },
  iosxe: { port: "GigabitEthernet", lag: "Port-channel1", loopback: "Loopback0", svi: "Vlan10" },
  srlinux: { port: "ethernet-1/", lag: "lag1", loopback: "system0", svi: "irb0.10" },
  junos: { port: "et-0/0/", lag: "ae1", loopback: "lo0", svi: "irb.10" },
  ietf: { port: "eth", lag: "bond1", loopback: "lo", svi: "vlan10" },
  "ios-cli": { port: "GigabitEthernet", lag: "Port-channel1", loopback: "Loopback0", svi: "Vlan10" },
  "eos-cli": { port: "Ethernet", lag: "Port-Channel1", loopback: "Loopback0", svi: "Vlan10" },
  frr: { port: "eth", lag: "bond1", loopback: "lo", svi: "vlan10" },
} as const;

export type CliFamilyName = "ios-cli" | "eos-cli" | "frr";
/** Of a family with YANG modules. */
export type FamilyName = Exclude<keyof typeof NAMING, CliFamilyName>;

export function isCli(family: string): family is CliFamilyName {
  return family.endsWith("-cli");
}

export const VENDOR_SETTINGS: Readonly<Record<FamilyName, object>> = {
  openconfig: { defaultInstance: "global", bgpName: "main", mtuIncludesHeader: false },
  iosxe: { platform: "switch", loadInterval: 30, bfd: true, secretType: 5 },
  srlinux: { portSpeed: "25G" },
  junos: { peerGroup: "transit", bfd: { minimumInterval: 300, multiplier: 4 } },
  ietf: { interfaceType: "other" },
};

/** A setting that no kind covers. */
export const UNCOVERED: Readonly<Record<FamilyName, Readonly<Record<string, unknown>>>> = {
  openconfig: { "/openconfig-system:system/config/hostname": "r1" },
  iosxe: { "/native/hostname": "r1" },
  srlinux: { "/srl_nokia-system:system/srl_nokia-mtu:mtu/default-port-mtu": 9300 },
  junos: { "/configuration/system/host-name": "r1" },
  ietf: { "/ietf-system:system/hostname": "r1" },
};

const POLICY_RULES = {
  openconfig: { path: "/routing-policy/policy-definitions/policy-definition[name='edge']/config/name", value: "edge" },
  iosxe: { path: "/native/route-map[name='edge']" },
  srlinux: [
    { path: "/srl_nokia-routing-policy:routing-policy/policy[name='edge']" },
    // Release 23.3 has no superusers.
    { path: "/srl_nokia-system:system/srl_nokia-aaa:aaa/authorization/role[rolename='admin']" },
  ],
  junos: { path: "/configuration/policy-options/policy-statement[name='edge']/then/accept" },
  "ios-cli": { lines: "spanning-tree mode mst\nvrf definition red\n address-family ipv4\n address-family ipv6" },
  "eos-cli": { lines: "vrf instance red" },
  frr: { lines: "route-map edge permit 10" },
};

/** A service that creates the routing policy `edge`, or on IOS and EOS the VRF `red`. */
export function policyService(family: FamilyName): object[] {
  if (family === "ietf") return [];
  return [
    { kind: "definition", name: "policy", version: "1", rules: [POLICY_RULES[family]].flat() },
    { kind: "service", name: "policy", definition: "policy", targets: ["r1"] },
  ];
}

const CLI_KINDS = ["VLAN", "Interface", "LAG", "NTP", "Syslog", "SNMP", "User"];
const SSH_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f";

export function samplesFor(family: FamilyName): Sample[] {
  if (family === "frr") return FRR_SAMPLES;
  const { port, lag, loopback, svi } = NAMING[family];
  const both = ["ipv4", "ipv6"];
  const source = { vrf: "red", sourceAddress: "10.3.0.1" };
  const samples: [kind: string, name: string, spec: Sample["spec"]][] = [
    [
      "BGP",
      "bgp",
      {
        asn: 65001,
        routerId: "10.0.0.1",
        addressFamilies: both,
        maximumPaths: 4,
        redistribute: ["connected", "static"],
      },
    ],
    [
      "VRF",
      "red",
      {
        name: "red",
        description: "tenant",
        routeDistinguisher: "65001:1",
        importTarget: "65001:2",
        exportTarget: "65001:3",
      },
    ],
    ["VLAN", "office", { id: 10, name: "office" }],
    ["VLAN", "v11", { id: 11 }],
    ["VLAN", "v12", { id: 12 }],
    ["Interface", "loopback", { name: loopback, ipv4: ["10.0.0.1/32"] }],
    [
      "Interface",
      "routed",
      {
        name: `${port}1`,
        description: "uplink",
        mtu: 9000,
        ipv4: ["10.1.0.1/31", "10.2.0.1/20"],
        ipv6: ["2001:DB8:0::1/64"],
      },
    ],
    [
      "Interface",
      "tagged",
      { name: `${port}2.7`, vlan: 70, ...(family !== "ietf" && { vrf: "red" }), mtu: 1400, ipv4: ["10.3.0.1/24"] },
    ],
    ["Interface", "access", { name: `${port}3`, enabled: false, switchport: { mode: "access", vlan: 10 } }],
    ["Interface", "trunk", { name: `${port}4`, switchport: { mode: "trunk", vlans: [12, "10-11"], nativeVlan: 11 } }],
    ["Interface", "svi", { name: svi, ipv4: ["10.4.0.1/24"] }],
    ["BGP", "bgp-red", { asn: 65001, routerId: "10.3.0.1", vrf: "red", redistribute: ["connected"] }],
    [
      "BGPPeer",
      "external",
      {
        address: "10.1.0.0",
        peerAs: 4_200_000_000,
        description: "transit",
        holdTime: 30,
        multihop: 2,
        addressFamilies: both,
        importPolicy: "edge",
        exportPolicy: "edge",
      },
    ],
    [
      "BGPPeer",
      "internal",
      {
        address: "10.0.0.2",
        peerAs: 65001,
        localAddress: "10.0.0.1",
        routeReflectorClient: true,
        password: { secretRef: "env:KEY" },
      },
    ],
    ["BGPPeer", "tenant", { address: "10.3.0.2", peerAs: 65002, vrf: "red", enabled: false }],
    ["NTP", "ntp", { servers: [{ address: "192.0.2.1", prefer: true }, { address: "2001:db8::123" }], ...source }],
    [
      "DNS",
      "dns",
      {
        servers: [{ address: "192.0.2.9" }, { address: "192.0.2.3" }],
        searchDomains: ["example.org", "example.net"],
        vrf: "red",
      },
    ],
    [
      "Syslog",
      "syslog",
      { servers: [{ address: "192.0.2.4" }, { address: "2001:db8::514", port: 1514 }], severity: "warning", ...source },
    ],
    ["LAG", "bundle", { name: lag, members: [`${port}5`, `${port}6`], lacp: "passive", minLinks: 2 }],
    ["Interface", "bundle-address", { name: lag, ipv4: ["10.5.0.1/31"] }],
    [
      "ACL",
      "inbound",
      {
        name: "inbound",
        version: "ipv4",
        entries: [
          { sequence: 10, action: "permit", protocol: "tcp", source: "192.0.2.0/24", destinationPort: 22 },
          {
            sequence: 20,
            action: "deny",
            protocol: "udp",
            sourcePort: "1000-2000",
            destination: "10.1.0.1",
            log: true,
          },
        ],
        otherwise: "permit",
        attach: [{ interface: `${port}1`, direction: "in" }],
      },
    ],
    [
      "ACL",
      "inbound6",
      {
        name: "inbound6",
        version: "ipv6",
        entries: [{ action: "permit", source: "2001:db8::/32" }],
        neighborDiscovery: true,
      },
    ],
    [
      "StaticRoute",
      "upstream",
      {
        prefix: "198.51.100.0/24",
        nextHops: [{ address: "10.1.0.0" }, { address: "10.2.0.2" }],
        preference: 20,
        description: "upstream",
      },
    ],
    ["StaticRoute", "tenant-default", { prefix: "0.0.0.0/0", vrf: "red", nextHops: [{ address: "10.3.0.9" }] }],
    ["StaticRoute", "aggregate", { prefix: "2001:db8:100::/48", discard: true }],
    [
      "OSPF",
      "ospf",
      {
        routerId: "10.0.0.1",
        areas: [
          { id: 0, interfaces: [{ name: `${port}1`, cost: 5, pointToPoint: true }] },
          { id: "0.0.0.7", interfaces: [{ name: loopback, passive: true }] },
        ],
      },
    ],
    [
      "OSPF",
      "ospf-red",
      { vrf: "red", routerId: "10.3.0.1", areas: [{ id: 0, interfaces: [{ name: `${port}2.7` }] }] },
    ],
    [
      "PrefixList",
      "customers",
      { name: "customers", entries: [{ prefix: "203.0.113.0/24" }, { prefix: "10.8.0.0/16", ge: 20, le: 24 }] },
    ],
    ["PrefixList", "customers6", { name: "customers6", entries: [{ prefix: "2001:db8:100::/48" }] }],
    [
      "RoutingPolicy",
      "from-customers",
      {
        name: "from-customers",
        statements: [
          {
            name: 10,
            match: { prefixList: "customers" },
            ...(family !== "ietf" && { set: { localPreference: 200, med: 5, prepend: { asn: 65001, count: 2 } } }),
            action: "accept",
          },
          { name: 20, match: { protocol: "static" }, action: "reject" },
        ],
        otherwise: "reject",
      },
    ],
    ["User", "operator", { name: "noc", role: "admin", passwordHash: { secretRef: "env:HASH" }, sshKeys: [SSH_KEY] }],
    [
      "SNMP",
      "snmp",
      {
        contact: "noc@example.org",
        location: "rack 4",
        communities: [{ name: "nms", secret: { secretRef: "env:KEY" } }],
      },
    ],
    ["LLDP", "lldp", { enabled: true, interval: 20, disabledInterfaces: [`${port}1`] }],
    ["Banner", "banner", { login: "Authorised use only.\nSessions are logged.", motd: "Managed by Tenure." }],
  ];
  if (family === "ietf")
    return samples
      .filter(([, name]) => !["tenant-default", "ospf-red"].includes(name))
      .map(([kind, name, spec]) => ({ kind, name, spec }));
  if (isCli(family))
    return samples.filter(([kind]) => CLI_KINDS.includes(kind)).map(([kind, name, spec]) => ({ kind, name, spec }));
  if (family === "iosxe") samples.push(["iosxe/CDP", "cdp", { timer: 30, holdTime: 90 }]);
  return samples.map(([kind, name, spec]) => ({ kind, name, spec }));
}

export const IOSXE_LACKS = ["User.sshKeys", "SNMP.communities"];

export const IETF_LACKS = [
  "VLAN",
  "BGP",
  "BGPPeer",
  "Interface.vlan",
  "Interface.switchport",
  "NTP.vrf",
  "DNS.vrf",
  "VRF",
  "LAG",
  "LLDP",
  "Banner",
  "User.role",
  "SNMP.communities",
];

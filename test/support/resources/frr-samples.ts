/** Resources of every kind that FRR has. The policy `edge` exists before them. */
import type { Sample } from "./samples.ts";

const BOTH = ["ipv4", "ipv6"];
const EDGE = { importPolicy: "edge", exportPolicy: "edge" };
const KEY = { secretRef: "env:KEY" };

const SAMPLES: [kind: string, name: string, spec: Sample["spec"]][] = [
  [
    "BGP",
    "bgp",
    { asn: 65001, routerId: "10.0.0.1", addressFamilies: BOTH, maximumPaths: 4, redistribute: ["connected", "static"] },
  ],
  ["BGP", "bgp-red", { asn: 65001, routerId: "10.3.0.1", vrf: "red", redistribute: ["connected"] }],
  [
    "PrefixList",
    "customers",
    { name: "customers", entries: [{ prefix: "203.0.113.0/24" }, { prefix: "10.8.0.0/16", ge: 20, le: 24 }] },
  ],
  ["PrefixList", "customers6", { name: "customers6", entries: [{ prefix: "2001:db8:100::/48" }] }],
  ["CommunityList", "blue", { name: "blue", members: ["no-export-subconfed", "65001:10"], match: "all" }],
  ["CommunityList", "numbered", { name: 7, members: ["65001:11", "65535:666"], match: "any" }],
  ["ASPathList", "paths", { name: "paths", patterns: ["64500 .*", ".* 64501 .*"] }],
  [
    "RoutingPolicy",
    "from-customers",
    {
      name: "from-customers",
      statements: [
        {
          name: 10,
          match: { prefixList: "customers" },
          set: { localPreference: 200, med: 5, prepend: { asn: 65001, count: 2 } },
          action: "accept",
        },
        { name: 20, match: { asPathList: "paths" }, action: "reject" },
      ],
      otherwise: "reject",
    },
  ],
  [
    "RoutingPolicy",
    "retag",
    {
      name: "retag",
      statements: [
        { name: 10, match: { communityList: "blue" }, set: { removeCommunityList: "7" }, action: "continue" },
        { name: 20, match: { prefixList: "customers6" }, set: { addCommunities: ["65001:20"] }, action: "accept" },
      ],
      otherwise: "accept",
    },
  ],
  [
    "StaticRoute",
    "upstream",
    { prefix: "198.51.100.0/24", nextHops: [{ address: "10.1.0.0" }, { address: "10.2.0.2" }], preference: 20 },
  ],
  [
    "StaticRoute",
    "floating",
    { prefix: "0.0.0.0/0", nextHops: [{ address: "10.1.0.2", interface: "eth1" }, { address: "10.1.0.3" }] },
  ],
  ["StaticRoute", "tenant-default", { prefix: "0.0.0.0/0", vrf: "red", nextHops: [{ address: "10.3.0.9" }] }],
  ["StaticRoute", "aggregate", { prefix: "2001:db8:100::/48", discard: true }],
  ["StaticRoute", "unreachable", { prefix: "198.18.0.0/15", reject: true }],
  [
    "BGPGroup",
    "overlay",
    { name: "overlay", peerAs: 65001, localAddress: "10.0.0.1", routeReflectorClient: true, addressFamilies: ["evpn"] },
  ],
  [
    "BGPGroup",
    "transit",
    { name: "transit", peerAs: 64500, description: "upstream", localAs: 65009, holdTime: 30, multihop: 2, ...EDGE },
  ],
  ["BGPGroup", "servers", { name: "servers", peerAs: 64510, addressFamilies: BOTH, ...EDGE }],
  ["BGPGroup", "tenants", { name: "tenants", vrf: "red", peerAs: 64520, bfd: true, password: KEY, ...EDGE }],
  [
    "BGPPeer",
    "external",
    {
      ...{ address: "10.1.0.0", peerAs: 4_200_000_000, description: "transit", holdTime: 30, multihop: 2 },
      ...{ addressFamilies: BOTH, ...EDGE },
    },
  ],
  ["BGPPeer", "six", { address: "2001:db8::2", peerAs: 64502, ...EDGE }],
  [
    "BGPPeer",
    "internal",
    { address: "10.0.0.2", peerAs: 65001, localAddress: "10.0.0.1", routeReflectorClient: true, password: KEY },
  ],
  ["BGPPeer", "tenant", { address: "10.3.0.2", peerAs: 65002, vrf: "red", enabled: false, ...EDGE }],
  ["BGPPeer", "client", { address: "10.0.0.3", group: "overlay" }],
  ["BGPPeer", "member", { address: "10.1.0.2", group: "transit" }],
  ["BGPDynamicPeer", "range", { prefix: "10.7.0.0/24", group: "servers" }],
  ["BGPDynamicPeer", "unnumbered", { interface: "eth2", group: "servers" }],
];

export const FRR_SAMPLES: Sample[] = SAMPLES.map(([kind, name, spec]) => ({ kind, name, spec }));

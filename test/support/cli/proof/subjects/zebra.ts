/** The system lines, zebra, staticd and the daemons that exchange no routes. */
import type { Subject } from "../subject.ts";

const ROUTING_TABLE = /^(?:ip(?:v6)? (?:forwarding|nht|protocol|router-id|import-table|table)|router-id|vni|mpls fec)/u;
const STATIC_ROUTES = [
  "ip route 10.8.0.0 255.255.0.0 null0; ip route 10.8.0.0/16 blackhole 200; ip route 10.8.0.0/16 192.0.2.1",
  "ip route 10.7.7.7/16 192.0.2.1 1; ip route 10.7.0.0/16 192.0.2.2 tag 4; ip route 10.7.0.0/16 192.0.2.1 9",
  "ip route 10.6.0.0/16 192.0.2.1; ip route 10.6.0.0/16 reject; no ip route 10.6.0.0/16 192.0.2.1; ip route 10.6.0.0/16 reject",
  "ip route 10.5.0.0/16 192.0.2.1 nexthop-vrf default; ip route 10.5.0.0/16 192.0.2.1 nexthop-vrf blue",
];
const LOCATORS = "segment-routing; srv6; locators";
const LOCATOR = `${LOCATORS}; locator MAIN`;

export const ZEBRA_SUBJECTS: readonly Subject[] = [
  {
    name: "system",
    daemons: ["zebra", "staticd"],
    modes: [
      {
        enter: "",
        only: /^(?:log|service|password|enable|allow-|debug (?:static|zebra))/u,
        stories: ["log syslog debugging; log syslog informational; log stdout; log facility daemon"],
      },
      { enter: "line vty" },
    ],
    excluded: [
      [/^service integrated/u, "belongs to one login"],
      [/^service \w+-warning|^log daemon/u, "FRR prints another line than it takes"],
      [/^log immediate|^debug zebra dplane/u, "FRR does not always print it"],
      [/^debug static \S+ /u, "the profile takes one topic a line"],
    ],
  },
  {
    name: "zebra",
    daemons: ["zebra", "staticd"],
    modes: [
      {
        enter: "interface e1",
        only: /^(?:ip(?:v6)? (?:address|nd)|bandwidth|description|evpn|link-detect|mpls [ed]|multicast|shutdown)/u,
        stories: ["ipv6 nd ra-interval 5; ipv6 nd ra-lifetime 15; ipv6 nd ra-lifetime 90; ipv6 nd ra-interval 30"],
      },
      { enter: "", only: ROUTING_TABLE },
      { enter: "", only: /^(?:zebra|evpn|mpls label|affinity-map)/u },
      { enter: "", only: /^pseudowire/u, release: "10" },
      { enter: "vrf blue", only: ROUTING_TABLE },
      {
        enter: "interface e1; link-params",
        setup: "affinity-map ONE bit-position 1; affinity-map TWO bit-position 2; interface e1; link-params; enable",
      },
      { enter: "pseudowire pw1" },
    ],
    replace: [
      [/ label ONE.*/u, " label e1:one"],
      [/min \d+ max \d+/u, "min 0 max 99"],
      [/^max-bw \S+/u, "max-bw 2000000000"],
    ],
    excluded: [
      [/^evpn mh (?:es-|bypass)/u, "FRR 8.4 needs a bond"],
      [/router-id \S+ vrf/u, "FRR 8.4 needs the VRF in the kernel"],
      [/^ipv6 router-id|bind \S+ explicit-null/u, "refused, as FRR 8.4 saves another line"],
      [/^multicast$|on-rib-process/u, "cannot be removed"],
      [/^ip table range/u, "needs a restart"],
    ],
  },
  {
    name: "static",
    daemons: ["zebra", "staticd", "bfdd"],
    modes: [
      {
        enter: "",
        only: /^ip(?:v6)? m?route /u,
        stories: [
          ...STATIC_ROUTES,
          "ip route 10.4.0.0/16 192.0.2.1 e1 color 3 onlink vrf blue nexthop-vrf red 9 tag 3",
        ],
      },
      { enter: "vrf blue", only: /^ip(?:v6)? route /u, replace: [[/ table \d+/u, ""]], stories: STATIC_ROUTES },
    ],
    replace: [
      // Labels need MPLS in the kernel.
      [/ label \S+/gu, ""],
      [/bfd source/u, "bfd multi-hop source"],
      [/( (?:nexthop-)?vrf \S+) .*/u, "$1"],
      [/segments \S+/gu, "segments fd00::1/fd00::2"],
      [/^((?:no )?ip route [\d.]+) [\d.]+/u, "$1 255.255.255.0"],
    ],
    excluded: [
      [/[.:]\d Null0|[A-Z]\w+ color/u, "refused, as FRR drops a part of it"],
      [/table .* vrf/u, "needs VRFs that are namespaces"],
      [/^ip route \S+:|^ip route .* 2001:/u, "the other address family"],
    ],
  },
  {
    name: "srv6",
    daemons: ["zebra", "staticd"],
    modes: [
      { enter: LOCATOR, setup: `${LOCATOR}; prefix fd00:0:1::/48` },
      { enter: "segment-routing; srv6; encapsulation", release: "10" },
      { enter: "segment-routing; srv6; static-sids", release: "10" },
      ...["usid-f3216", "uncompressed-f4024"].map((format) => ({
        enter: `segment-routing; srv6; formats; format ${format}`,
        setup: `${LOCATOR}; prefix fd00:0:1::/48`,
        release: "10",
      })),
    ],
    replace: [
      [/\w+::\/\d+/u, "fd00::/56"],
      [/func-bits \d+/u, "func-bits 18"],
      [/-len \d+/gu, "-len 28"],
    ],
  },
  {
    name: "bfd",
    daemons: ["zebra", "bfdd"],
    replace: [
      [/(srv6-encap-data \S+).*/u, "$1"],
      [/(sbfd-echo.*) multihop/u, "$1"],
    ],
    modes: [
      { enter: "bfd; peer 192.0.2.9" },
      { enter: "bfd; peer 192.0.2.9 multihop local-address 192.0.2.8" },
      { enter: "bfd; profile FAST" },
      { enter: "bfd" },
    ],
  },
  {
    name: "pbr",
    daemons: ["zebra", "pbrd"],
    modes: [
      { enter: "pbr-map WEB seq 5" },
      { enter: "nexthop-group OUT" },
      { enter: "interface e1", only: /^pbr/u },
      { enter: "", only: /^(?:pbr|nexthop-group)/u },
    ],
    replace: [
      [/(dscp|label) [A-Z]+/u, "$1 18"],
      [/backup-idx \S+/u, "backup-idx 1"],
      [/ip-protocol [A-Z]+/u, "ip-protocol udp"],
      [/vrf [A-Z]+/u, "vrf default"],
      [/(nexthop (?:\S+ )?)(?:ONE|TWO)/u, "$1e1"],
      [/(range \d+) \d+/u, "$1 20000"],
    ],
    excluded: [
      [/^match ip-protocol$/u, "crashes pbrd 8.4"],
      [/^strip vlan|nexthop blackhole| vni /u, "FRR prints another line than it takes"],
    ],
  },
  {
    name: "vrrp",
    daemons: ["zebra", "vrrpd"],
    modes: [
      {
        enter: "interface e1",
        setup: "interface e1; vrrp 13",
        only: /^vrrp/u,
        stories: ["vrrp 2 priority 5; no vrrp 2"],
      },
      { enter: "", only: /^vrrp/u },
    ],
    replace: [
      [/interval \d\d$/u, "$&0"],
      [/vrrp \d+/u, "vrrp 13"],
    ],
  },
];

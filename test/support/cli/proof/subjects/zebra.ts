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
    excluded: [[/^service integrated/u, "belongs to one login"]],
  },
  {
    name: "zebra",
    daemons: ["zebra", "staticd"],
    modes: [
      {
        enter: "interface e1",
        only: /^(?:ip(?:v6)? (?:address|nd)|bandwidth|description|evpn|link-detect|mpls [ed]|multicast|shutdown)/u,
      },
      { enter: "", only: ROUTING_TABLE, setup: "vrf ONE; vni 901; vrf TWO; vni 902" },
      { enter: "", only: /^(?:zebra|evpn|mpls label|affinity-map|pseudowire)/u },
      { enter: "vrf blue", only: ROUTING_TABLE },
      { enter: "interface e1; link-params", setup: "interface e1; link-params; enable" },
      { enter: "pseudowire pw1" },
    ],
    replace: [[/ label ONE.*/u, " label e1:one"]],
    excluded: [],
  },
  {
    name: "static",
    daemons: ["zebra", "staticd", "bfdd"],
    modes: [
      { enter: "", only: /^ip(?:v6)? m?route /u, stories: STATIC_ROUTES },
      { enter: "vrf blue", only: /^ip(?:v6)? route /u, stories: STATIC_ROUTES },
    ],
    replace: [
      [/ label \S+/u, ""],
      [/segments \S+/u, "segments fd00::1/fd00::2"],
      [/^((?:no )?ip route [\d.]+) [\d.]+/u, "$1 255.255.255.0"],
    ],
    excluded: [],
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
    replace: [[/::\/\d+/u, "::/56"]],
  },
  {
    name: "bfd",
    daemons: ["zebra", "bfdd"],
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
    ],
  },
  {
    name: "vrrp",
    daemons: ["zebra", "vrrpd"],
    modes: ["interface e1", ""].map((enter) => ({ enter, only: /^vrrp/u })),
    replace: [[/interval \d+/u, "$&0"]],
  },
];

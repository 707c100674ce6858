/** One healthy row of each state table, in the paths, keys and enumerations of each family. */
import type { StateLeaf } from "../../simulator/operational/state-tree.ts";

/** `a/b[x][y]/c = up`: the brackets hold the keys of a list. */
export function leafs(...lines: readonly string[]): readonly StateLeaf[] {
  return lines.map((line) => {
    const [place = "", value = ""] = line.split(" = ");
    const keys = [...place.matchAll(/\[([^\]]*)\]/gu)].map(([, key = ""]) => key);
    return { path: place.replaceAll(/\[[^\]]*\]/gu, ""), keys, value };
  });
}

export interface StateSample {
  /** Those that a release lacks are left out of its reply. */
  readonly leafs: readonly StateLeaf[];
  /** `KEY = VALUE` by table. */
  readonly rows: Readonly<Record<string, string>>;
}

function openconfig(instance: string): StateSample {
  const root = `openconfig-network-instance:network-instances/network-instance[${instance}]`;
  const protocol = (name: string): string => `${root}/protocols/protocol[openconfig-policy-types:${name}][main]`;
  const peer = `${protocol("BGP")}/bgp/neighbors/neighbor[192.0.2.2]`;
  const prefixes = `${peer}/afi-safis/afi-safi[openconfig-bgp-types:IPV4_UNICAST]/state/prefixes`;
  const lldp = "openconfig-lldp:lldp/interfaces/interface[e1]/neighbors/neighbor[1]/state";
  return {
    leafs: leafs(
      "openconfig-interfaces:interfaces/interface[e1]/state/oper-status = UP",
      `${peer}/state/session-state = ESTABLISHED`,
      ...["accepted", "received", "installed"].map((name) => `${prefixes}/${name} = 7`),
      `${prefixes}/sent = 3`,
      `${protocol("OSPF")}/ospfv2/areas/area[0]/interfaces/interface[e1]/neighbors/neighbor[192.0.2.9]/state/adjacency-state = openconfig-ospf-types:FULL`,
      `${protocol("ISIS")}/isis/interfaces/interface[e1]/levels/level[2]/adjacencies/adjacency[0000.0000.0009]/state/adjacency-state = UP`,
      `${lldp}/system-name = spine1`,
      `${lldp}/port-id = e9`,
      `${root}/afts/aft-summaries/ipv4-unicast/protocols/protocol[openconfig-policy-types:BGP]/state/counters/aft-entries = 40`,
    ),
    rows: {
      interfaces: "e1 = up",
      bgp: "192.0.2.2 = established",
      "bgp-received": "192.0.2.2 (IPV4_UNICAST) = 7",
      "bgp-sent": "192.0.2.2 (IPV4_UNICAST) = 3",
      ospf: "192.0.2.9 on e1 = full",
      isis: "0000.0000.0009 (L2) on e1 = up",
      lldp: "spine1 (e9) on e1 = present",
      routes: "bgp (ipv4-unicast) = 40",
    },
  };
}

const OC_BGP =
  "openconfig-network-instance:network-instances/network-instance[default]/protocols/protocol[openconfig-policy-types:BGP][main]/bgp";
const OC_FAMILY = "afi-safis/afi-safi[openconfig-bgp-types:IPV4_UNICAST]";
const ribRoute = (rib: string, prefix: string): string =>
  `${OC_BGP}/rib/${OC_FAMILY}/ipv4-unicast/neighbors/neighbor[192.0.2.2]/${rib}/routes/route[${prefix}][0]/state/prefix = ${prefix}`;

/** One route in each RIB of the peer of the OpenConfig sample. */
export const RIB_SAMPLE = leafs(
  `${OC_BGP}/neighbors/neighbor[192.0.2.2]/${OC_FAMILY}/state/prefixes/received-pre-policy = 9`,
  ribRoute("adj-rib-in-pre", "198.51.100.16/28"),
  ribRoute("adj-rib-in-post", "198.51.100.0/28"),
  ribRoute("adj-rib-out-post", "192.0.2.0/28"),
);

const XE_PEER = "Cisco-IOS-XE-bgp-oper:bgp-state-data/neighbors/neighbor[ipv4-unicast][default][192.0.2.2]";
const XE_OSPF = "Cisco-IOS-XE-ospf-oper:ospf-oper-data";

const iosxe: StateSample = {
  leafs: leafs(
    "Cisco-IOS-XE-interfaces-oper:interfaces/interface[e1]/oper-status = if-oper-state-ready",
    `${XE_PEER}/session-state = fsm-established`,
    `${XE_PEER}/prefix-activity/received/current-prefixes = 7`,
    `${XE_PEER}/prefix-activity/sent/current-prefixes = 3`,
    `${XE_OSPF}/ospf-state/ospf-instance[address-family-ipv4][1]/ospf-area[0]/ospf-interface[e1]/ospf-neighbor[192.0.2.9]/state = ospf-nbr-full`,
    `${XE_OSPF}/ospfv2-instance[1]/ospfv2-area[0]/ospfv2-interface[e2]/ospfv2-neighbor[3221225994]/state = ospf-nbr-two-way`,
    "Cisco-IOS-XE-isis-oper:isis-oper-data/isis-instance[main]/isis-neighbor[00:00:00:00:00:09][isis-level-2][e1]/state = isis-adj-up",
    "Cisco-IOS-XE-lldp-oper:lldp-entries/lldp-entry[spine1][e1][e9]/ttl = 120",
  ),
  rows: {
    interfaces: "e1 = up",
    bgp: "192.0.2.2 = established",
    "bgp-received": "192.0.2.2 (ipv4-unicast) = 7",
    "bgp-sent": "192.0.2.2 (ipv4-unicast) = 3",
    ospf: "192.0.2.10 on e2 = 2-way, 192.0.2.9 on e1 = full",
    isis: "00:00:00:00:00:09 (level-2) on e1 = up",
    lldp: "spine1 (e9) on e1 = present",
  },
};

const SRL = "srl_nokia-network-instance:network-instance[default]";
const SRL_PEER = `${SRL}/protocols/bgp/neighbor[192.0.2.2]`;
const SRL_LLDP = "srl_nokia-system:system/lldp/interface[ethernet-1/1]/neighbor[1]";

const srlinux: StateSample = {
  leafs: leafs(
    "srl_nokia-interfaces:interface[ethernet-1/1]/oper-state = up",
    `${SRL_PEER}/session-state = established`,
    ...["received-routes = 9", "rejected-routes = 2", "sent-routes = 3"].map(
      (count) => `${SRL_PEER}/afi-safi[srl_nokia-common:ipv4-unicast]/${count}`,
    ),
    `${SRL}/protocols/ospf/instance[main]/area[0.0.0.0]/interface[ethernet-1/1.0]/neighbor[192.0.2.9]/adjacency-state = srl_nokia-ospf-types:full`,
    `${SRL}/protocols/isis/instance[main]/interface[ethernet-1/1.0]/adjacency[0000.0000.0009][L2]/state = up`,
    `${SRL_LLDP}/system-name = spine1`,
    `${SRL_LLDP}/port-id = e9`,
    `${SRL}/route-table/ipv4-unicast/statistics/active-routes = 40`,
  ),
  rows: {
    interfaces: "ethernet-1/1 = up",
    bgp: "192.0.2.2 = established",
    "bgp-received": "192.0.2.2 (ipv4-unicast) = 7",
    "bgp-sent": "192.0.2.2 (ipv4-unicast) = 3",
    ospf: "192.0.2.9 (main) on ethernet-1/1.0 = full",
    isis: "0000.0000.0009 (L2) on ethernet-1/1.0 = up",
    lldp: "spine1 (e9) on ethernet-1/1 = present",
    routes: "all sources (ipv4-unicast) = 40",
  },
};

const ietf: StateSample = {
  leafs: leafs(
    "ietf-interfaces:interfaces/interface[e1]/oper-status = up",
    "ietf-routing:routing/control-plane-protocols/control-plane-protocol[ietf-ospf:ospfv2][main]/ospf/areas/area[0.0.0.0]/interfaces/interface[e1]/neighbors/neighbor[192.0.2.9]/state = full",
  ),
  rows: { interfaces: "e1 = up", ospf: "192.0.2.9 (main) on e1 = full" },
};

export const STATE_SAMPLES = { openconfig: openconfig("default"), junos: openconfig("DEFAULT"), iosxe, srlinux, ietf };

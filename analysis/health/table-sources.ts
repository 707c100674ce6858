/** Where each family of YANG models has the state tables that no health check reads. */
import type { DataNode } from "../../model/tree.ts";
import type { Protocol, RowFields, TableName } from "../../plan/state/tables.ts";
import { leafText } from "../../resources/mapping/local-names.ts";

/** The keys of the list entries on the way to a node, such as `interface/name`. */
export type KeyAt = (listAndKey: string) => string | undefined;

export interface YangSource {
  /** Of the nodes that are rows, without keys. */
  readonly rows: string;
  /** The part of each that is read. Default: all of it. */
  readonly read?: string;
  /** A count that the device does not report is NaN. */
  readonly fields: (node: DataNode, key: KeyAt) => Omit<RowFields, "name"> & { readonly name: string | undefined };
}

/** The rows of `bgp` have a session's type as their value. Its state comes from the health checks. */
type Sources = Readonly<Partial<Record<TableName, readonly YangSource[]>>>;

/** Without the module of an identity, and without the prefix of an IOS-XE enumeration. */
function word(text: string | undefined): string | undefined {
  return text?.replace(/^.*:|^(?:ospf-nbr|isis-adj|isis)-/u, "");
}

function status(node: DataNode, leaf: string): string {
  return word(leafText(node, leaf)) ?? "unknown";
}

function count(node: DataNode, leaf: string): number {
  return Number(leafText(node, leaf));
}

function lldpNeighbor(node: DataNode, key: KeyAt): ReturnType<YangSource["fields"]> {
  const name = leafText(node, "system-name") ?? leafText(node, "chassis-id");
  return { name, detail: leafText(node, "port-id"), interface: key("interface/name"), value: "present" };
}

const OC_INSTANCE = "openconfig-network-instance:network-instances/network-instance";
export const OC_PROTOCOL = `${OC_INSTANCE}/protocols/protocol`;
export const OC_PREFIX_COUNTS = `${OC_PROTOCOL}/bgp/neighbors/neighbor/afi-safis/afi-safi/state/prefixes`;
const IP_FAMILIES = ["ipv4-unicast", "ipv6-unicast"];

const openconfig: Sources = {
  bgp: [
    {
      rows: `${OC_PROTOCOL}/bgp/neighbors/neighbor`,
      read: "state/peer-type",
      fields: (node, key) => ({
        name: key("neighbor/neighbor-address"),
        vrf: key("network-instance/name"),
        value: status(node, "state/peer-type"),
      }),
    },
  ],
  "bgp-sent": [
    {
      rows: OC_PREFIX_COUNTS,
      fields: (node, key) => ({
        name: key("neighbor/neighbor-address"),
        vrf: key("network-instance/name"),
        detail: word(key("afi-safi/afi-safi-name")),
        value: count(node, "sent"),
      }),
    },
  ],
  ospf: [
    {
      rows: `${OC_PROTOCOL}/ospfv2/areas/area/interfaces/interface/neighbors/neighbor`,
      read: "state/adjacency-state",
      fields: (node, key) => ({
        name: key("neighbor/router-id"),
        interface: key("interface/id"),
        value: status(node, "state/adjacency-state"),
      }),
    },
  ],
  isis: [
    {
      rows: `${OC_PROTOCOL}/isis/interfaces/interface/levels/level/adjacencies/adjacency`,
      read: "state/adjacency-state",
      fields: (node, key) => ({
        name: key("adjacency/system-id"),
        detail: `L${key("level/level-number") ?? ""}`,
        interface: key("interface/interface-id"),
        value: status(node, "state/adjacency-state"),
      }),
    },
  ],
  lldp: [{ rows: "openconfig-lldp:lldp/interfaces/interface/neighbors/neighbor/state", fields: lldpNeighbor }],
  routes: IP_FAMILIES.map((family) => ({
    rows: `${OC_INSTANCE}/afts/aft-summaries/${family}/protocols/protocol`,
    read: "state/counters/aft-entries",
    fields: (node, key) => ({
      name: word(key("protocol/origin-protocol"))?.toLowerCase(),
      vrf: key("network-instance/name"),
      detail: family,
      value: count(node, "state/counters/aft-entries"),
    }),
  })),
};

function holdTime(rows: string, read: string, name: string, vrf: string): YangSource {
  return { rows, read, fields: (node, key) => ({ name: key(name), vrf: key(vrf), value: count(node, read) }) };
}

/** The negotiated hold times of BGP sessions, by family. */
export function holdTimeSource(family: string): YangSource | undefined {
  const vrf = "network-instance/name";
  if (family === "iosxe")
    return holdTime(
      "Cisco-IOS-XE-bgp-oper:bgp-state-data/neighbors/neighbor",
      "negotiated-keepalive-timers/hold-time",
      "neighbor/neighbor-id",
      "neighbor/vrf-name",
    );
  if (family === "srlinux")
    return holdTime(
      `${SRL_INSTANCE}/protocols/bgp/neighbor`,
      "timers/negotiated-hold-time",
      "neighbor/peer-address",
      vrf,
    );
  if (family !== "openconfig" && family !== "junos") return undefined;
  return holdTime(
    `${OC_PROTOCOL}/bgp/neighbors/neighbor`,
    "timers/state/negotiated-hold-time",
    "neighbor/neighbor-address",
    vrf,
  );
}

const XE_OSPF = "Cisco-IOS-XE-ospf-oper:ospf-oper-data";

const iosxe: Sources = {
  bgp: [
    {
      rows: "Cisco-IOS-XE-bgp-oper:bgp-state-data/neighbors/neighbor",
      read: "link",
      fields: (node, key) => ({
        name: key("neighbor/neighbor-id"),
        vrf: key("neighbor/vrf-name"),
        value: status(node, "link"),
      }),
    },
  ],
  "bgp-sent": [
    {
      rows: "Cisco-IOS-XE-bgp-oper:bgp-state-data/neighbors/neighbor",
      read: "prefix-activity/sent/current-prefixes",
      fields: (node, key) => ({
        name: key("neighbor/neighbor-id"),
        vrf: key("neighbor/vrf-name"),
        detail: key("neighbor/afi-safi"),
        value: count(node, "prefix-activity/sent/current-prefixes"),
      }),
    },
  ],
  // A release fills the older tree, the newer one, or both.
  ospf: [
    {
      rows: `${XE_OSPF}/ospf-state/ospf-instance/ospf-area/ospf-interface/ospf-neighbor`,
      read: "state",
      fields: (node, key) => ({
        name: key("ospf-neighbor/neighbor-id"),
        interface: key("ospf-interface/name"),
        value: status(node, "state"),
      }),
    },
    {
      rows: `${XE_OSPF}/ospfv2-instance/ospfv2-area/ospfv2-interface/ospfv2-neighbor`,
      read: "state",
      fields: (node, key) => ({
        name: dottedQuad(Number(key("ospfv2-neighbor/nbr-id"))),
        interface: key("ospfv2-interface/name"),
        value: status(node, "state"),
      }),
    },
  ],
  isis: [
    {
      rows: "Cisco-IOS-XE-isis-oper:isis-oper-data/isis-instance/isis-neighbor",
      read: "state",
      fields: (node, key) => ({
        name: key("isis-neighbor/system-id"),
        detail: word(key("isis-neighbor/level")),
        interface: key("isis-neighbor/if-name"),
        value: status(node, "state"),
      }),
    },
  ],
  lldp: [
    {
      rows: "Cisco-IOS-XE-lldp-oper:lldp-entries/lldp-entry",
      fields: (_, key) => ({
        name: key("lldp-entry/device-id"),
        detail: key("lldp-entry/connecting-interface"),
        interface: key("lldp-entry/local-interface"),
        value: "present",
      }),
    },
  ],
};

function dottedQuad(id: number): string {
  return [24, 16, 8, 0].map((shift) => (id >>> shift) & 255).join(".");
}

const SRL_INSTANCE = "srl_nokia-network-instance:network-instance";

const srlinux: Sources = {
  bgp: [
    {
      rows: `${SRL_INSTANCE}/protocols/bgp/neighbor`,
      read: "peer-type",
      fields: (node, key) => ({
        name: key("neighbor/peer-address"),
        vrf: key("network-instance/name"),
        value: status(node, "peer-type"),
      }),
    },
  ],
  // Older releases have a container for each address family instead of the list.
  "bgp-sent": ["afi-safi", ...IP_FAMILIES, "evpn"].map((family) => ({
    rows: `${SRL_INSTANCE}/protocols/bgp/neighbor/${family}`,
    fields: (node, key) => ({
      name: key("neighbor/peer-address"),
      vrf: key("network-instance/name"),
      detail: word(key("afi-safi/afi-safi-name")) ?? family,
      value: count(node, "sent-routes"),
    }),
  })),
  ospf: [
    {
      rows: `${SRL_INSTANCE}/protocols/ospf/instance/area/interface/neighbor`,
      read: "adjacency-state",
      fields: (node, key) => ({
        name: key("neighbor/router-id"),
        // OSPFv2 and OSPFv3 may have the same neighbor on one interface.
        detail: key("instance/name"),
        interface: key("interface/interface-name"),
        value: status(node, "adjacency-state"),
      }),
    },
  ],
  isis: [
    {
      rows: `${SRL_INSTANCE}/protocols/isis/instance/interface/adjacency`,
      read: "state",
      fields: (node, key) => ({
        name: key("adjacency/neighbor-system-id"),
        detail: key("adjacency/adjacency-level"),
        interface: key("interface/interface-name"),
        value: status(node, "state"),
      }),
    },
  ],
  lldp: [{ rows: "srl_nokia-system:system/lldp/interface/neighbor", fields: lldpNeighbor }],
  routes: IP_FAMILIES.map((family) => ({
    rows: `${SRL_INSTANCE}/route-table/${family}/statistics`,
    read: "active-routes",
    fields: (node, key) => ({
      name: "all sources",
      vrf: key("network-instance/name"),
      detail: family,
      value: count(node, "active-routes"),
    }),
  })),
};

const IETF_PROTOCOL = "ietf-routing:routing/control-plane-protocols/control-plane-protocol";

const ietf: Sources = {
  ospf: [
    {
      rows: `${IETF_PROTOCOL}/ospf/areas/area/interfaces/interface/neighbors/neighbor`,
      read: "state",
      fields: (node, key) => ({
        name: key("neighbor/neighbor-router-id"),
        detail: key("control-plane-protocol/name"),
        interface: key("interface/name"),
        value: status(node, "state"),
      }),
    },
  ],
};

/** By the name of the family. Junos reports its state through OpenConfig. */
export const TABLE_SOURCES: Readonly<Record<string, Sources>> = { openconfig, junos: openconfig, iosxe, srlinux, ietf };

function inJunosInstances(path: string): readonly string[] {
  return [`configuration/${path}`, `configuration/routing-instances/instance/${path}`];
}

/** By the name of the family: nodes of the configuration that exist only if the protocol runs. */
export const PROTOCOL_CONFIGURATION: Readonly<Record<string, Readonly<Record<Protocol, readonly string[]>>>> = {
  openconfig: {
    bgp: [`${OC_PROTOCOL}/bgp`],
    ospf: [`${OC_PROTOCOL}/ospfv2/areas/area/interfaces/interface`],
    isis: [`${OC_PROTOCOL}/isis/interfaces/interface`],
  },
  junos: {
    bgp: inJunosInstances("protocols/bgp"),
    ospf: inJunosInstances("protocols/ospf/area/interface"),
    isis: inJunosInstances("protocols/isis/interface"),
  },
  // The first of two is the form of release 16.
  iosxe: {
    bgp: ["native/router/bgp"],
    ospf: ["native/router/ospf", "native/router/router-ospf/ospf/process-id"],
    isis: ["native/router/isis", "native/router/isis-container/isis"],
  },
  srlinux: {
    bgp: [`${SRL_INSTANCE}/protocols/bgp`],
    ospf: [`${SRL_INSTANCE}/protocols/ospf/instance/area/interface`],
    isis: [`${SRL_INSTANCE}/protocols/isis/instance/interface`],
  },
  ietf: { bgp: [], ospf: [`${IETF_PROTOCOL}/ospf/areas/area/interfaces/interface`], isis: [] },
};

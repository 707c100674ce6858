import type { DataNode } from "../../../model/tree.ts";
import { nodesAt, textAt, textOf, textsAt } from "../config-query.ts";
import type { Neighbor, Port, StateModel } from "../network.ts";

const NATIVE = "Cisco-IOS-XE-native:native";
const INTERFACE = "Cisco-IOS-XE-interfaces-oper:interfaces/interface";

export const iosxe: StateModel = {
  router: (config) => ({
    ports: nodesAt(config, `${NATIVE}/interface/*`)
      .filter(({ kind }) => kind === "entry")
      .map(portOf),
    neighbors: nodesAt(config, `${NATIVE}/router/bgp`).flatMap(neighborsOf),
  }),
  portState: ({ name, enabled }) => [
    { path: `${INTERFACE}/admin-status`, keys: [name], value: enabled ? "if-state-up" : "if-state-down" },
    {
      path: `${INTERFACE}/oper-status`,
      keys: [name],
      value: enabled ? "if-oper-state-ready" : "if-oper-state-no-pass",
    },
  ],
  sessionState: ({ vrf, address }, state) => [
    {
      path: "Cisco-IOS-XE-bgp-oper:bgp-state-data/neighbors/neighbor/session-state",
      keys: [address.includes(":") ? "ipv6-unicast" : "ipv4-unicast", vrf, address],
      value: `fsm-${state}`,
    },
  ],
};

function isEnabled(node: DataNode): boolean {
  return nodesAt(node, "shutdown").length === 0;
}

function portOf(port: DataNode): Port {
  const paths = ["ip/address/primary/address", "ip/address/secondary", "ipv6/address/prefix-list"];
  return {
    name: port.schema.name + textOf(port),
    enabled: isEnabled(port),
    addresses: paths.flatMap((path) => textsAt(port, path)),
  };
}

function neighborsOf(bgp: DataNode): readonly Neighbor[] {
  const neighborOf = (vrf: string, neighbor: DataNode): Neighbor => ({
    vrf,
    address: textOf(neighbor),
    enabled: isEnabled(neighbor),
    localAs: textAt(neighbor, "local-as/as-no") ?? textOf(bgp),
    peerAs: textAt(neighbor, "remote-as"),
  });
  return [
    ...nodesAt(bgp, "neighbor").map((neighbor) => neighborOf("default", neighbor)),
    ...nodesAt(bgp, "address-family/with-vrf/*/vrf").flatMap((vrf) =>
      nodesAt(vrf, "*/neighbor").map((neighbor) => neighborOf(textOf(vrf), neighbor)),
    ),
  ];
}

import type { DataNode } from "../../../model/tree.ts";
import { entryAt, nodesAt, textAt, textOf, textsAt } from "../config-query.ts";
import type { Neighbor, Port, StateModel } from "../network.ts";

const INTERFACE = "openconfig-interfaces:interfaces/interface";
const INSTANCE = "openconfig-network-instance:network-instances/network-instance";

export const openconfig: StateModel = {
  router: (config) => ({
    ports: nodesAt(config, INTERFACE).map(portOf),
    neighbors: nodesAt(config, INSTANCE).flatMap((instance) =>
      nodesAt(instance, "protocols/protocol").flatMap((protocol) => neighborsOf(textOf(instance), protocol)),
    ),
  }),
  portState: ({ name, enabled }) =>
    ["admin-status", "oper-status"].map((leaf) => ({
      path: `${INTERFACE}/state/${leaf}`,
      keys: [name],
      value: enabled ? "UP" : "DOWN",
    })),
  sessionState: ({ vrf, instance = "BGP", address }, state, holdSeconds) => [
    {
      path: `${INSTANCE}/protocols/protocol/bgp/neighbors/neighbor/state/session-state`,
      keys: [vrf, "BGP", instance, address],
      value: state.toUpperCase(),
    },
    {
      path: `${INSTANCE}/protocols/protocol/bgp/neighbors/neighbor/timers/state/negotiated-hold-time`,
      keys: [vrf, "BGP", instance, address],
      value: String(holdSeconds),
    },
  ],
};

function isEnabled(node: DataNode): boolean {
  return textAt(node, "config/enabled") !== "false";
}

function portOf(port: DataNode): Port {
  const units = [...nodesAt(port, "subinterfaces/subinterface"), ...nodesAt(port, "routed-vlan")].filter(isEnabled);
  return {
    name: textOf(port),
    enabled: isEnabled(port),
    addresses: units.flatMap((unit) => textsAt(unit, "*/addresses/address")),
  };
}

function neighborsOf(vrf: string, protocol: DataNode): readonly Neighbor[] {
  return nodesAt(protocol, "bgp/neighbors/neighbor").map((neighbor) => {
    const group = entryAt(protocol, "bgp/peer-groups/peer-group", textAt(neighbor, "config/peer-group"));
    return {
      vrf,
      instance: textOf(protocol),
      address: textOf(neighbor),
      enabled: isEnabled(protocol) && isEnabled(neighbor),
      localAs: textAt(neighbor, "config/local-as") ?? textAt(protocol, "bgp/global/config/as"),
      peerAs: textAt(neighbor, "config/peer-as") ?? textAt(group, "config/peer-as"),
    };
  });
}

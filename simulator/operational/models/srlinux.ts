import type { DataNode } from "../../../model/tree.ts";
import { entryAt, nodesAt, textAt, textOf, textsAt } from "../config-query.ts";
import type { Neighbor, Port, StateModel } from "../network.ts";

const INTERFACE = "srl_nokia-interfaces:interface";
const INSTANCE = "srl_nokia-network-instance:network-instance";

export const srlinux: StateModel = {
  router: (config) => ({
    ports: nodesAt(config, INTERFACE).map(portOf),
    neighbors: nodesAt(config, INSTANCE).flatMap((instance) =>
      nodesAt(instance, "protocols/bgp").flatMap((bgp) => neighborsOf(instance, bgp)),
    ),
  }),
  portState: ({ name, enabled }) => [{ path: `${INTERFACE}/oper-state`, keys: [name], value: enabled ? "up" : "down" }],
  sessionState: ({ vrf, address }, value) => [
    { path: `${INSTANCE}/protocols/bgp/neighbor/session-state`, keys: [vrf, address], value },
  ],
};

function isEnabled(node: DataNode | undefined): boolean {
  return textAt(node, "admin-state") !== "disable";
}

function portOf(port: DataNode): Port {
  const units = nodesAt(port, "subinterface").filter(isEnabled);
  return {
    name: textOf(port),
    enabled: isEnabled(port),
    addresses: units.flatMap((unit) => textsAt(unit, "*/address")),
  };
}

function neighborsOf(instance: DataNode, bgp: DataNode): readonly Neighbor[] {
  return nodesAt(bgp, "neighbor").map((neighbor) => {
    const group = entryAt(bgp, "group", textAt(neighbor, "peer-group"));
    return {
      vrf: textOf(instance),
      address: textOf(neighbor),
      enabled: [instance, bgp, group, neighbor].every(isEnabled),
      localAs: textAt(neighbor, "local-as/as-number") ?? textAt(bgp, "autonomous-system"),
      peerAs: textAt(neighbor, "peer-as") ?? textAt(group, "peer-as"),
    };
  });
}

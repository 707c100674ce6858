import type { DataNode } from "../../../model/tree.ts";
import { nodesAt, textAt, textOf, textsAt } from "../config-query.ts";
import type { Neighbor, Port, StateModel } from "../network.ts";
import { openconfig } from "./openconfig.ts";

/** Junos shows the state of its native configuration in the OpenConfig models. */
export const junos: StateModel = {
  ...openconfig,
  router: (config) => {
    const as = textAt(config, `configuration/${AS_NUMBER}`);
    return {
      ports: nodesAt(config, "configuration/interfaces/interface").map(portOf),
      neighbors: [
        ...nodesAt(config, "configuration").flatMap((root) => neighborsOf("DEFAULT", root, as)),
        ...nodesAt(config, "configuration/routing-instances/instance").flatMap((instance) =>
          neighborsOf(textOf(instance), instance, textAt(instance, AS_NUMBER) ?? as),
        ),
      ],
    };
  },
};

const AS_NUMBER = "routing-options/autonomous-system/as-number";

function isEnabled(node: DataNode): boolean {
  return nodesAt(node, "disable").length + nodesAt(node, "shutdown").length === 0;
}

function portOf(port: DataNode): Port {
  const units = nodesAt(port, "unit").filter(isEnabled);
  return {
    name: textOf(port),
    enabled: isEnabled(port),
    addresses: units.flatMap((unit) => textsAt(unit, "family/*/address")),
  };
}

function neighborsOf(vrf: string, instance: DataNode, as: string | undefined): readonly Neighbor[] {
  return nodesAt(instance, "protocols/bgp/group").flatMap((group) =>
    nodesAt(group, "neighbor").map((neighbor) => {
      const inherited = (path: string): string | undefined => textAt(neighbor, path) ?? textAt(group, path);
      const localAs = inherited("local-as/as-number") ?? as;
      return {
        vrf,
        address: textOf(neighbor),
        enabled: isEnabled(group) && isEnabled(neighbor),
        localAs,
        peerAs: inherited("peer-as") ?? localAs,
      };
    }),
  );
}

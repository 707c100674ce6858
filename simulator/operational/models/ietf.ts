import { nodesAt, textAt, textOf, textsAt } from "../config-query.ts";
import type { StateModel } from "../network.ts";

export const ietf: StateModel = {
  router: (config) => ({
    ports: nodesAt(config, "ietf-interfaces:interfaces/interface").map((port) => ({
      name: textOf(port),
      enabled: textAt(port, "enabled") !== "false",
      addresses: textsAt(port, "*/address"),
    })),
    neighbors: [],
  }),
  // RFC 8343 has the status beside the configuration, RFC 7223 in a separate tree.
  portState: ({ name, enabled }) =>
    ["interfaces", "interfaces-state"].map((root) => ({
      path: `ietf-interfaces:${root}/interface/oper-status`,
      keys: [name],
      value: enabled ? "up" : "down",
    })),
};

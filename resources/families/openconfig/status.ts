import type { DataNode, DataTree } from "../../../model/tree.ts";
import { existingPaths, keyText, leafText, select } from "../../mapping/local-names.ts";
import { type StatusReader, type StatusSubject, peerSubject, reportedStatus } from "../../status.ts";

const INTERFACE = "openconfig-interfaces:interfaces/interface";
const SUBINTERFACE = "subinterfaces/subinterface";
const INSTANCE = "openconfig-network-instance:network-instances/network-instance";
const NEIGHBOR = "protocols/protocol/bgp/neighbors/neighbor";

export const interfaceStatus: StatusReader = {
  paths: (schema) =>
    existingPaths(schema, [`${INTERFACE}/state/oper-status`, `${INTERFACE}/${SUBINTERFACE}/state/oper-status`]),
  list: (state) =>
    select(state, INTERFACE)
      .flatMap(withSubinterfaces)
      .map(([subject, node]) => reportedStatus(subject, leafText(node, "state/oper-status"))),
  enabled: (config) => enabledOf(select(config, INTERFACE).filter(isEnabled).flatMap(withSubinterfaces)),
};

export const peerStatus: StatusReader = {
  paths: (schema) => existingPaths(schema, [`${INSTANCE}/${NEIGHBOR}/state/session-state`]),
  list: (state) =>
    peers(state).map(([subject, node]) => reportedStatus(subject, leafText(node, "state/session-state"))),
  enabled: (config) => enabledOf(peers(config)),
};

type Named = readonly [StatusSubject, DataNode];

/** Subinterface 0 is the interface itself. */
function withSubinterfaces(port: DataNode): Named[] {
  const name = keyText(port, "name");
  const others = select(port, SUBINTERFACE).filter((each) => keyText(each, "index") !== "0");
  return [[{ name }, port], ...others.map((each): Named => [{ name: `${name}.${keyText(each, "index")}` }, each])];
}

function peers(tree: DataTree): Named[] {
  return select(tree, INSTANCE).flatMap((instance) =>
    select(instance, NEIGHBOR).map(
      (peer): Named => [peerSubject(keyText(peer, "neighbor-address"), keyText(instance, "name")), peer],
    ),
  );
}

function isEnabled(node: DataNode): boolean {
  return leafText(node, "config/enabled") !== "false";
}

function enabledOf(all: readonly Named[]): StatusSubject[] {
  return all.filter(([, node]) => isEnabled(node)).map(([subject]) => subject);
}

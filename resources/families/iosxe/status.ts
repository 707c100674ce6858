import type { DataNode } from "../../../model/tree.ts";
import { splitName } from "../../kinds/interface.ts";
import { existingPaths, keyText, lacks, leafText, select } from "../../mapping/local-names.ts";
import {
  type ResourceStatus,
  type StatusReader,
  type StatusSubject,
  peerSubject,
  reportedCount,
  reportedStatus,
} from "../../status.ts";

const INTERFACE = "Cisco-IOS-XE-interfaces-oper:interfaces/interface";
const NEIGHBOR = "Cisco-IOS-XE-bgp-oper:bgp-state-data/neighbors/neighbor";
const PREFIXES = "prefix-activity/received/current-prefixes";
const OPER_STATUS: Readonly<Record<string, string>> = { ready: "up", "no-pass": "down", test: "testing" };

export const interfaceStatus: StatusReader = {
  paths: (schema) => existingPaths(schema, [`${INTERFACE}/oper-status`]),
  list: (state) =>
    select(state, INTERFACE).map((entry) => {
      const status = leafText(entry, "oper-status")?.replace("if-oper-state-", "") ?? "unknown";
      return reportedStatus({ name: keyText(entry, "name") }, OPER_STATUS[status] ?? status);
    }),
  enabled(config) {
    const entries = select(config, "native/interface/*").flatMap((node) =>
      node.kind === "entry" ? [node] : select(node, "*"),
    );
    const nameOf = (entry: DataNode): string => entry.schema.name + keyText(entry, "name");
    const shut = new Set(entries.filter((entry) => !lacks(entry, "shutdown")).map(nameOf));
    return entries
      .map(nameOf)
      .filter((name) => !shut.has(name) && !shut.has(splitName(name).port))
      .map((name) => ({ name }));
  },
};

export const peerStatus: StatusReader = {
  paths: (schema) => existingPaths(schema, [`${NEIGHBOR}/session-state`]),
  /** The device lists a session once for each address family, also those that were not negotiated. */
  list(state) {
    const sessions = new Map<string, ResourceStatus>();
    for (const entry of select(state, NEIGHBOR)) {
      const subject = sessionOf(entry);
      const key = JSON.stringify(subject);
      if (sessions.get(key)?.up !== true)
        sessions.set(key, reportedStatus(subject, leafText(entry, "session-state")?.replace("fsm-", "")));
    }
    return [...sessions.values()];
  },
  prefixes: {
    paths: (schema) => existingPaths(schema, [`${NEIGHBOR}/${PREFIXES}`]),
    list: (state) =>
      select(state, NEIGHBOR).flatMap((entry) =>
        reportedCount(sessionOf(entry), keyText(entry, "afi-safi"), leafText(entry, PREFIXES)),
      ),
  },
  enabled: (config) =>
    select(config, "native/router/bgp").flatMap((bgp) => [
      ...enabledPeers([bgp], undefined),
      ...select(bgp, "address-family/with-vrf/*/vrf").flatMap((vrf) =>
        enabledPeers(select(vrf, "*"), keyText(vrf, "name")),
      ),
    ]),
};

function sessionOf(entry: DataNode): StatusSubject {
  return peerSubject(keyText(entry, "neighbor-id"), keyText(entry, "vrf-name"));
}

/** Older releases keep peer groups in the list of neighbors. */
function enabledPeers(parents: readonly DataNode[], vrf: string | undefined): StatusSubject[] {
  const all = (path: string): DataNode[] => parents.flatMap((parent) => select(parent, path));
  const shut = new Set(
    [...all("neighbor"), ...all("peer-group/neighbor")]
      .filter((each) => !lacks(each, "shutdown"))
      .map((each) => keyText(each, "id")),
  );
  return all("neighbor")
    .filter((peer) => lacks(peer, "shutdown") && !shut.has(leafText(peer, "peer-group/peer-group-name") ?? ""))
    .map((peer) => peerSubject(keyText(peer, "id"), vrf));
}

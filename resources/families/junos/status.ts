/** The native junos-state modules have neither an oper-status nor a session state, so status comes from OpenConfig. */
import type { DataNode } from "../../../model/tree.ts";
import { keyText, lacks, select } from "../../mapping/local-names.ts";
import { type StatusReader, type StatusSubject, peerSubject } from "../../status.ts";
import * as openconfig from "../openconfig/status.ts";

export const interfaceStatus: StatusReader = {
  ...openconfig.interfaceStatus,
  enabled: (config) =>
    select(config, "configuration/interfaces/interface")
      .filter(isEnabled)
      .flatMap((port) => {
        const name = keyText(port, "name");
        return [{ name }, ...enabledAt(port, "unit").map((unit) => ({ name: `${name}.${keyText(unit, "name")}` }))];
      }),
};

export const peerStatus: StatusReader = {
  paths: openconfig.peerStatus.paths,
  list: (state) => openconfig.peerStatus.list(state).map(withoutMaster),
  prefixes: { paths: openconfig.prefixes.paths, list: (state) => openconfig.prefixes.list(state).map(withoutMaster) },
  enabled: (config) =>
    select(config, "configuration").flatMap((root) => [
      ...enabledPeers(root, undefined),
      ...select(root, "routing-instances/instance").flatMap((instance) =>
        enabledPeers(instance, keyText(instance, "name")),
      ),
    ]),
};

/** Older releases call the default instance `master`. */
function withoutMaster<T extends StatusSubject>({ vrf, ...rest }: T): Omit<T, "vrf"> & Pick<StatusSubject, "vrf"> {
  return vrf === undefined || vrf === "master" ? rest : { ...rest, vrf };
}

function enabledPeers(instance: DataNode, vrf: string | undefined): StatusSubject[] {
  return enabledAt(instance, "protocols/bgp")
    .flatMap((bgp) => enabledAt(bgp, "group"))
    .flatMap((group) => enabledAt(group, "neighbor"))
    .map((peer) => peerSubject(keyText(peer, "name"), vrf));
}

function enabledAt(parent: DataNode, path: string): DataNode[] {
  return select(parent, path).filter(isEnabled);
}

function isEnabled(node: DataNode): boolean {
  return lacks(node, "disable") && lacks(node, "shutdown");
}

/** Finds and names the VXLAN interfaces. */
import type { EvpnSpec } from "../../kinds/evpn.ts";
import { splitName } from "../../kinds/interface.ts";
import type { ConfigNode, EntryKeys } from "../../mapping/config-node.ts";
import { INSTANCE, claimedId, isBridge } from "./network.ts";

export const TUNNEL = "srl_nokia-tunnel-interfaces:tunnel-interface";
export const USUAL_TUNNEL = "vxlan0";

const INTERFACES_BY_VNI: EntryKeys = {
  list: `${TUNNEL}/vxlan-interface`,
  keysOf: (each) => [each.number("ingress/vni")],
};

export function tunnelOf(root: ConfigNode): ConfigNode {
  return root.entries(TUNNEL)[0] ?? root.at(TUNNEL, USUAL_TUNNEL);
}

export function vxlanOf(root: ConfigNode, name: string): ConfigNode {
  const { port, unit } = splitName(name);
  return root.at(TUNNEL, port).at("vxlan-interface", unit);
}

export function usualInterface(root: ConfigNode, vni: number): string {
  return `${tunnelOf(root).key}.${String(vni)}`;
}

/** For an instance that has none: an unused one with its VNI, else the first free one from the wanted index on. */
export function newInterface(root: ConfigNode, spec: EvpnSpec, stated: string | undefined): string {
  const wanted = stated ?? usualInterface(root, spec.vni);
  const { port, unit } = splitName(wanted);
  const tunnel = root.at(TUNNEL, port);
  const same = root.entriesBy(INTERFACES_BY_VNI, spec.vni).find(({ parent }) => parent.text === tunnel.text);
  if (same !== undefined) return `${port}.${same.key}`;
  let index = stated !== undefined && vxlanOf(root, stated).exists() ? indexOfCopy(root, spec, stated) : unit;
  while (tunnel.at("vxlan-interface", index).exists()) index += 1;
  return `${port}.${String(index)}`;
}

/**
 * A copied document still names the interface of its original, and is numbered by the same rule.
 * If VLAN 10 has vxlan1.10, its copy for VLAN 30 gets vxlan1.30. If it has vxlan1.504, the copy gets the next free index.
 */
function indexOfCopy(root: ConfigNode, spec: EvpnSpec, original: string): number {
  const { unit } = splitName(original);
  const owner = root.entries(INSTANCE).find((each) => each.at("vxlan-interface", original).exists());
  const vlan = owner !== undefined && isBridge(owner) ? claimedId(root, owner) : undefined;
  if (unit === vxlanOf(root, original).number("ingress/vni")) return spec.vni;
  return unit === vlan ? (spec.vlan ?? unit) : unit;
}

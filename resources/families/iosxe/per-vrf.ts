import type { ConfigNode } from "../../mapping/config-node.ts";

/** The default VRF, then the entries of the list `vrf`. */
export function perVrf(parent: ConfigNode): { readonly vrf: string | undefined; readonly node: ConfigNode }[] {
  return [{ vrf: undefined, node: parent }, ...parent.entries("vrf").map((node) => ({ vrf: node.key, node }))];
}

export function inVrf(parent: ConfigNode, vrf: string | undefined): ConfigNode {
  return vrf === undefined ? parent : parent.at("vrf", vrf);
}

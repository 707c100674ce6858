import type { ConfigNode } from "../../mapping/config-node.ts";
import { nameList } from "../../mapping/whole-objects.ts";

export function adminState(isEnabled: boolean | undefined): string | undefined {
  return isEnabled === undefined ? undefined : isEnabled ? "enable" : "disable";
}

export function isEnabled(node: ConfigNode): boolean {
  return node.effective("admin-state") !== "disable";
}

/** The leafs below a node, and the list entries that have only keys, by their paths without keys. */
export function leafsOf(node: ConfigNode, prefix = ""): [path: string, value: string][] {
  return node.children().flatMap((child): [string, string][] => {
    const value = child.value("") ?? (child.children().length === 0 ? child.keys[0] : undefined);
    return value === undefined ? leafsOf(child, `${prefix}${child.name}/`) : [[prefix + child.name, value]];
  });
}

/** The paths of the leafs below the node that are not `known`. */
export function unknownLeaf(node: ConfigNode, known: RegExp): string | undefined {
  return nameList(leafsOf(node).flatMap(([path]) => (known.test(path) ? [] : path)));
}

export const FAMILY_NAMES = {
  ipv4: "ipv4-unicast",
  ipv6: "ipv6-unicast",
  evpn: "evpn",
  vpnv4: "l3vpn-ipv4-unicast",
  vpnv6: "l3vpn-ipv6-unicast",
} as const;

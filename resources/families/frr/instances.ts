/** The `router bgp` blocks, and their address families. */
import type { Unread } from "../../family.ts";
import { type AddressFamily, instanceLabel } from "../../kinds/bgp.ts";
import { asPlain } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { hasLine } from "./lines.ts";

export interface Instance {
  readonly root: ConfigNode;
  readonly node: ConfigNode;
  readonly asn: number;
  readonly vrf: string | undefined;
}

/** The words after `address-family`. */
export const BLOCKS = {
  ipv4: "ipv4 unicast",
  ipv6: "ipv6 unicast",
  evpn: "l2vpn evpn",
  vpnv4: "ipv4 vpn",
  vpnv6: "ipv6 vpn",
} as const satisfies Record<AddressFamily, string>;

export function instancesOf(root: ConfigNode): Instance[] {
  const nodes = [...root.entries("router-bgp"), ...root.entries("router-bgp-vrf")];
  return nodes.map((node) => ({ root, node, asn: asPlain(node.key) ?? 0, vrf: node.keys[1] }));
}

export function unreadViews(root: ConfigNode): Unread[] {
  return root.entries("router-bgp-view").map((node) => ({
    name: "",
    vrf: `view ${node.keys[1] ?? ""}`,
    nodes: [node],
    reason: "resources do not cover BGP views",
  }));
}

/** Depends on the instance of a VRF, or waits for it. While a put changes the AS number, the new instance is the last. */
export function requireInstance(root: ConfigNode, vrf: string | undefined): Instance | undefined {
  const instance = findInstance(root, vrf);
  if (instance === undefined) root.at("router-bgp").waitFor(instanceLabel({ vrf }));
  instance?.node.dependOn("");
  return instance;
}

export function findInstance(root: ConfigNode, vrf: string | undefined): Instance | undefined {
  return instancesOf(root)
    .filter((each) => each.vrf === vrf)
    .at(-1);
}

export function familyBlock({ node }: Instance, block: string): ConfigNode {
  return block === BLOCKS.ipv4
    ? node.at("address-family-ipv4-unicast")
    : node.at("address-family", ...block.split(" "));
}

/** Also the families that no kind has, such as labeled unicast. */
export function blocksOf({ node }: Instance): string[] {
  const configured = node.entries("address-family").map(({ keys }) => keys.join(" "));
  const byDefault = node.entries("bgp-default").map(({ key }) => key.replace("-", " "));
  return [...new Set([BLOCKS.ipv4, ...configured, ...byDefault])];
}

/** `bgp default FAMILY`, which is on only for IPv4 unicast unless it is configured. */
export function isActiveByDefault({ node }: Instance, block: string): boolean {
  if (block === BLOCKS.ipv4) return !hasLine(node, "no-bgp-default-ipv4-unicast");
  return hasLine(node.at("bgp-default", block.replace(" ", "-")), "");
}

/** RFC 8212: an eBGP session without a filter exchanges no routes. */
export function requiresPolicies({ root, node }: Instance): boolean {
  if (root.value("frr-defaults") === "datacenter") return hasLine(node, "bgp-ebgp-requires-policy");
  return !hasLine(node, "no-bgp-ebgp-requires-policy");
}

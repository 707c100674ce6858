/** The instances of a routing protocol. */
import type { ReadRequest } from "../../family.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { isEos, routingInstances } from "./network.ts";

export function protocolsIn(instance: ConfigNode, identifier: string): ConfigNode[] {
  return instance.entries("protocols/protocol").filter(({ key }) => key.endsWith(`:${identifier}`));
}

export function allProtocols(
  request: ReadRequest,
  identifier: string,
): { protocol: ConfigNode; vrf: string | undefined }[] {
  return routingInstances(request).flatMap(({ instance, vrf }) =>
    protocolsIn(instance, identifier).map((protocol) => ({ protocol, vrf })),
  );
}

/** The model names a single instance DEFAULT; EOS names it after the protocol. */
export function staticName(root: ConfigNode, instance: ConfigNode): string {
  return protocolsIn(instance, "STATIC")[0]?.keys[1] ?? (isEos(root) ? "STATIC" : "DEFAULT");
}

/** In upper case, these are the identities. */
export const FAMILY_NAMES = {
  ipv4: "ipv4_unicast",
  ipv6: "ipv6_unicast",
  evpn: "l2vpn_evpn",
  vpnv4: "l3vpn_ipv4_unicast",
  vpnv6: "l3vpn_ipv6_unicast",
} as const;

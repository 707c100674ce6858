import type { ConfigNode } from "../../mapping/config-node.ts";

export const unsupported = { vrf: "the IETF modules do not bind this service to a VRF" };

/** Servers have arbitrary names, so an existing one is found by its address. */
export function serverEntry(parent: ConfigNode, leaf: string, address: string): ConfigNode {
  const name = parent.entries("server").find((each) => each.value(leaf) === address)?.key ?? address;
  const server = parent.for("servers").at("server", name).create().item();
  server.set(leaf, address);
  return server;
}

export const SYSTEM = "ietf-system:system";

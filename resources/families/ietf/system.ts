import type { ConfigNode } from "../../mapping/config-node.ts";
import { sourceAddressOf, sourceInterface } from "./interface.ts";

export const unsupported = { vrf: "the IETF modules do not bind this service to a VRF" };

/** Servers have arbitrary names, so an existing one is found by its address. */
export function serverEntry(parent: ConfigNode, leaf: string, address: string): ConfigNode {
  const name = parent.entries("server").find((each) => each.value(leaf) === address)?.key ?? address;
  const server = parent.for("servers").at("server", name).create().item();
  server.set(leaf, address);
  return server;
}

export const SYSTEM = "ietf-system:system";

/** The modules store the interface, which is read as its first address. */
export function setSource(root: ConfigNode, entry: ConfigNode, leaf: string, address: string | undefined): void {
  const name = sourceInterface(root, address);
  entry.set(leaf, name, "sourceAddress");
  if (name !== undefined && sourceAddressOf(root, name) !== address)
    root.deviates("sourceAddress", `the source is interface ${name}, which has other addresses too`);
}

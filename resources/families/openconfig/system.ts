import type { ReadRequest, ResourceRequest } from "../../family.ts";
import { plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { ownedEntry } from "./entries.ts";
import { addressKey } from "./found.ts";
import { defaultInstanceName, requireVrf } from "./network.ts";

export const SYSTEM = "openconfig-system:system";
export const SERVER = "servers/server";
export const INSTANCE = "config/network-instance";
export const SOURCE = "config/source-address";
export const notes = { vrf: "needs a network-instance leaf" };

/** Modules without the list lack the kind, not the field. */
export function serverEntry(parent: ConfigNode, list: string, key: string, address: string): ConfigNode {
  return ownedEntry(parent.for(parent.supports(list) ? "servers" : ""), list, {
    [key]: addressKey(parent, list, address),
  }).item();
}

/** In the resource's VRF. A server without a network instance is in that of its parent. */
export function onlyServers(
  request: ResourceRequest<{ readonly vrf?: string | undefined }>,
  path: string,
  list: string,
): void {
  const { root, spec } = request;
  const parent = root.at(`${SYSTEM}/${path}`);
  const names = spec.vrf === undefined ? ["default", defaultInstanceName(request)] : [spec.vrf];
  const inherits = names.includes(parent.value(INSTANCE) ?? "default");
  parent.exclusive([list], { leaf: INSTANCE, values: inherits ? ["", ...names] : names });
}

export function byVrf(
  request: ReadRequest,
  parent: ConfigNode,
  servers: readonly ConfigNode[],
): [string | undefined, ConfigNode[]][] {
  const main = defaultInstanceName(request);
  const groups = new Map<string | undefined, ConfigNode[]>();
  for (const server of servers) {
    const name = server.value(INSTANCE) ?? parent.value(INSTANCE);
    const vrf = name === main || name === "default" || name === "" ? undefined : name;
    groups.set(vrf, [...(groups.get(vrf) ?? []), server]);
  }
  return [...groups];
}

export function setSource(parent: ConfigNode, path: string, address: string | undefined): void {
  if (address !== undefined) parent.set(path, parent.spelled(path, address, plainAddress), "sourceAddress");
}

export function setVrf(root: ConfigNode, parent: ConfigNode, vrf: string | undefined): void {
  parent.set(INSTANCE, vrf, "vrf");
  if (vrf !== undefined) requireVrf(root, vrf);
}

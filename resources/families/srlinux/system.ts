import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, networkInstance, vrfOf } from "./network.ts";

export const SYSTEM = "srl_nokia-system:system";
export const notes = { vrf: "one for all servers" };

export function clientVrf(root: ConfigNode, config: ConfigNode): string | undefined {
  return vrfOf(root.at(INSTANCE, config.value("network-instance") ?? "default"));
}

/** Each client runs in one network instance. Moving it would cut off the servers that it already has. */
export function client(root: ConfigNode, name: string, vrf: string | undefined): ConfigNode {
  const config = root.at(`${SYSTEM}/${name}`);
  const instance = networkInstance(root, vrf).key;
  const present = config.value("network-instance") ?? instance;
  if (present === instance) return config.share("network-instance", instance);
  root.refuse(
    "InvalidArgument",
    "vrf",
    `${name} runs in network instance ${present}; set vrf: ${present}, or move it first`,
  );
  return config;
}

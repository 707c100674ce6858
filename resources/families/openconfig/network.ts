/** Network instances. */
import type { ReadRequest } from "../../family.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { sharedEntry } from "./entries.ts";
import { helper } from "./found.ts";

export const INSTANCES = "openconfig-network-instance:network-instances";

/** EOS is known by one of its augmentations. */
export function isEos(root: ConfigNode): boolean {
  return root.supports(`${INSTANCES}/network-instance/protocols/protocol/bgp/global/vpn-ipv4`);
}

/** The model recommends DEFAULT; the modules of EOS allow only `default`. */
export function defaultInstanceName({ root, providerConfig }: ReadRequest): string {
  const all = root.entries(`${INSTANCES}/network-instance`);
  const existing =
    all.find((each) => each.effective("config/type") === "DEFAULT_INSTANCE") ??
    all.find((each) => /^(?:DEFAULT|default)$/u.test(each.key) && !each.exists("config/type"));
  return configSchema.parse(providerConfig).defaultInstance ?? existing?.key ?? (isEos(root) ? "default" : "DEFAULT");
}

export function defaultInstance(request: ReadRequest): ConfigNode {
  return request.root.at(`${INSTANCES}/network-instance`, defaultInstanceName(request));
}

/** The existing instances that route. `vrf` is undefined for the default instance. */
export function routingInstances(request: ReadRequest): { instance: ConfigNode; vrf: string | undefined }[] {
  const main = defaultInstanceName(request);
  return request.root.entries(`${INSTANCES}/network-instance`).flatMap((instance) => {
    const vrf = instance.key === main ? undefined : instance.key;
    const isVrf = vrf !== "default" && /^(?:L3VRF|L2L3)$/u.test(instance.effective("config/type") ?? "L3VRF");
    return vrf === undefined || isVrf ? [{ instance, vrf }] : [];
  });
}

export function networkInstance(request: ReadRequest, vrf: string | undefined): ConfigNode {
  if (vrf !== undefined) return requireVrf(request.root, vrf);
  const instance = sharedEntry(request.root.at(INSTANCES), "network-instance", { name: defaultInstanceName(request) });
  helper(instance, "config/type", "DEFAULT_INSTANCE", !instance.exists());
  return instance;
}

export function requireVrf(root: ConfigNode, vrf: string): ConfigNode {
  return root.for("vrf").at(`${INSTANCES}/network-instance`, vrf).require(`VRF ${vrf}`, "config/name", "config/type");
}

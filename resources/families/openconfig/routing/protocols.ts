/** The instances of a routing protocol. */
import type { ReadRequest } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { configSchema } from "../config.ts";
import { INSTANCES } from "../network.ts";

/** EOS is known by an augmentation. */
export function isEos(root: ConfigNode): boolean {
  return root.supports(`${INSTANCES}/network-instance/protocols/protocol/bgp/global/vpn-ipv4`);
}

export function protocolsIn(instance: ConfigNode, identifier: string): ConfigNode[] {
  return instance.entries("protocols/protocol").filter(({ key }) => key.endsWith(`:${identifier}`));
}

export function allProtocols(
  { root, providerConfig }: ReadRequest,
  identifier: string,
): { protocol: ConfigNode; vrf: string | undefined }[] {
  const { defaultInstance } = configSchema.parse(providerConfig);
  return root.entries(`${INSTANCES}/network-instance`).flatMap((instance) => {
    const isDefault =
      instance.key === defaultInstance ||
      (instance.value("config/type")?.endsWith(":DEFAULT_INSTANCE") ?? /^default$/iu.test(instance.key));
    return protocolsIn(instance, identifier).map((protocol) => ({
      protocol,
      vrf: isDefault ? undefined : instance.key,
    }));
  });
}

/** The model names a single instance DEFAULT; EOS names it after the protocol. */
export function staticName(root: ConfigNode, instance: ConfigNode): string {
  return protocolsIn(instance, "STATIC")[0]?.keys[1] ?? (isEos(root) ? "STATIC" : "DEFAULT");
}

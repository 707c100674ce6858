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

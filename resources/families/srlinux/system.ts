import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, networkInstance, vrfOf } from "./network.ts";
import type { ResourceRequest } from "../../family.ts";
import type { DnsSpec, NtpSpec, SyslogSpec } from "../../kinds/system.ts";

export const SYSTEM = "srl_nokia-system:system";
export const notes = { vrf: "one for all servers" };

export function clientVrf(root: ConfigNode, config: ConfigNode): string | undefined {
  return vrfOf(root.at(INSTANCE, config.value("network-instance") ?? "default"));
}

const SERVERS = { ntp: "server", dns: "server-list", logging: "remote-server" } as const;

/** Each client runs in one network instance. Moving it would cut off the servers that the document does not list. */
export function client(
  { root, spec: { vrf, servers } }: Pick<ResourceRequest<NtpSpec | DnsSpec | SyslogSpec>, "root" | "spec">,
  name: keyof typeof SERVERS,
): ConfigNode {
  const config = root.at(`${SYSTEM}/${name}`);
  const instance = networkInstance(root, vrf).key;
  const present = config.value("network-instance") ?? instance;
  const listsAll = config.entries(SERVERS[name]).every(({ key }) => servers.some(({ address }) => address === key));
  if (present === instance || (vrf !== undefined && listsAll)) return config.share("network-instance", instance);
  root.refuse(
    "InvalidArgument",
    "vrf",
    `${name} runs in network instance ${present}; set vrf: ${present}, or move it first`,
  );
  return config;
}

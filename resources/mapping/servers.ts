/** What the mappings of NTP, DNS and Syslog share. */
import type { ResourceRequest, Unread } from "../family.ts";
import { named } from "../kinds/kind.ts";
import type { ConfigNode } from "./config-node.ts";

export const MIXED_SOURCES = "its servers have no common source address";
export const MIXED_SEVERITIES = "its servers have no common severity for all facilities";

/** A server that the kind cannot express. The others of its VRF are still read. */
export function unreadServer(node: ConfigNode, address: string, vrf: string | undefined, reason: string): Unread {
  return { ...named(address, vrf), nodes: [node], reason };
}

export function refuseTransport(root: ConfigNode, address: string, transport: string): void {
  root.refuse("InvalidArgument", "servers", `${address} is configured for ${transport.toUpperCase()}; delete it first`);
}

interface Servers {
  readonly servers: readonly { readonly address: string }[];
}

/** For fields that the family has in each server. A server that the document does not list keeps its own value. */
export function warnOfOthers<Spec extends Servers>(
  { root, spec, present, dropped }: ResourceRequest<Spec>,
  fields: readonly (keyof Spec & string)[],
): void {
  const known = new Set([...spec.servers.map(({ address }) => address), ...dropped("servers")]);
  const others = (present?.spec?.servers ?? []).map(({ address }) => address).filter((each) => !known.has(each));
  for (const field of others.length === 0 ? [] : fields)
    if (spec[field] !== undefined && spec[field] !== present?.spec?.[field])
      root.deviates(field, `${field} applies only to the listed servers, not to ${others.join(", ")}`);
}

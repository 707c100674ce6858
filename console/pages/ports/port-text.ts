/** The settings of a port as the cells of its row. */
import type { PortSettings } from "../../../contract/api/ports/routes.ts";

export const UNKNOWN = "unknown";

export function vlansText(port: PortSettings): string {
  const { unread, unreadVlans, mode, accessVlan, trunkVlans = "none", nativeVlan = 1, tag } = port;
  if (unread !== undefined) return UNKNOWN;
  if (mode === "access") return accessVlan === undefined ? "access" : `access ${String(accessVlan)}`;
  if (mode === "trunk") {
    const more = unreadVlans === undefined ? "" : " and others";
    const native = nativeVlan === 1 ? "" : `, native ${String(nativeVlan)}`;
    return `trunk ${listText(trunkVlans)}${more}${native}`;
  }
  if (tag !== undefined) return `tag ${String(tag)}`;
  return unreadVlans === undefined ? "" : UNKNOWN;
}

/** With spaces, so that a long list wraps. */
export function listText(ranges: string): string {
  return ranges.replaceAll(",", ", ");
}

export function addressText({ unread, unreadAddresses, addresses, vrf }: PortSettings): string {
  if (unread !== undefined) return UNKNOWN;
  const all = unreadAddresses === undefined ? addresses : [...addresses, UNKNOWN];
  return `${all.join(", ")}${vrf === undefined ? "" : ` in VRF ${vrf}`}`.trim();
}

export function descriptionText({ description = "" }: PortSettings): string {
  return description;
}

export function stateText({ enabled }: PortSettings): string {
  if (enabled === undefined) return UNKNOWN;
  return enabled ? "enabled" : "shut down";
}

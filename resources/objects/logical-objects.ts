/** The objects that exist only in the configuration, and that `onRemove: delete-object` therefore deletes. */
import type { KindName } from "../effects/config-change.ts";
import { ianaTypeOf, splitName } from "../kinds/interface.ts";
import type { StatusSubject } from "../status.ts";

export interface ObjectName<Kind extends string = string> extends StatusSubject {
  readonly kind: Kind;
}

/** Not listed: peers, routes and users, which are deleted whole with their entries, and device settings such as NTP. */
const LOGICAL_KINDS: ReadonlySet<string> = new Set<KindName>([
  "VRF",
  "EVPNInstance",
  "VLAN",
  "LAG",
  "Interface",
  "ACL",
  "OSPF",
  "ISIS",
  "BGP",
  "PrefixList",
  "CommunityList",
  "ASPathList",
  "RoutingPolicy",
  "BGPGroup",
]);

export function isLogical(object: ObjectName): object is ObjectName<KindName> {
  return LOGICAL_KINDS.has(object.kind) && !isPhysicalPort(object);
}

/** A name that suggests no other type counts as physical. */
export function isPhysicalPort({ kind, name }: ObjectName): boolean {
  if (kind !== "Interface") return false;
  const { port, unit } = splitName(name);
  return unit === 0 && ianaTypeOf(port) === "ethernetCsmacd";
}

/** The index of the Junos unit or SR Linux subinterface at this path. Undefined for any other node. */
export function unitIndex(path: string): string | undefined {
  return /\]\/(?:unit|subinterface)\[\w+='(\d+)'\]$/u.exec(path)?.[1];
}

/** The fields of an Interface that a configuration group or interface range may set. Each is unknown, while the rest is read. */
import type { InterfaceSpec } from "../../kinds/interface.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { withUnread } from "../../mapping/unread-fields.ts";
import { IP_MTUS, inheritedIpMtu } from "./inherited-fields.ts";
import { type Read, inheritedFrom, rangeOf, rangeOfUnit } from "./reading.ts";
import { SWITCHING } from "./switchport.ts";

type Reasons = Readonly<Record<string, string | undefined>>;

const VLAN_STATEMENTS = ["vlan", "interface-mode", "port-mode", "native-vlan-id"].map((each) => `${SWITCHING}/${each}`);
const MODES = ["interface-mode", "port-mode"].map((each) => `${SWITCHING}/${each}`);
export const TAGS = ["vlan-id", "vlan-tags", "vlan-id-list", "vlan-id-range"];

/** `unit` is unit 0 for the port itself. */
export function inheritedPortFields(root: ConfigNode, port: ConfigNode, unit: ConfigNode): Reasons {
  // Most devices have nothing to inherit from.
  if (!hasTemplates(root)) return {};
  const inUnit = (...paths: readonly string[]): string | undefined => unitSource(root, port, unit, paths);
  const isPort = unit.key === "0";
  const switched = unit.exists(SWITCHING) ? undefined : inUnit(SWITCHING, "family/bridge");
  return {
    enabled: inheritedDisable(root, port, unit),
    ipv4: inUnit("family/inet/address", "family/inet/dhcp", "family/inet/unnumbered-address"),
    ipv6: inUnit("family/inet6/address", "family/inet6/dhcpv6-client", "family/inet6/unnumbered-address"),
    vlan: unit.exists("vlan-id") ? undefined : inUnit(...TAGS),
    switchport: (isPort ? inheritedVlans(root, port) : undefined) ?? switched,
  };
}

/** A template adds to what a document states, so such a field stays unknown. */
export function withInherited(object: Read<InterfaceSpec>, reasons: Reasons): Read<InterfaceSpec> {
  if ("reason" in object || Object.values(reasons).every((each) => each === undefined)) return object;
  return withUnread({ ...object, staysUnread: true }, reasons);
}

export function inheritedMode(root: ConfigNode, port: ConfigNode, unit: ConfigNode): string | undefined {
  return MODES.some((path) => unit.exists(path)) ? undefined : unitSource(root, port, unit, MODES);
}

/** The MTU of an address family. */
export function inheritedUnitMtu(root: ConfigNode, port: ConfigNode, unit: ConfigNode): string | undefined {
  return inheritedIpMtu(root, unit) ?? (unit.exists(IP_MTUS[0]) ? undefined : rangeOfUnit(root, port, unit, IP_MTUS));
}

export function unitSource(
  root: ConfigNode,
  port: ConfigNode,
  unit: ConfigNode,
  paths: readonly string[],
): string | undefined {
  return inheritedFrom(root, unit, paths) ?? rangeOfUnit(root, port, unit, paths);
}

/** A stated field does not override what is inherited, so the plan says so, and the result is not checked. */
export function warnOfInheritedFields(root: ConfigNode, port: ConfigNode, unit: ConfigNode, spec: InterfaceSpec): void {
  const vlans = spec.switchport === undefined ? undefined : inheritedVlans(root, port);
  if (vlans !== undefined) root.deviates("switchport", `${vlans}, which may add to its mode and VLANs`);
  const disabled = spec.enabled === true ? disableSource(root, port, unit) : undefined;
  if (disabled !== undefined) root.deviates("enabled", `${disabled}, which may disable it`);
}

function hasTemplates(root: ConfigNode): boolean {
  return ["groups", "interfaces/interface-range"].some((list) => root.entries(`configuration/${list}`).length > 0);
}

function portSource(root: ConfigNode, port: ConfigNode, path: string): string | undefined {
  return inheritedFrom(root, port, [path]) ?? rangeOf(root, port.key, [path]);
}

function inheritedVlans(root: ConfigNode, port: ConfigNode): string | undefined {
  return portSource(root, port, "native-vlan-id") ?? unitSource(root, port, port.at("unit", 0), VLAN_STATEMENTS);
}

function disableSource(root: ConfigNode, port: ConfigNode, unit: ConfigNode): string | undefined {
  const ofPort = unit.key === "0" ? portSource(root, port, "disable") : undefined;
  return ofPort ?? unitSource(root, port, unit, ["disable"]);
}

/** An interface that is disabled itself is known to be so. */
function inheritedDisable(root: ConfigNode, port: ConfigNode, unit: ConfigNode): string | undefined {
  const isDisabled = unit.exists("disable") || (unit.key === "0" && port.exists("disable"));
  return isDisabled ? undefined : disableSource(root, port, unit);
}

/** `family ethernet-switching` on unit 0. */
import type { ResourceRequest } from "../../family.ts";
import { IP_VERSIONS } from "../../kinds/fields.ts";
import {
  ALL_VLANS,
  type InterfaceSpec,
  type Switchport,
  addsToTrunk,
  carriedVlans,
  isRouted,
} from "../../kinds/interface.ts";
import { parseVlans } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { deletedList, editEntries, editTrunk, trunkOf } from "../../mapping/trunk-vlans.ts";
import { INSTANCE, allVlans, isMacVrf, macVrfOf, requireVlans, vlanNamed, vlansWithId } from "./network.ts";
import { keysOf, unitName, unknownStatement } from "./reading.ts";
import { releaseUnit } from "./unit-references.ts";

export const INET = { ipv4: "inet", ipv6: "inet6" } as const;
export const SWITCHING = "family/ethernet-switching";

/** A member is the name of a VLAN, an ID or a range. */
function idsOf(root: ConfigNode, member: string): number[] | undefined {
  const vlan = vlanNamed(root, member);
  if (!vlan.exists()) return member === "default" ? [1] : parseVlans(member);
  return parseVlans(vlan.value("vlan-id") ?? keysOf(vlan, "vlan-id-list").join());
}

/** Releases before ELS call it `port-mode`. */
function modeLeaf(switching: ConfigNode): string {
  return switching.exists("port-mode") ? "port-mode" : "interface-mode";
}

export function isTrunk(port: ConfigNode): boolean {
  const switching = port.at("unit", 0).at(SWITCHING);
  return switching.value(modeLeaf(switching)) === "trunk";
}

function nativeLeaf(port: ConfigNode): ConfigNode {
  const switching = port.at("unit", 0).at(SWITCHING);
  return (switching.exists("port-mode") ? switching : port).at("native-vlan-id");
}

function nativeVlanOf(root: ConfigNode, port: ConfigNode): number | undefined {
  const native = nativeLeaf(port).value("");
  return native === undefined ? undefined : idsOf(root, native)?.[0];
}

/** A string says why the kind cannot express it. */
export function readSwitchport(root: ConfigNode, port: ConfigNode): Switchport | string | undefined {
  const switching = port.at("unit", 0).at(SWITCHING);
  if (!switching.exists()) return undefined;
  const mode = switching.value(modeLeaf(switching)) ?? "access";
  const members = keysOf(switching, "vlan/members");
  const unknown = members.find((member) => member !== "all" && idsOf(root, member) === undefined);
  if (unknown !== undefined) return `its VLAN ${unknown} has no ID`;
  const ids = [...new Set(members.flatMap((member) => idsOf(root, member) ?? []))].sort((a, b) => a - b);
  if (mode === "trunk") {
    if (members.length === 0) return "it is a trunk without VLAN members";
    return { mode, vlans: members.includes("all") ? "all" : ids, nativeVlan: nativeVlanOf(root, port) };
  }
  if (mode !== "access") return `its mode is ${mode}`;
  if (ids.length > 1 || members.includes("all")) return "it is an access port with several VLANs";
  return { mode, vlan: ids[0] ?? idsOf(root, "default")?.[0] };
}

/** The port names no VLAN, and the default VLAN has no entry for which a new port could wait. */
export function isInImplicitVlan(root: ConfigNode, port: ConfigNode): boolean {
  const switching = port.at("unit", 0).at(SWITCHING);
  return switching.exists() && keysOf(switching, "vlan/members").length === 0 && !vlanNamed(root, "default").exists();
}

export function setSwitchport(request: ResourceRequest<InterfaceSpec>, port: ConfigNode, isInherited: boolean): void {
  const [root, { switchport }] = [request.root.for("switchport"), request.spec];
  const unit = port.at("unit", 0);
  const switching = unit.at(SWITCHING);
  const wasTrunk = isTrunk(port);
  if (switchport === undefined) {
    if (wasTrunk && deletedList(request).length > 0) setTrunkVlans(request, port);
    // Junos does not commit it on an untagged port.
    if (wasTrunk && isRouted(request.spec) && port.exists("native-vlan-id")) port.remove("native-vlan-id");
    return;
  }
  for (const version of IP_VERSIONS) unit.remove(`family/${INET[version]}`);
  // Switching also excludes the other families, such as iso and mpls.
  if (!switching.exists())
    for (const family of unit.at("family").children())
      if (!/^(?:inet6?$|apply-)/u.test(family.name) && !family.isDeleted)
        root.refuse("InvalidArgument", "switchport", `${port.key}.0 has family ${family.name}; delete that first`);
  const present = readSwitchport(root, port);
  if (typeof present === "object" && addsToTrunk(switchport, present)) switching.share(modeLeaf(switching), "trunk");
  else if (switchport.mode === "trunk" || !switching.exists() || switching.exists(modeLeaf(switching)) || isInherited)
    switching.set(modeLeaf(switching), switchport.mode);
  else switching.create();
  if (switchport.mode === "access") {
    if (wasTrunk && nativeLeaf(port).exists()) nativeLeaf(port).remove();
    setAccessVlan(root, switching, switchport.vlan, wasTrunk);
    return;
  }
  const isNativeSet = switchport.nativeVlan === nativeVlanOf(root, port);
  if (switchport.nativeVlan !== undefined)
    nativeLeaf(port).set("", isNativeSet ? nativeLeaf(port).value("") : switchport.nativeVlan);
  const isOpen = switchport.vlans === undefined && deletedList(request).length === 0;
  if (isOpen && !wasTrunk && !isInherited) allowAll(switching);
  else if (isOpen && keysOf(switching, "vlan/members").includes("all")) switching.share("vlan/members", "all");
  else setTrunkVlans(request, port);
}

function allowAll(switching: ConfigNode): void {
  switching.set("vlan/members", "all");
  if (!keysOf(switching, "vlan/members").includes("all"))
    for (const member of switching.entries("vlan/members")) member.remove();
}

function setTrunkVlans(request: ResourceRequest<InterfaceSpec>, port: ConfigNode): void {
  const root = request.root.for("switchport");
  const switching = port.at("unit", 0).at(SWITCHING);
  const entries = switching
    .entries("vlan/members")
    .map((node) => ({ node, ids: node.key === "all" ? ALL_VLANS : (idsOf(root, node.key) ?? []) }));
  const edit = editTrunk(request, {
    ...{ isTrunk: isTrunk(port), carried: entries.flatMap(({ ids }) => ids), nativeVlan: nativeVlanOf(root, port) },
    areReplaced: false,
  });
  if (edit.wanted.size === ALL_VLANS.length) {
    if (trunkOf(request.spec) !== undefined) allowAll(switching);
    return;
  }
  const list = switching.at("vlan/members");
  for (const { node, ids } of entries)
    if (ids.some((id) => edit.wanted.has(id))) vlanNamed(root, node.key).dependOn("vlan-id");
  const missing = editEntries(request, edit, { list, entries, separator: "-" });
  for (const { key } of requireVlans(root, missing)) list.set("", key);
}

/** An access port has one member, or none for the default VLAN. */
function setAccessVlan(root: ConfigNode, switching: ConfigNode, vlan: number | undefined, wasTrunk: boolean): void {
  if (vlan === undefined && !wasTrunk) return;
  const members = switching.entries("vlan/members");
  const isVlan = (member: string): boolean => vlan !== undefined && idsOf(root, member)?.join() === String(vlan);
  const kept = members.find(({ key }) => isVlan(key));
  for (const member of members) if (member !== kept) member.remove();
  if (vlan === undefined || (switching.exists() && members.length === 0 && isVlan("default"))) return;
  if (kept !== undefined) vlanNamed(root, kept.key).dependOn("vlan-id");
  for (const { key } of kept ? [kept] : requireVlans(root, [vlan])) switching.set("vlan/members", key);
}

/** Deletes a unit that has only the factory settings of a switch. False if it has more. */
export function removeFactoryUnit(root: ConfigNode, port: ConfigNode, unit: ConfigNode, field: string): boolean {
  const isFactory =
    unknownStatement(unit, /^family\/ethernet-switching(?:$|\/storm-control|\/vlan\/members$)/u) === undefined &&
    keysOf(unit, `${SWITCHING}/vlan/members`).every((member) => member === "default");
  if (isFactory) unit.remove();
  if (isFactory && unit.key === "0") releaseUnit(root, port.key, field);
  return isFactory;
}

/** For more, reading the device's VLANs once is faster than looking for each. */
const MANY_VLANS = 100;

/** The MAC-VRFs of a switchport's VLANs, with undefined for the default switch. */
export function switchesOf(root: ConfigNode, switchport: Switchport | undefined): (string | undefined)[] {
  if (switchport === undefined || !root.entries(INSTANCE).some(isMacVrf)) return [];
  const ids = new Set(carriedVlans(switchport));
  const vlans =
    ids.size > MANY_VLANS
      ? allVlans(root).filter((vlan) => ids.has(vlan.number("vlan-id") ?? 0))
      : [...ids].flatMap((id) => vlansWithId(root, id));
  return [...new Set(vlans.map(macVrfOf))];
}

/** A unit is switched in one instance. `present` is its entry in any. */
export function joinMacVrf(
  { root, spec, exclusive, dropped, present: before }: ResourceRequest<InterfaceSpec>,
  present: { readonly instance: ConfigNode; readonly entry: ConfigNode } | undefined,
): void {
  const [wanted, old] = [spec.switchport, before?.spec?.switchport];
  const kept =
    wanted?.mode === "trunk" && old?.mode === "trunk" && exclusive !== true
      ? carriedVlans(old).filter((id) => !dropped("switchport.vlans").includes(String(id)))
      : [];
  const switches = switchesOf(root, wanted && { mode: "trunk", vlans: [...carriedVlans(wanted), ...kept] });
  const [name] = switches;
  if (switches.length > 1)
    root.refuse(
      "UnsupportedField",
      "switchport",
      "its VLANs are in several MAC-VRFs or switches; Junos needs a unit for each, which a Native resource can state",
    );
  if (switches.length === 0) return;
  if (present !== undefined && isMacVrf(present.instance) && present.instance.key !== name)
    present.entry.for("switchport").remove();
  if (name !== undefined)
    root
      .for("switchport")
      .at(INSTANCE, name)
      .require(`MAC-VRF ${name}`, "instance-type")
      .at("interface", unitName(spec.name))
      .create()
      .item();
}

/** A switchport is a port with bridged subinterfaces, one for each VLAN. */
import { type Switchport, carriedVlans } from "../../kinds/interface.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { type Instances, TAG } from "./network.ts";

const UNTAGGED = "vlan/encap/untagged";

export function isBridged(subinterface: ConfigNode): boolean {
  return subinterface.effective("type") === "bridged";
}

export function isTagging(port: ConfigNode): boolean {
  return port.value("vlan-tagging") === "true";
}

export function nameIn(port: ConfigNode, subinterface: ConfigNode): string {
  return `${port.key}.${subinterface.key}`;
}

/** The VLAN that a subinterface of a trunk carries, unless it translates the tag or matches several. */
export function trunkVlan(port: ConfigNode, subinterface: ConfigNode, instances: Instances): number | undefined {
  const id = instances.vlanOf(nameIn(port, subinterface));
  return subinterface.exists(UNTAGGED) || subinterface.number(TAG) === id ? id : undefined;
}

export function readSwitchport(port: ConfigNode, instances: Instances): Switchport | undefined {
  const bridged = port.entries("subinterface").filter(isBridged);
  const [first] = bridged;
  if (first === undefined) return undefined;
  if (!isTagging(port)) return { mode: "access", vlan: instances.vlanOf(nameIn(port, first)) };
  const vlans = [...new Set(bridged.flatMap((each) => trunkVlan(port, each, instances) ?? []))].sort((a, b) => a - b);
  const untagged = bridged.find((each) => each.exists(UNTAGGED));
  return {
    mode: "trunk",
    vlans: vlans.length > 0 ? vlans : undefined,
    nativeVlan: untagged && trunkVlan(port, untagged, instances),
  };
}

/** Returns the subinterfaces of the VLANs that the spec names. */
export function setSwitchport(port: ConfigNode, switchport: Switchport, instances: Instances): ConfigNode[] {
  if (switchport.mode === "trunk") return setTrunk(port, switchport, instances);
  const present = port.entries("subinterface");
  const subinterface = present.find(isBridged) ?? port.at("subinterface", 0);
  const obstacle = present.find((each) => each.exists("vlan/encap") || isInRoutedUse(port, each, instances));
  if (obstacle !== undefined) refuseFor(port, obstacle, "switchport", "an access port");
  if (!isBridged(subinterface) || port.exists("vlan-tagging")) port.share("vlan-tagging", false);
  if (switchport.vlan !== undefined)
    instances.joinVlan("switchport", switchport.vlan, nameIn(port, subinterface), true);
  else if (!isBridged(subinterface))
    port.refuse("InvalidArgument", "switchport", "SR Linux has no default VLAN; give vlan");
  return [subinterface.share().share("type", "bridged")];
}

/** Allows no other bridged subinterfaces, and takes the present ones out of their MAC-VRFs. */
export function onlyBridged(port: ConfigNode, listed: readonly ConfigNode[], instances: Instances): void {
  port.exclusive(["subinterface"], { leaf: "type", values: ["bridged"] });
  const keys = new Set(listed.map(({ key }) => key));
  for (const each of port.entries("subinterface"))
    if (isBridged(each) && !keys.has(each.key))
      instances.bridged.get(nameIn(port, each))?.entry.for("switchport").remove();
}

/** A subinterface without an encapsulation cannot stay on a port with VLAN tagging. */
export function enableTagging(port: ConfigNode, field: string, retagged?: ConfigNode): void {
  const isUntagged = (each: ConfigNode): boolean => each.key !== retagged?.key && !each.exists("vlan/encap");
  const obstacle = isTagging(port) ? undefined : port.entries("subinterface").find(isUntagged);
  if (obstacle !== undefined) refuseFor(port, obstacle, field, "VLAN tagging");
  port.share("vlan-tagging", true);
}

function setTrunk(port: ConfigNode, trunk: Switchport & { mode: "trunk" }, instances: Instances): ConfigNode[] {
  const present = port.entries("subinterface");
  const ids = carriedVlans(trunk);
  if (trunk.vlans === "all" || (ids.length === 0 && !present.some(isBridged)))
    port.refuse("UnsupportedField", "switchport", "an SR Linux trunk cannot carry all VLANs; list them in vlans");
  enableTagging(port, "switchport");
  const byVlan = new Map(present.map((each) => [each.number(TAG), each]));
  const untagged = present.find((each) => each.exists(UNTAGGED));
  if (untagged !== undefined) byVlan.set(trunkVlan(port, untagged, instances) ?? trunk.nativeVlan, untagged);
  return ids.map((id) => {
    const subinterface = byVlan.get(id) ?? port.at("subinterface", id);
    const isTaken = byVlan.has(id) ? !isBridged(subinterface) : subinterface.exists("vlan/encap");
    if (isTaken) refuseFor(port, subinterface, "switchport", `VLAN ${String(id)}`);
    instances.joinVlan("switchport", id, nameIn(port, subinterface));
    subinterface.share().share("type", "bridged");
    if (id !== trunk.nativeVlan && subinterface !== untagged) return subinterface.share(TAG, id);
    if (untagged !== undefined && subinterface !== untagged) refuseFor(port, untagged, "switchport", "the native VLAN");
    if (subinterface.exists(TAG)) subinterface.remove("vlan/encap/single-tagged");
    return subinterface.share(UNTAGGED);
  });
}

function isInRoutedUse(port: ConfigNode, subinterface: ConfigNode, instances: Instances): boolean {
  const hasIp = subinterface.exists("ipv4") || subinterface.exists("ipv6");
  return (
    !isBridged(subinterface) && (hasIp || subinterface.key !== "0" || instances.routed.has(nameIn(port, subinterface)))
  );
}

function refuseFor(port: ConfigNode, subinterface: ConfigNode, field: string, wanted: string): void {
  const name = `${isBridged(subinterface) ? "switchport" : "routed"} subinterface ${nameIn(port, subinterface)}`;
  port.refuse("InvalidArgument", field, `the ${name} conflicts with ${wanted}; delete it first`);
}

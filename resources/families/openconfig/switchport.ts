/** The `switched-vlan` settings of a port. */
import { type Switchport, addsToTrunk, carriedVlans } from "../../kinds/interface.ts";
import { parseVlans } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { holds } from "./found.ts";

const VLAN_COUNT = 4094;

export function switchedVlan(port: ConfigNode, type: string): ConfigNode {
  return port.at(`${type.endsWith("ieee8023adLag") ? "aggregation" : "ethernet"}/switched-vlan/config`);
}

/** A trunk without a list carries every VLAN. An entry of the list may be a range, `10..12`. */
export function switchportOf(config: ConfigNode): Switchport | undefined {
  const mode = config.value("interface-mode") ?? (config.exists("access-vlan") ? "ACCESS" : undefined);
  if (mode === "ACCESS") return { mode: "access", vlan: config.number("access-vlan") };
  if (mode !== "TRUNK") return undefined;
  const list = config.entries("trunk-vlans").map(({ key }) => key);
  const ids = parseVlans(list.join());
  const vlans = list.length === 0 || ids?.length === VLAN_COUNT ? "all" : ids;
  return { mode: "trunk", vlans, nativeVlan: config.number("native-vlan") };
}

export function setSwitchport(config: ConfigNode, switchport: Switchport, isExclusive: boolean): void {
  const mode = switchport.mode.toUpperCase();
  const present = switchportOf(config);
  if (addsToTrunk(switchport, present)) config.share("interface-mode", mode);
  else if (present?.mode !== switchport.mode || holds(config, "interface-mode", mode))
    config.set("interface-mode", mode);
  if (switchport.mode === "access") {
    config.set("access-vlan", switchport.vlan);
    return;
  }
  const { vlans, nativeVlan } = switchport;
  config.set("native-vlan", nativeVlan);
  const entries = config.entries("trunk-vlans").map((entry) => ({ entry, ids: parseVlans(entry.key) ?? [] }));
  const listed = new Set(entries.flatMap(({ ids }) => ids));
  if (vlans === "all" && listed.size < VLAN_COUNT) config.at("trunk-vlans").only();
  if (vlans === "all" || (vlans === undefined && entries.length === 0)) return;
  // A list that already leaves out the native VLAN does so on purpose.
  const omitsNative =
    entries.length > 0 && nativeVlan === config.number("native-vlan") && !config.wasOwn("trunk-vlans", nativeVlan);
  const wanted = new Set(omitsNative ? vlans : carriedVlans(switchport));
  if (isExclusive && vlans !== undefined) {
    if (nativeVlan !== undefined && listed.has(nativeVlan)) wanted.add(nativeVlan);
    const kept = entries.filter(({ ids }) => ids.every((id) => wanted.has(id)));
    for (const { entry } of kept) config.set("trunk-vlans", entry.key);
    for (const id of kept.flatMap(({ ids }) => ids)) wanted.delete(id);
    for (const id of wanted) config.set("trunk-vlans", id);
    return;
  }
  for (const { entry, ids } of entries.filter((each) => each.ids.some((id) => wanted.has(id)))) {
    if (ids.every((id) => wanted.has(id))) config.set("trunk-vlans", entry.key);
    else entry.dependOn("");
  }
  for (const id of wanted) if (!listed.has(id)) config.set("trunk-vlans", id);
}

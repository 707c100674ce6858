/** The `switched-vlan` settings of a port. */
import type { ResourceRequest } from "../../family.ts";
import { type InterfaceSpec, type Switchport, ALL_VLANS, addsToTrunk } from "../../kinds/interface.ts";
import { parseVlans } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { deletedList, editEntries, editTrunk } from "../../mapping/trunk-vlans.ts";
import { holds } from "./found.ts";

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
  const vlans = list.length === 0 || ids?.length === ALL_VLANS.length ? "all" : ids;
  return { mode: "trunk", vlans, nativeVlan: config.number("native-vlan") };
}

export function setSwitchport(config: ConfigNode, request: ResourceRequest<InterfaceSpec>): void {
  const { switchport } = request.spec;
  const present = switchportOf(config);
  if (switchport === undefined) {
    if (present?.mode === "trunk" && deletedList(request).length > 0) setTrunkVlans(config, request);
    return;
  }
  const mode = switchport.mode.toUpperCase();
  if (addsToTrunk(switchport, present)) config.share("interface-mode", mode);
  else if (present?.mode !== switchport.mode || holds(config, "interface-mode", mode))
    config.set("interface-mode", mode);
  if (switchport.mode === "access") config.set("access-vlan", switchport.vlan);
  else {
    config.set("native-vlan", switchport.nativeVlan);
    setTrunkVlans(config, request);
  }
}

function setTrunkVlans(config: ConfigNode, request: ResourceRequest<InterfaceSpec>): void {
  const list = config.at("trunk-vlans");
  const listed = config.entries("trunk-vlans").map((node) => ({ node, ids: parseVlans(node.key) ?? [] }));
  const entries = listed.length > 0 ? listed : [{ node: undefined, ids: ALL_VLANS }];
  const carried = [...new Set(entries.flatMap(({ ids }) => ids))];
  const edit = editTrunk(request, {
    ...{ isTrunk: switchportOf(config)?.mode === "trunk", carried, nativeVlan: config.number("native-vlan") },
    areReplaced: listed.length === 0,
  });
  if (edit.wanted.size < ALL_VLANS.length)
    for (const id of editEntries(request, edit, { list, entries, separator: ".." })) list.set("", id);
  else if (request.spec.switchport !== undefined && carried.length < ALL_VLANS.length) list.only();
}

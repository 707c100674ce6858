import type { ConfigNode, EntryKeys } from "../../mapping/config-node.ts";
import type { Scalar } from "../../mapping/location.ts";
import { grouped } from "../../../model/grouped.ts";
import { splitName } from "../../kinds/interface.ts";

export const INSTANCE = "configuration/routing-instances/instance";
export const INTERFACE = "configuration/interfaces/interface";
export const VLAN = "configuration/vlans/vlan";

/** The default instance is the top of the configuration. */
export function routingInstance(root: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf === undefined) return root.at("configuration");
  const essentials = [
    "instance-type",
    "route-distinguisher/rd-type",
    "vrf-target/community",
    "vrf-target/import",
    "vrf-target/export",
  ];
  return root
    .for("vrf")
    .at(INSTANCE, vrf)
    .require(`VRF ${vrf}`, ...essentials);
}

export interface Instance {
  readonly node: ConfigNode;
  readonly vrf: string | undefined;
}

/** The default instance and all others. */
export function instancesOf(root: ConfigNode): Instance[] {
  const others = root.entries(INSTANCE).map((node) => ({ node, vrf: node.key }));
  return [{ node: root.at("configuration"), vrf: undefined }, ...others];
}

/** The other types bridge, or have no interfaces. */
export function isVrf(instance: ConfigNode): boolean {
  return ["vrf", "virtual-router", undefined].includes(instance.value("instance-type"));
}

export function requireVlans(root: ConfigNode, ids: readonly number[]): ConfigNode[] {
  return ids.flatMap((id) => {
    const vlan = vlansWithId(root, id).at(-1);
    if (vlan === undefined) root.at(VLAN).waitFor(`VLAN ${String(id)}`);
    vlan?.dependOn("vlan-id");
    return vlan ?? [];
  });
}

export function policyStatement(root: ConfigNode, name: string): ConfigNode {
  return root.at("configuration/policy-options/policy-statement", name);
}

export function unitOf(root: ConfigNode, name: string): ConfigNode {
  const { port, unit } = splitName(name);
  return root.at(INTERFACE, port).at("unit", unit);
}

export function isMacVrf(instance: ConfigNode): boolean {
  return instance.value("instance-type") === "mac-vrf";
}

/** Those of the default switch, and those of MAC-VRFs whose name and ID no other VLAN has. */
export function allVlans(root: ConfigNode): ConfigNode[] {
  const [own, others] = [
    root.entries(VLAN),
    root
      .entries(INSTANCE)
      .filter(isMacVrf)
      .flatMap((each) => each.entries("vlans/vlan")),
  ];
  if (others.length === 0) return own;
  const [ids, names] = [
    grouped([...own, ...others], (each) => each.value("vlan-id") ?? ""),
    grouped([...own, ...others], ({ key }) => key),
  ];
  return [
    ...own,
    ...others.filter((each) => ids.get(each.value("vlan-id") ?? "")?.length === 1 && names.get(each.key)?.length === 1),
  ];
}

/** In the default switch, and in routing instances. */
export const VLAN_LISTS = [VLAN, `${INSTANCE}/vlans/vlan`];

/** The same keys for the entries of several lists. */
export function inLists(
  lists: readonly string[],
  keysOf: EntryKeys["keysOf"],
): (root: ConfigNode, key: Scalar) => ConfigNode[] {
  const indexes = lists.map((list) => ({ list, keysOf }));
  return (root, key) => indexes.flatMap((index) => root.entriesBy(index, key));
}

const entriesWithId = inLists(VLAN_LISTS, (vlan) => [vlan.value("vlan-id") ?? ""]);
export const vlanEntriesNamed = inLists(VLAN_LISTS, ({ key }) => [key]);

function isInSwitch(vlan: ConfigNode): boolean {
  return macVrfOf(vlan) === undefined || isMacVrf(vlan.parent.parent);
}

/** It is one of `allVlans`. */
export function isKnownVlan(root: ConfigNode, vlan: ConfigNode): boolean {
  if (macVrfOf(vlan) === undefined) return true;
  const isAlone = (all: readonly ConfigNode[]): boolean => all.filter(isInSwitch).length === 1;
  return (
    isInSwitch(vlan) &&
    isAlone(entriesWithId(root, vlan.value("vlan-id") ?? "")) &&
    isAlone(vlanEntriesNamed(root, vlan.key))
  );
}

/** Those of `allVlans`. */
export function vlansWithId(root: ConfigNode, id: number): ConfigNode[] {
  return entriesWithId(root, id).filter((each) => isKnownVlan(root, each));
}

export function vlanNamed(root: ConfigNode, name: string): ConfigNode {
  const own = root.at(VLAN, name);
  if (own.exists() || /^\d/u.test(name)) return own;
  return vlanEntriesNamed(root, name).find((each) => isKnownVlan(root, each)) ?? own;
}

export function findVlan(root: ConfigNode, id: number): ConfigNode | undefined {
  return vlansWithId(root, id)[0];
}

/** The name of a VLAN's MAC-VRF. Undefined in the default switch. */
export function macVrfOf({ path }: ConfigNode): string | undefined {
  const instance = path.at(-3);
  return instance?.kind === "entry" ? instance.keys[0]?.value : undefined;
}

import { type Switchport, carriedVlans } from "../../kinds/interface.ts";
import { parseVlans, vlanRanges } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { formsInUse, keep, leavesOf, setUnlessDefault } from "./values.ts";

export const SWITCHPORT = "switchport-conf/switchport";
const DEFAULT_VLAN = 1;
const ALL_VLANS = Array.from({ length: 4094 }, (_, index) => index + 1);
const NATIVE_VLAN = ["vlan/vlan-id", "vlan-id/vlan-id", "vlan-config/vlan-id", "vlan"];

type Trunk = Extract<Switchport, { mode: "trunk" }>;

function forms(port: ConfigNode, ...paths: readonly string[]): ConfigNode[] {
  const [newest = "", ...older] = ["switchport-config/switchport", "switchport"].flatMap((container) =>
    paths.map((path) => `${container}/${path}`),
  );
  return formsInUse(port, newest, ...older);
}

const modes = (port: ConfigNode): ConfigNode[] => forms(port, "mode");
const accessVlans = (port: ConfigNode): ConfigNode[] => forms(port, "access/vlan/vlan");
const allowedLists = (port: ConfigNode): ConfigNode[] => forms(port, "trunk/allowed/vlan-v2", "trunk/allowed/vlan");

/** `vlan` is a leaf in some releases and a container in others. */
function nativeVlans(port: ConfigNode): ConfigNode[] {
  const leafs = forms(port, ...NATIVE_VLAN.map((path) => `trunk/native/${path}`)).filter(
    (node) => node.children().length === 0,
  );
  return leafs.length > 0 ? leafs : forms(port, ...NATIVE_VLAN.slice(0, -1).map((path) => `trunk/native/${path}`));
}

export function hasSwitchportSettings(port: ConfigNode): boolean {
  const settings = [...modes(port), ...accessVlans(port), ...allowedLists(port)];
  return port.value(SWITCHPORT) !== "false" && settings.some((node) => leavesOf(node).size > 0);
}

export function vlanSettings(port: ConfigNode): ConfigNode[] {
  const settings = [...accessVlans(port), ...allowedLists(port), ...nativeVlans(port)];
  return port.value(SWITCHPORT) === "false" ? [] : settings.filter((node) => leavesOf(node).size > 0);
}

/** Undefined for a port that negotiates its mode or has another one. */
export function readSwitchport(port: ConfigNode): Switchport | undefined {
  const [mode] = modes(port);
  if (port.value(SWITCHPORT) === "false") return undefined;
  if (mode?.exists("access") === true) return { mode: "access", vlan: vlanIn(accessVlans(port)) };
  if (mode?.exists("trunk") !== true) return undefined;
  const allowed = allowedVlans(port);
  const vlans = allowed?.length === ALL_VLANS.length ? "all" : allowed?.length === 0 ? undefined : allowed;
  return { mode: "trunk", vlans, nativeVlan: vlanIn(nativeVlans(port)) };
}

function vlanIn([leaf]: readonly ConfigNode[]): number | undefined {
  return leaf?.exists() === true ? leaf.number("") : DEFAULT_VLAN;
}

/** IOS continues a long list in `add` lines. Undefined if a list is in an unknown notation. */
function allowedVlans(port: ConfigNode): number[] | undefined {
  const leaves = allowedLists(port)
    .slice(0, 1)
    .flatMap((list) => [...leavesOf(list)]);
  const listed = (pattern: RegExp): number[] | undefined => {
    const texts = leaves.flatMap(([path, values]) => (pattern.test(path) ? values : []));
    return texts.length === 0 ? [] : parseVlans(texts.join());
  };
  const [included, excluded] = [listed(/(?:vlans|add)$/u), listed(/^(?:except|remove)$/u)];
  if (included === undefined || excluded === undefined) return undefined;
  const isRestricted = leaves.some(([path]) => /^(?:vlan-choices\/)?(?:vlans|none)$/u.test(path));
  const without = new Set(excluded);
  return (isRestricted ? included : ALL_VLANS).filter((id) => !without.has(id));
}

export function setSwitchport(port: ConfigNode, switchport: Switchport): void {
  if (port.exists(SWITCHPORT)) port.share(SWITCHPORT, true);
  for (const mode of modes(port).map((each) => each.only().at(switchport.mode)))
    if (switchport.mode === "trunk" && switchport.vlans === undefined) mode.share();
    else mode.create();
  if (switchport.mode === "access") {
    for (const leaf of accessVlans(port)) setUnlessDefault(leaf, switchport.vlan, DEFAULT_VLAN);
    return;
  }
  if (switchport.vlans !== undefined) setAllowedVlans(port, switchport);
  for (const leaf of nativeVlans(port)) setUnlessDefault(leaf, switchport.nativeVlan, DEFAULT_VLAN);
}

function setAllowedVlans(port: ConfigNode, trunk: Trunk): void {
  const present = allowedVlans(port);
  const { nativeVlan = 0 } = trunk;
  // A trunk that drops its native VLAN does so on purpose.
  const dropsNative = nativeVlan === vlanIn(nativeVlans(port)) && present?.includes(nativeVlan) === false;
  const wanted =
    trunk.vlans === "all" ? ALL_VLANS : carriedVlans(dropsNative ? { ...trunk, nativeVlan: undefined } : trunk);
  for (const list of allowedLists(port)) {
    const leaf = list.firstOf("vlan-choices/vlans", "vlans");
    if (present?.join() === wanted.join() && leavesOf(list).size > 0) keep(list);
    else if (wanted.length < ALL_VLANS.length) {
      list.only();
      leaf.set("", vlanRanges(wanted));
    } else {
      list.only();
      leaf.remove();
    }
  }
}

import type { ResourceRequest } from "../../family.ts";
import {
  type InterfaceSpec,
  type Switchport,
  type Trunk,
  ALL_VLANS,
  addsToTrunk,
  switchportText,
} from "../../kinds/interface.ts";
import { parseVlans, vlanRanges } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { type TrunkEdit, deletedList, editTrunk, trunkOf } from "../../mapping/trunk-vlans.ts";
import { formsInUse, keep, leavesOf, setUnlessDefault } from "./values.ts";
import { native } from "./native.ts";

export const SWITCHPORT = "switchport-conf/switchport";
const CONTAINERS = ["switchport-config/switchport", "switchport"];
/** The nodes that a port channel passes on to its members. */
export const PASSED_ON = [SWITCHPORT, ...CONTAINERS];
const DEFAULT_VLAN = 1;
const NATIVE_VLAN = ["vlan/vlan-id", "vlan-id/vlan-id", "vlan-config/vlan-id", "vlan"];

type Request = ResourceRequest<InterfaceSpec>;

function forms(port: ConfigNode, ...paths: readonly string[]): ConfigNode[] {
  const [newest = "", ...older] = CONTAINERS.flatMap((container) => paths.map((path) => `${container}/${path}`));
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

/** `no switchport` deletes all `switchport` commands of the port. */
export function dropSwitchport(port: ConfigNode): void {
  for (const container of CONTAINERS) port.drop(container);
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
  return { mode: "trunk", vlans: vlansOf(allowedVlans(port)), nativeVlan: vlanIn(nativeVlans(port)) };
}

function vlansOf(ids: readonly number[] | undefined): Trunk["vlans"] {
  return ids === undefined || ids.length === 0 ? undefined : ids.length === ALL_VLANS.length ? "all" : [...ids];
}

/** Why `readSwitchport` does not give all VLANs of the port. */
export function unreadVlans(port: ConfigNode): string | undefined {
  const mode = readSwitchport(port)?.mode;
  if (mode === undefined && hasSwitchportSettings(port)) return "its switchport mode is neither access nor trunk";
  return mode === "trunk" && allowedVlans(port) === undefined
    ? "its allowed VLANs have an unknown notation"
    : undefined;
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

/** Names a template from which the port may get its description or a VLAN setting that it does not state itself. */
export function templateOf(root: ConfigNode, port: ConfigNode): string | undefined {
  const bound = port.entries("source/template/template-name");
  if (bound.length === 0) return undefined;
  const mode = readSwitchport(port)?.mode;
  const isStated = (leafs: readonly ConfigNode[]): boolean => leafs.some((leaf) => leaf.exists());
  const open = Object.entries({
    description: !port.exists("description"),
    "source/template": true,
    "switchport/mode": mode === undefined,
    "switchport/access": mode !== "trunk" && !isStated(accessVlans(port)),
    "switchport/trunk/allowed": mode !== "access" && !isStated(allowedLists(port)),
    "switchport/trunk/native": mode !== "access" && !isStated(nativeVlans(port)),
  }).flatMap(([path, isOpen]) => (isOpen ? path : []));
  return bound.find(({ key }) => {
    // The device has built-in templates that its configuration does not show.
    const template = native(root).at("template/template_details", key);
    return !template.exists() || open.some((path) => template.exists(path));
  })?.key;
}

/** The settings in which the members of a port channel must agree with it, for messages. Empty if there are none. */
export function settingsText(root: ConfigNode, port: ConfigNode): string {
  const [switchport, template] = [readSwitchport(port), templateOf(root, port)];
  const others = [...(port.value(SWITCHPORT) === "false" ? [] : modes(port)), ...vlanSettings(port)].flatMap((node) =>
    [...leavesOf(node)].map(([path, values]) => `${node.name} ${path} ${values.join()}`.replace(/ +/gu, " ").trim()),
  );
  const own = switchport === undefined ? new Set(others) : [switchportText(switchport)];
  return [...own, ...(template === undefined ? [] : [`source template ${template}`])].join(", ");
}

/** Gives a member of a port channel these settings, as the device does. The service does not own them. */
export function carrySwitchport(port: ConfigNode, switchport: Switchport): void {
  if (port.value(SWITCHPORT) === "false") port.carry(SWITCHPORT, true);
  for (const mode of modes(port)) {
    for (const other of mode.children()) if (other.name !== switchport.mode) other.drop();
    mode.carry(switchport.mode);
  }
  const isAccess = switchport.mode === "access";
  const vlan = (isAccess ? switchport.vlan : switchport.nativeVlan) ?? DEFAULT_VLAN;
  for (const leaf of isAccess ? accessVlans(port) : nativeVlans(port))
    if (vlan === DEFAULT_VLAN) leaf.drop();
    else leaf.carry("", vlan);
  if (isAccess) return;
  const ids = switchport.vlans === "all" ? ALL_VLANS : (switchport.vlans ?? []);
  if (allowedVlans(port)?.join() !== ids.join()) for (const list of allowedLists(port)) carryVlans(list, ids);
}

function carryVlans(list: ConfigNode, ids: readonly number[]): void {
  const leaf = ids.length === 0 ? list.firstOf("vlan-choices/none", "none") : vlansLeaf(list);
  const isAll = ids.length === ALL_VLANS.length;
  for (const other of list.children().flatMap((each) => (each.name === "vlan-choices" ? each.children() : each)))
    if (isAll || other.name !== leaf.name) other.drop();
  if (!isAll) leaf.carry("", ids.length === 0 ? true : vlanRanges(ids));
}

function vlansLeaf(list: ConfigNode): ConfigNode {
  return list.firstOf("vlan-choices/vlans", "vlans");
}

/** Returns the settings that the port will have. */
export function setSwitchport(port: ConfigNode, request: Request): Switchport | undefined {
  const { switchport } = request.spec;
  const present = readSwitchport(port);
  if (switchport === undefined) {
    if (present?.mode !== "trunk" || deletedList(request).length === 0) return present;
    return { ...present, vlans: setAllowedVlans(port, request) };
  }
  const keepsMode =
    switchport.mode === "trunk" &&
    (switchport.vlans === undefined || (request.exclusive === false && addsToTrunk(switchport, present)));
  for (const mode of modes(port).map((each) => each.only().at(switchport.mode)))
    if (keepsMode) mode.share();
    else mode.create();
  if (switchport.mode === "access") {
    for (const leaf of accessVlans(port)) setUnlessDefault(leaf, switchport.vlan, DEFAULT_VLAN);
    return { mode: "access", vlan: switchport.vlan ?? vlanIn(accessVlans(port)) };
  }
  for (const leaf of nativeVlans(port)) setUnlessDefault(leaf, switchport.nativeVlan, DEFAULT_VLAN);
  const nativeVlan = switchport.nativeVlan ?? vlanIn(nativeVlans(port));
  return { mode: "trunk", vlans: setAllowedVlans(port, request), nativeVlan };
}

function setAllowedVlans(port: ConfigNode, request: Request): Trunk["vlans"] {
  const { spec, exclusive } = request;
  const carried = allowedVlans(port);
  const isTrunk = readSwitchport(port)?.mode === "trunk";
  const isListed = trunkOf(spec)?.vlans !== undefined;
  if (!isListed && exclusive === undefined && deletedList(request).length === 0) return vlansOf(carried);
  if (carried === undefined && exclusive === false && isListed)
    port.refuse("InvalidArgument", "switchport", "its allowed VLANs cannot be read; give exclusive: true");
  const nativeVlan = vlanIn(nativeVlans(port));
  const edit = editTrunk(request, { isTrunk, carried: carried ?? [], nativeVlan, areReplaced: true });
  if (spec.switchport === undefined && edit.wanted.size > 0) return vlansOf(carried);
  const isSame = carried?.join() === edit.result.join();
  for (const list of allowedLists(port))
    if (isListed || edit.wanted.size === ALL_VLANS.length) writeVlans(list, edit, isSame);
    else if (!isSame || deletedList(request).length > 0) carryVlans(list, edit.result);
  return vlansOf(edit.result);
}

/** The list is one value. If it has VLANs that the document does not list, they stay when the service is removed. */
function writeVlans(list: ConfigNode, { result, wanted }: TrunkEdit, isSame: boolean): void {
  const others = result.filter((id) => !wanted.has(id));
  const leaf = vlansLeaf(list);
  if (others.length > 0) {
    if (isSame && result.length === ALL_VLANS.length) return;
    // The device spreads a long list over several lines.
    if (isSame && (leavesOf(list).size > 1 || !leaf.exists())) dependOnAll(list);
    else {
      list.only();
      leaf.setPart(isSame ? (leaf.value("") ?? "") : vlanRanges(result), vlanRanges(others));
    }
  } else if (isSame && leavesOf(list).size > 0) keep(list);
  else if (result.length < ALL_VLANS.length) vlansLeaf(list.only()).set("", vlanRanges(result));
  else vlansLeaf(list.only()).remove();
}

function dependOnAll(node: ConfigNode): void {
  if (node.children().length === 0) node.keepPresent("");
  node.children().forEach(dependOnAll);
}

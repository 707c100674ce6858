/** What a change to a CLI device takes from its interfaces, VLANs and routes, in the words used for other devices. */
import { type CodedText, coded, furtherTexts, meaningOf } from "../../model/coded-text.ts";
import { numbersText } from "../../codec/cli/number-set.ts";
import { DEFAULT_VRF } from "../../plan/cli/access/session-route.ts";
import { type PlacedLine, pathOf } from "../../plan/cli/placed-lines.ts";
import type { NetworkChange } from "../../plan/cli/roles/network-change.ts";
import {
  type Block,
  DEFAULT_VLAN,
  type Network,
  SWITCHING_ROLES,
  type StaticRoute,
  mayTrunk,
  modeOf,
  nextHopOf,
  prefixOf,
  vrfOf,
} from "../../plan/cli/roles/network.ts";
import { type RoleMatch, matchedLines } from "../../plan/cli/roles/role-index.ts";
import type { Role } from "../../plan/device/profile/cli-roles.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { lostAddress, lostSwitchport, vlanEffects } from "../../resources/effects/interface-effects.ts";
import { type Statement, factKey, lostMember, removal } from "../../resources/effects/statements.ts";
import { labelOf, missing, replaced, shutdown, when } from "../../resources/effects/wording.ts";
import { ALL_VLANS } from "../../resources/kinds/interface.ts";

export function lineEffects(change: NetworkChange): readonly Effect[] {
  const regrouped = change.changed(({ vlans }) =>
    [...vlans.values()].flatMap((vlan) => matchedLines(vlan.all("trunkGroup"))),
  );
  return [
    ...[...change.before.ports.values()].flatMap((port) => portEffects(change, port, regrouped)),
    ...[...change.before.vlans.values()].flatMap((vlan) => vlanStateEffects(change, vlan)),
    ...routeEffects(change),
    ...regionEffects(change),
  ];
}

/**
 * The effects of resource kinds that the lines do not have already. Roles know more of ports and VLANs than the kinds do,
 * such as voice VLANs and trunk groups. A warning that no changed node causes stays.
 */
export function besideLineEffects(ofKinds: readonly Effect[], ofLines: readonly Effect[]): readonly Effect[] {
  const identity = ({ fact, message }: Effect): string => (fact === undefined ? message : factKey(fact));
  // `distinctEffects` merges the removals, and keeps the fuller one.
  const known = new Set(ofLines.filter(({ fact }) => fact?.code !== "removed").map(identity));
  return ofKinds.filter((effect) => {
    const { kind, fact, paths } = effect;
    if (kind === "Interface" || kind === "VLAN") return paths.length === 0;
    // SNMP has no spec while all its communities have an ACL, so its first contact or location looks like any change.
    if (kind === "SNMP" && fact?.code === "changed")
      return paths.flat().some(({ name }) => name === "snmp-server-community");
    return !known.has(identity(effect));
  });
}

function effects(
  kind: Effect["kind"],
  statements: readonly Statement[],
  lines: readonly PlacedLine[],
): readonly Effect[] {
  return statements.map((statement) => ({ kind, ...statement, paths: lines.map(pathOf) }));
}

/** `regrouped` has the changed trunk groups of VLANs, which affect trunks whose own lines stay. */
function portEffects(change: NetworkChange, port: Block, regrouped: readonly PlacedLine[]): readonly Effect[] {
  const { name } = port;
  const next = change.after.ports.get(name);
  if (next === undefined) return effects("Interface", [removal(labelOf("Interface", { name }))], [port.line]);
  if (next.line.node === port.line.node && regrouped.length === 0) return [];
  const by = (role: Role, statements: readonly Statement[]): readonly Effect[] =>
    effects("Interface", statements, change.changedInPort(name, role));
  const lost = (role: Role, text: (match: RoleMatch) => CodedText): readonly Effect[] =>
    by(role, furtherTexts(port.all(role).map(text), next.all(role).map(text)));
  const switching = [...change.changedInPort(name, "routed", ...SWITCHING_ROLES), ...regrouped];
  return [
    ...by("shutdown", stateMessages(change.before, port, next)),
    ...by("vrf", port.has("address") ? replaced(name, "VRF", vrfOf(port), vrfOf(next)) : []),
    ...lost("address", (match) => lostAddress(name, prefixOf(match) ?? match.value)),
    ...by("member", leavingStatements(change.before, port, next)),
    ...by("member", joiningMessages(change, port, next)),
    ...lost("vni", ({ value, groups: { vni = "" } }) =>
      coded("lost-vni", [`VLAN ${value}`, vni], `VLAN ${value} loses VNI ${vni}`),
    ),
    ...(switching.length === 0 ? [] : effects("Interface", switchingMessages(change, port, next), switching)),
  ];
}

function findBundle({ ports }: Network, id: string): Block | undefined {
  return [...ports.values()].find((port) => port.value("bundle") === id);
}

function bundleName(network: Network, id: string): string {
  return findBundle(network, id)?.name ?? `bundle ${id}`;
}

function leavingStatements(before: Network, port: Block, next: Block): readonly Statement[] {
  const bundles = (each: Block): readonly string[] => each.all("member").map(({ value }) => bundleName(before, value));
  const left = missing(bundles(port), bundles(next));
  return left.map((name) => lostMember(labelOf("LAG", { name }), port.name, name));
}

/** A new member carries only the VLANs of its bundle, even if its own lines allow more. */
function joiningMessages({ before, after }: NetworkChange, port: Block, next: Block): readonly CodedText[] {
  const id = next.value("member");
  if (id === undefined || port.has("member")) return [];
  const bundle = findBundle(after, id);
  if (bundle === undefined) return [];
  const own = new Set(vlansOf(after, next));
  const carried = vlansOf(before, port).filter((vlan) => own.has(vlan));
  const kept = vlansOf(after, bundle);
  return missing(carried, kept).length === 0 ? [] : vlanEffects(port.name, carried, kept);
}

function stateMessages(before: Network, port: Block, next: Block): readonly CodedText[] {
  const messages = shutdown(port.name, !port.has("shutdown"), !next.has("shutdown"));
  if (!next.has("shutdown") || !mayTrunk(port) || port.has("member")) return messages;
  const vlans = vlansOf(before, port);
  const carried = vlans.length === ALL_VLANS.length ? "all VLANs" : `VLANs ${numbersText(vlans)}`;
  return messages.map(({ code, values, message }) =>
    coded(code, [...values, numbersText(vlans)], `${message}; it carried ${carried}`),
  );
}

/** A bundle speaks for its members. A port with default settings is taken to be unused. */
function switchingMessages({ before, after }: NetworkChange, port: Block, next: Block): readonly CodedText[] {
  const { name } = port;
  if (port.has("member") && next.has("member")) return [];
  const isUsed = modeOf(port) !== undefined && port.has(...SWITCHING_ROLES);
  if (modeOf(next) === undefined) return when(isUsed, lostSwitchport(name));
  // A new VLAN in a trunk group is no loss to the other trunks.
  const isNew = (vlan: number): boolean => !before.vlans.has(String(vlan)) && after.vlans.has(String(vlan));
  const kept = new Set(vlansOf(after, next));
  const carried = vlansOf(before, port).filter((vlan) => kept.has(vlan) || !isNew(vlan));
  const native = (each: Block): number => Number(each.value("nativeVlan") ?? DEFAULT_VLAN);
  const isEmptied = kept.size === 0 && !mayTrunk(next);
  return [
    ...(isUsed ? modeMessages(after, port, next) : []),
    ...vlanEffects(name, carried, isEmptied ? [DEFAULT_VLAN] : [...kept]),
    ...(mayTrunk(port) && mayTrunk(next) ? replaced(name, "native VLAN", native(port), native(next)) : []),
  ];
}

/** `modeOf` takes a port without any trunk line for an access port, but with DTP its neighbor can make it a trunk. */
function modeMessages(after: Network, port: Block, next: Block): readonly CodedText[] {
  const negotiates = after.defines("negotiatedTrunk") && !next.has("mode", "negotiatedTrunk");
  const message = `${port.name} no longer has a switchport mode, so it may negotiate a trunk that carries all VLANs`;
  if (negotiates && (modeOf(port) === "trunk" || port.has("mode")))
    return [coded("negotiated-trunk", [port.name], message)];
  return replaced(port.name, "mode", modeOf(port), modeOf(next));
}

/** Without the default VLAN of an access port. */
function vlansOf(network: Network, port: Block): readonly number[] {
  if (mayTrunk(port)) return ALL_VLANS.filter(network.trunkFilter(port));
  return port.all("accessVlan", "voiceVlan").map(({ value }) => Number(value));
}

function vlanStateEffects({ after }: NetworkChange, vlan: Block): readonly Effect[] {
  const name = `VLAN ${vlan.name}`;
  const next = after.vlans.get(vlan.name);
  if (next === undefined) return effects("VLAN", [removal(name)], [vlan.line]);
  const lines = matchedLines([...vlan.all("shutdown"), ...next.all("shutdown")]);
  return effects("VLAN", shutdown(name, !vlan.has("shutdown"), !next.has("shutdown")), lines);
}

function regionEffects(change: NetworkChange): readonly Effect[] {
  const lines = change.changed((side) => matchedLines(side.all("mstRegion")));
  const message =
    "the MST region changes; with MST, the tree reconverges, and switches without this change are in another region";
  return effects("VLAN", when(lines.length > 0, coded("changed-mst-region", [], message)), lines);
}

function routeEffects({ before, after }: NetworkChange): readonly Effect[] {
  const kept = new Set(after.routes.map(lossText).map(meaningOf));
  const lost = before.routes.filter((route) => !kept.has(meaningOf(lossText(route))));
  return lost.flatMap((route) => effects("StaticRoute", [lossText(route)], [route.line]));
}

function lossText(route: StaticRoute): CodedText {
  const table = route.vrf === DEFAULT_VRF ? "" : ` in VRF ${route.vrf}`;
  const hop = nextHopOf(route);
  return coded("lost-route", [route.prefix, route.vrf, hop], `route ${route.prefix}${table} loses next hop ${hop}`);
}

/**
 * The changes that may take an interface off the network.
 *
 * Vlan10 depends on VLAN 10, on each trunk that carries it, such as Port-channel1, and on that bundle's last member.
 * Any trunk may be the uplink. Access ports lead to hosts, so they count only if no other port is left.
 */
import type { PlacedLine } from "../placed-lines.ts";
import type { NetworkChange } from "../roles/network-change.ts";
import { type Block, SWITCHING_ROLES, mayTrunk, modeOf, naming } from "../roles/network.ts";
import { matchedLines } from "../roles/role-index.ts";
import { harmfulWithNamed } from "./named-lines.ts";

/** `lacksTimer`: nothing would end a lock-out, so in a VLAN without a trunk each access port counts. */
export function linkThreats(change: NetworkChange, port: Block, lacksTimer = false): readonly PlacedLine[] {
  const { before } = change;
  const own = harmfulWithNamed(change, ({ ports }) => ports.get(port.name)?.lines ?? []);
  const members = before.membersOf(port).filter(isEnabled);
  const parent = before.ports.get(port.value("subinterface") ?? "");
  const vlan = port.value("svi");
  return [
    ...own.filter((line) => !before.has(line, ...SWITCHING_ROLES)),
    ...ifAllAreCut(members.map((member) => memberThreats(change, port, member))),
    ...(parent === undefined ? [] : linkThreats(change, parent)),
    ...(vlan === undefined ? [] : vlanThreats(change, Number(vlan), lacksTimer)),
  ];
}

export function isEnabled(port: Block): boolean {
  return !port.has("shutdown");
}

/** Takes the threats to each of several alternatives. */
export function ifAllAreCut(threats: readonly (readonly PlacedLine[])[]): readonly PlacedLine[] {
  return threats.every((lines) => lines.length > 0) ? threats.flat() : [];
}

/** A member whose VLANs change without those of its bundle may be suspended. */
function memberThreats(change: NetworkChange, bundle: Block, member: Block): readonly PlacedLine[] {
  const followsBundle = change.changedInPort(bundle.name, ...SWITCHING_ROLES).length > 0;
  const diverging = followsBundle ? [] : change.changedInPort(member.name, ...SWITCHING_ROLES);
  return [...linkThreats(change, member), ...diverging];
}

function vlanThreats(change: NetworkChange, vlan: number, lacksTimer: boolean): readonly PlacedLine[] {
  const { before, after } = change;
  const carriers = [...before.ports.values()].filter(
    (port) => isEnabled(port) && !port.has("member") && before.tagging(port, vlan) !== undefined,
  );
  const uplinks = carriers.filter((port) => mayTrunk(port) || port.has("bundle"));
  const threatsTo = (port: Block): readonly PlacedLine[] => [
    ...linkThreats(change, port),
    ...switchingThreats(change, port, vlan),
  ];
  const accessThreats = (): readonly PlacedLine[] =>
    lacksTimer ? carriers.flatMap(threatsTo) : ifAllAreCut(carriers.map(threatsTo));
  const isTrusted = uplinks.length > 0 && uplinks.every(({ name }) => after.ports.get(name)?.has("trusted"));
  const filters = naming(after.all("vlanFilter"), vlan).filter(({ groups }) => !(isTrusted && "untrusted" in groups));
  return [
    ...change.harmful(({ vlans }) => vlans.get(String(vlan))?.lines ?? []),
    ...change.changed((side) => matchedLines(side.all("allTrunks"))),
    ...change.written(matchedLines(filters)),
    ...change.lost(matchedLines(naming(before.all("vni"), vlan))),
    ...(uplinks.length > 0 ? uplinks.flatMap(threatsTo) : accessThreats()),
  ];
}

function switchingThreats(change: NetworkChange, port: Block, vlan: number): readonly PlacedLine[] {
  const next = change.after.ports.get(port.name);
  if (next === undefined) return [];
  const isKept =
    modeOf(port) === modeOf(next) && change.before.tagging(port, vlan) === change.after.tagging(next, vlan);
  return isKept ? [] : change.changedInPort(port.name, ...SWITCHING_ROLES);
}

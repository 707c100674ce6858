/** What a plan does to a device's ends of its links. */
import { getOrCreate } from "../../model/grouped.ts";
import type { InstancePath } from "../../model/path.ts";
import { isSameInterface, isSameSession } from "../../plan/state/expected-state.ts";
import { type Protocol, type StateRow, type StateTable, isUp, tableIn } from "../../plan/state/tables.ts";
import { type KeyParts, keyParts } from "../../plan/state/totals.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";
import { sessionOf } from "../health/change-reach.ts";
import { type LinkFacts, type PeerFacts, type PortFacts, allPorts, isRouted, runsIgp } from "./facts.ts";

export const LINK_CHANGE_FORMAT = "tenure-link-change/1";

export interface LinkState {
  /** Its id. */
  readonly device: string;
  /** The sessions and neighbors at the time of planning. Only the tables that the plan needs are read. */
  readonly tables: readonly StateTable[];
}

export interface FactsChange {
  readonly before: LinkFacts;
  readonly after: LinkFacts;
}

export interface LinkChange extends LinkState, FactsChange {}

/** It has only the state if the plan keeps the facts of the device. */
export type LinkDocument = { readonly format: typeof LINK_CHANGE_FORMAT } & (LinkState | LinkChange);

export function isLinkChange<State extends LinkState>(state: State): state is State & LinkChange {
  return "before" in state;
}

/** These match the names along a path, in every model and dialect. */
const PROTOCOL_SETTING = /ospf|isis|bgp|key-chain|lacp|lag-type|channel-group|instance\/(?:interfaces\/)?interface/u;
const PORT_SETTING =
  /interface.*(?:address|vrf|mtu|vlan-id|encapsulation|\/(?:ip|ipv[46]|inet6?|family|routed-vlan)$)/u;
const TRUNK_SETTING = /interface.*(?:switchport(?!-access)|switched-vlan|ethernet-switching)/u;

const PORTS = new WeakMap<object, ReadonlyMap<string, PortFacts>>();
const PEERS = new WeakMap<object, ReadonlyMap<string, PeerFacts>>();

/** Spares most changes the reading of facts. */
export function touchesLinks(paths: readonly InstancePath[]): boolean {
  const names = new Set(paths.map((path) => path.map(({ name }) => name).join("/")));
  const settings = [...names].filter((each) => !each.endsWith("description"));
  const patterns = [PROTOCOL_SETTING, PORT_SETTING, TRUNK_SETTING];
  return settings.some((each) => patterns.some((pattern) => pattern.test(each)));
}

/** Whether the device has a port whose far end no subnet shows: a trunk, a LAG or an unnumbered one. */
export function needsCables(facts: LinkFacts): boolean {
  const lacksSubnet = (port: PortFacts): boolean =>
    port.addresses.length === 0 && (port.switchport?.mode === "trunk" || port.members !== undefined || runsIgp(port));
  return allPorts(facts).some(lacksSubnet) || facts.peers.some(({ port }) => port !== undefined);
}

export function portIn(facts: LinkFacts, name: string | undefined): PortFacts | undefined {
  const byName = getOrCreate(PORTS, facts, () => new Map(allPorts(facts).map((each) => [each.name, each])));
  return name === undefined ? undefined : byName.get(name);
}

export function peerIn(facts: LinkFacts, peer: PeerFacts | undefined): PeerFacts | undefined {
  const bySession = getOrCreate(PEERS, facts, () => new Map(facts.peers.map((each) => [sessionOf(each), each])));
  return peer && bySession.get(sessionOf(peer));
}

/** False if it only adds, removes or shuts down: no routed port or peer then has another value than before. */
export function mayBreakLinks({ before, after }: FactsChange): boolean {
  const editsPort = before.ports.some((port) => isEditedPort(port, portIn(after, port.name)));
  return editsPort || before.peers.some((peer) => isEdited(peer, peerIn(after, peer)));
}

function isEditedPort(old: PortFacts, now: PortFacts | undefined): boolean {
  if (now === undefined || !isRouted(now)) return false;
  if (old.addresses.some((address) => !now.addresses.includes(address))) return true;
  if (old.vrf !== now.vrf || old.tag !== now.tag || old.lacp !== now.lacp) return true;
  if (runsIgp(old) && !runsIgp(now)) return true;
  if (now.ospf !== undefined && old.mtu !== now.mtu) return true;
  return isEdited(old.ospf, now.ospf) || isEdited(old.isis, now.isis);
}

function isEdited(old: object | undefined, now: object | undefined): boolean {
  return old !== undefined && now !== undefined && !isSameSpec({ ...old, enabled: true }, { ...now, enabled: true });
}

/** The ports with OSPF or IS-IS that the plan shuts down. */
export function shutPorts({ before, after }: FactsChange): readonly PortFacts[] {
  return before.ports.filter((port) => runsIgp(port) && port.enabled && portIn(after, port.name)?.enabled === false);
}

/** Whether the port has a neighbor, or one of the peers a session. Undefined if the table was not read. */
export function isWorking(
  { tables }: LinkState,
  protocol: Protocol,
  port: PortFacts | undefined,
  peers: readonly PeerFacts[],
): boolean | undefined {
  const working = tableIn(tables, protocol).rows?.filter(({ value }) => isUp(value));
  if (protocol === "bgp") return working?.some((row) => peers.some((peer) => isSameSession(row.key, sessionOf(peer))));
  return working?.some(({ of = "" }) => port !== undefined && isSameInterface(of, port.name));
}

/** The parts of a row such as `spine1 (Ethernet3) on Ethernet1`. */
export function neighborOf({ key, of }: StateRow): KeyParts {
  return keyParts(of === undefined ? key : key.slice(0, -` on ${of}`.length));
}

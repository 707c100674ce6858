/** Matches the rows of state tables with the names in a change's reach. */
import type { Reach } from "../documents/health-check.ts";
import { isPartOf, isSameSession } from "./expected-state.ts";
import type { StateRow, TableName } from "./tables.ts";
import { keyParts } from "./totals.ts";

export const EVERYTHING = "*";
/** Of one transaction. Each read adds to its workflow's history, in every round. */
export const MOST_NEIGHBORS = 100;
export const NEIGHBOR_LIMIT: string = `a transaction reads at most ${String(MOST_NEIGHBORS)} neighbors`;

/** No host can unplug it. */
export function isVirtualPort(name: string): boolean {
  return /^(?:vlan|irb|bdi|br|lo|tunnel|nve|vxlan|port-?channel|po\d|bond|ae\d|lag)/iu.test(name);
}

/** The part of the changes' reach that holds on every device. */
export type SharedReach = Pick<Reach, "announces" | "movesOverlay" | "stubsArea">;

export function sharedReach(reaches: readonly (SharedReach | undefined)[]): SharedReach {
  const announces = [...new Set(reaches.flatMap((each) => each?.announces ?? []))].sort();
  const movesOverlay = reaches.some((each) => each?.movesOverlay);
  const stubsArea = reaches.some((each) => each?.stubsArea);
  return {
    ...(announces.length > 0 && { announces }),
    ...(movesOverlay && { movesOverlay }),
    ...(stubsArea && { stubsArea }),
  };
}

/** The part of a device's reach that also holds when the transaction of its neighbor reads it. */
export function ownReach({ opens, removesVrfs }: Partial<Reach> = {}): Pick<Reach, "opens" | "removesVrfs"> {
  return { ...(opens && { opens }), ...(removesVrfs && { removesVrfs }) };
}

export function isSamePort(a: string, b: string): boolean {
  return isPartOf(a, b) || isPartOf(b, a);
}

/** The peers are addresses in any VRF, or the ports of unnumbered peers. */
export function isPeerAmong(peers: readonly string[], session: string): boolean {
  const { name } = keyParts(session);
  return peers.some((peer) => isSameSession(name, peer));
}

/** A name is that of a table, a session, a peer in any VRF, or a port with its neighbors. */
export function isReached(
  names: readonly string[],
  table: TableName,
  { key, of = key }: Omit<StateRow, "value">,
): boolean {
  if (names.includes(EVERYTHING) || names.includes(table)) return true;
  if (table === "bgp") return names.includes(key) || isPeerAmong(names, key);
  return names.some((name) => isSamePort(of, name));
}

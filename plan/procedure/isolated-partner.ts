/** Whether the state of a partner shows that it cannot take the traffic of a device that is about to be drained. */
import { type StateRow, type StateTable, type TableName, isUp } from "../state/tables.ts";

const SESSION_TABLES: readonly TableName[] = ["bgp", "ospf", "isis"];

/**
 * True if the partner lists routing sessions, all of them are down, and the device has one that is up.
 * A partner that lists none may be a switch. A device whose own sessions are down has no traffic to lose.
 */
export function isIsolated(partner: readonly StateTable[], device: readonly StateTable[]): boolean {
  const sessions = sessionsOf(partner);
  return sessions.length > 0 && !hasOneUp(sessions) && hasOneUp(sessionsOf(device));
}

function sessionsOf(tables: readonly StateTable[]): readonly StateRow[] {
  return tables.flatMap(({ name, rows = [] }) => (SESSION_TABLES.includes(name) ? rows : []));
}

function hasOneUp(sessions: readonly StateRow[]): boolean {
  return sessions.some(({ value }) => isUp(value));
}

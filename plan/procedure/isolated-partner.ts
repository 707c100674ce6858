/** Whether the state of a partner shows that it cannot take the traffic of a device that is about to be drained. */
import { NO_MODEL, type StateTable, type TableName, isUp } from "../state/tables.ts";

const SESSION_TABLES: readonly TableName[] = ["bgp", "ospf", "isis"];

/**
 * True if the partner lists routing sessions, none of them is up, and the device may have one that is.
 * A partner that lists none may be a switch. A device without a session has no traffic to lose.
 */
export function isIsolated(partner: readonly StateTable[], device: readonly StateTable[]): boolean {
  const sessions = sessionTables(partner).flatMap(({ rows = [] }) => rows);
  const hasLostAll = sessions.length > 0 && !sessions.some(({ value }) => isUp(value));
  return hasLostAll && sessionTables(device).some(mayHaveSession);
}

function sessionTables(tables: readonly StateTable[]): readonly StateTable[] {
  return tables.filter(({ name }) => SESSION_TABLES.includes(name));
}

function mayHaveSession({ rows, problem }: StateTable): boolean {
  return rows === undefined ? problem !== NO_MODEL : rows.some(({ value }) => isUp(value));
}

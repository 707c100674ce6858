/** Whether the state of a partner shows that it cannot take the traffic of a device that is about to be drained. */
import { type Subjects, isSameInterface } from "../state/expected-state.ts";
import { NO_MODEL, PROTOCOLS, type Protocol, type StateTable, isUp, tableIn } from "../state/tables.ts";

/**
 * True if the partner has no routing session up, although it should: it lists sessions that are down,
 * or it is `configured` for a protocol in which the device has a neighbor. A lost OSPF neighbor is no longer listed.
 * Any other partner may be a switch. A device without a session has no traffic to lose.
 */
export function isIsolated(
  partner: readonly StateTable[],
  device: readonly StateTable[],
  configured: readonly Protocol[] = [],
): boolean {
  const sessions = tablesOf(partner, PROTOCOLS).flatMap(({ rows = [] }) => rows);
  if (sessions.some(({ value }) => isUp(value))) return false;
  if (sessions.length > 0) return tablesOf(device, PROTOCOLS).some(mayHaveSession);
  const empty = tablesOf(partner, configured).flatMap(({ name, rows }) => (rows === undefined ? [] : name));
  return tablesOf(device, empty).some(hasSession);
}

/** True if the partner has external BGP peers and reaches none, while the device reaches one. Its iBGP sessions then lead nowhere. */
export function lacksUplink(partner: readonly StateTable[], device: readonly StateTable[]): boolean {
  const external = (tables: readonly StateTable[]): StateTable => ({
    name: "bgp",
    rows: tableIn(tables, "bgp").rows?.filter(({ internal }) => internal !== true),
  });
  const { rows = [] } = external(partner);
  return rows.length > 0 && !hasSession(external(partner)) && hasSession(external(device));
}

/** One of two devices, with its ports and BGP sessions that lead to the other. */
export interface Facing {
  readonly tables: readonly StateTable[];
  readonly toOther: Subjects;
}

/** True if the partner reaches only the device, while the device reaches further. The drain would cut the partner off too. */
export function dependsOnDevice(partner: Facing, device: Facing): boolean {
  return tablesOf(partner.tables, PROTOCOLS).some(hasSession) && !reachesOthers(partner) && reachesOthers(device);
}

function reachesOthers({ tables, toOther }: Facing): boolean {
  const routing = tablesOf(tables, PROTOCOLS);
  // An iBGP session runs over the IGP, so only the adjacencies show where it leads.
  const hasIgp = routing.some((table) => table.name !== "bgp" && hasSession(table));
  return routing.some(({ name, rows = [] }) => {
    const up = rows.filter(({ value, internal }) => isUp(value) && !(hasIgp && internal === true));
    if (name === "bgp") return up.some(({ key }) => !toOther.sessions.includes(key));
    // A shared segment may have further neighbors than the other device.
    const ports = up.map(({ of = "" }) => toOther.interfaces.find((port) => isSameInterface(of, port)));
    const neighbors = new Set(up.map(({ key }) => key.split(" ")[0]));
    return ports.includes(undefined) || neighbors.size > 1;
  });
}

function tablesOf(tables: readonly StateTable[], names: readonly string[]): readonly StateTable[] {
  return tables.filter(({ name }) => names.includes(name));
}

function hasSession({ rows = [] }: StateTable): boolean {
  return rows.some(({ value }) => isUp(value));
}

function mayHaveSession(table: StateTable): boolean {
  return table.rows === undefined ? table.problem !== NO_MODEL : hasSession(table);
}

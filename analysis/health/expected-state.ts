/** What the configuration before and after a plan says about the state tables. */
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import type { ExpectedState, Subjects } from "../../plan/state/expected-state.ts";
import { NO_SESSIONS, type StateTable, type TableName } from "../../plan/state/tables.ts";
import { configuredRouting, hasBgpPeers } from "./configured-routing.ts";
import { statusReader } from "./device-state.ts";
import type { PlannedChange } from "./plan-checks.ts";
import { takenDown } from "./taken-down.ts";

export function expectedState(change: PlannedChange): ExpectedState {
  return { down: subjectsDown(change), up: subjectsDown({ ...change, before: change.after, after: change.before }) };
}

export function subjectsDown(change: PlannedChange): Subjects {
  const of = (kind: MonitoredKind): readonly string[] => {
    const reader = statusReader(change, kind);
    return reader === undefined ? [] : takenDown(reader, change);
  };
  return { interfaces: of("Interface"), sessions: of("BGPPeer") };
}

/**
 * Access control hides data without an error, and a device may advertise a model that it does not fill.
 * So an empty table of sessions or neighbors is unknown if its protocol is configured.
 */
export function withConfigured(tables: readonly StateTable[], change: PlannedChange): readonly StateTable[] {
  const { protocols } = configuredRouting(change, change.before);
  const listsNoSession = tables.some(({ name, rows }) => name === "bgp" && rows?.length === 0);
  const hidesSessions = listsNoSession && hasBgpPeers(change, change.before);
  // A show command that was understood hides no neighbor.
  const mayHide: readonly TableName[] = change.profile.shell === undefined ? protocols : [];
  return tables.map((table) => {
    const { name, rows } = table;
    if (name.startsWith("bgp")) return hidesSessions ? { name, problem: NO_SESSIONS } : table;
    if (rows?.length !== 0 || !mayHide.includes(name)) return table;
    return { name, problem: "the protocol is configured, but the device reports no neighbor" };
  });
}

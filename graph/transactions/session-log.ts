/** The sessions in which Tenure may hold a device's locks. A frozen worker's session outlives its transaction, so they have their own log. */
import type { Claim, LockSession, SessionReport } from "../../contract/transaction-record.ts";
import type { FoldedLog } from "../disk/folded-log.ts";

export type SessionTable = readonly (Claim & { readonly session: LockSession })[];
export type SessionEvent = Claim & SessionReport;
export type SessionLog = FoldedLog<SessionTable, SessionEvent>;

export function applySessionEvent(table: SessionTable, event: SessionEvent): SessionTable {
  const { transaction, device, claim, locking, released = [], obstacles = {} } = event;
  const kept = table
    .filter(({ session }) => !released.includes(session.key) && session.key !== locking?.key)
    .map((entry) => {
      const obstacle = obstacles[entry.session.key];
      return obstacle === undefined ? entry : { ...entry, session: { ...entry.session, obstacle } };
    });
  return locking === undefined ? kept : [...kept, { transaction, device, claim, session: locking }];
}

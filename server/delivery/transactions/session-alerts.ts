import type { Alert } from "../../../contract/api/system/views.ts";
import { describeLockSession } from "../../../contract/transaction-record.ts";
import type { TransactionJournal } from "../../../graph/transactions/transaction-journal.ts";

/** Names the superseded sessions whose locks hold up an open transaction. */
export function sessionAlerts(journal: TransactionJournal): readonly Alert[] {
  const details = journal.sessions().flatMap(({ device, session }) => {
    if (session.obstacle === undefined) return [];
    return journal.list().flatMap(({ plan, devices: { [device]: progress } }) => {
      if (progress === undefined || progress.outcome !== undefined || progress.recorded === true) return [];
      return `${progress.reference.name}, plan ${plan}: ${describeLockSession(session)}`;
    });
  });
  if (details.length === 0) return [];
  return [
    {
      code: "superseded-session",
      severity: "error",
      message: "a plan waits for device locks of an earlier Tenure server or worker",
      details,
      remedy: "end that process, or its session on the device, before unconfirmed commits roll back",
    },
  ];
}

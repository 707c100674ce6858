import type { Abort, SavedDevice } from "../../../contract/activities/transaction.ts";
import { cutOutcomes, cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { DeviceOutcome } from "../../../contract/plan-state.ts";
import type { TransactionRecord } from "../../../contract/transaction-record.ts";
import type { ApplyTransactionResult } from "../../../contract/workflows/transaction.ts";
import { outcomeOf } from "../../inventory/transactions/device-progress.ts";
import { type Reason, deviceReason, fewReasons, reasonsLine } from "../../../plan/review/reason.ts";

export const INTERRUPTED: Abort = {
  kind: "aborted",
  reason: "the transaction was interrupted before its decision and undone by recovery",
};

/** Does the device hold its previous configuration? */
export function isUnchanged({ kind }: Pick<DeviceOutcome, "kind">): boolean {
  return kind === "not-applied" || kind === "rolled-back" || kind === "compensated";
}

/** A transaction is `partial` whenever a device or desired state does not match its decision. */
export function transactionResult(record: TransactionRecord, abort: Abort = INTERRUPTED): ApplyTransactionResult {
  const { decision, revision, revisionError, devices } = record;
  const isConfirmed = decision === "confirm";
  const outcomes = Object.values(devices).map((progress) => outcomeOf(record, progress, abort));
  const problems = outcomes
    .filter((outcome) => (isConfirmed ? outcome.kind !== "applied" : !isUnchanged(outcome)))
    .map(({ device, kind, reason }): Reason => {
      const name = devices[device]?.reference.name ?? device;
      return { ...deviceReason("unfinished", name, `${name} ended ${kind}`), remedy: reason?.remedy };
    });
  if (revisionError !== undefined) {
    const message = `the change is on the devices, but was not recorded in desired state: ${revisionError}`;
    problems.unshift({ code: "not-recorded", message });
  }
  const aborted = isConfirmed ? [] : (abort.causes ?? [{ code: abort.kind, message: abort.reason }]);
  const reasons = [...aborted, ...problems];
  const whole = isConfirmed ? "applied" : abort.kind;
  return {
    kind: problems.length === 0 ? whole : "partial",
    revision,
    reason: reasons.length === 0 ? undefined : cutText(reasonsLine(reasons), 2_000),
    causes: reasons.length === 0 ? undefined : [...aborted, ...fewReasons(problems)],
    outcomes: cutOutcomes(outcomes),
  };
}

/** From the journal, because recovery knows only the devices that are unresolved. */
export function dueSaves({ decision, devices }: TransactionRecord): readonly SavedDevice[] | undefined {
  const due = decision === "confirm" ? Object.values(devices).filter(({ savesOnly }) => savesOnly) : [];
  return due.length === 0 ? undefined : due.map(({ device, reference: { name } }) => ({ device, name }));
}

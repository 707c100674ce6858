import type { Abort } from "../../contract/activities/transaction.ts";
import { cutOutcomes, cutText } from "../../contract/temporal/cut-outcomes.ts";
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { TransactionRecord } from "../../contract/transaction-record.ts";
import type { ApplyTransactionResult } from "../../contract/workflows/transaction.ts";
import { outcomeOf } from "./device-progress.ts";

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
  const outcomes = Object.values(devices).map((progress) => outcomeOf(record, progress, abort.reason));
  const problems = outcomes
    .filter((outcome) => (isConfirmed ? outcome.kind !== "applied" : !isUnchanged(outcome)))
    .map(({ device, kind }) => `${devices[device]?.reference.name ?? device} ended ${kind}`);
  if (revisionError !== undefined)
    problems.unshift(`the change is on the devices, but was not recorded in desired state: ${revisionError}`);
  const reasons = isConfirmed ? problems : [abort.reason, ...problems];
  const whole = isConfirmed ? "applied" : abort.kind;
  return {
    kind: problems.length === 0 ? whole : "partial",
    revision,
    reason: reasons.length === 0 ? undefined : cutText(reasons.join("; "), 2_000),
    outcomes: cutOutcomes(outcomes),
  };
}

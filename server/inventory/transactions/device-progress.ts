/** What follows from a device's state in an open transaction. Pure. */
import type { DeviceOutcome } from "../../../contract/plan-state.ts";
import type { DeviceProgress, TransactionHeader } from "../../../contract/transaction-record.ts";
import type { TransactionTiming } from "../../../contract/workflows/transaction.ts";
import { type ReasonFacts, deviceOf, reasonFacts } from "../../../plan/review/reason.ts";
import type { Abort } from "../../../contract/activities/transaction.ts";
import { isUnresolved } from "../../../graph/transactions/transaction-journal.ts";

/** A transaction is confirmed only if each of its devices was verified or has nothing to write. */
export function isConfirmable({ state, operations }: DeviceProgress): boolean {
  return operations === 0 || state === "verified" || state === "confirmed";
}

/** Is there work left that needs no person? */
export function isRecoverable({ recorded = false, blocked = "no" }: DeviceProgress): boolean {
  return !recorded && blocked === "no";
}

/** Does resolving the device need a session? */
export function isTouched({ state, edited = false }: DeviceProgress): boolean {
  return state !== "intended" || edited;
}

/** May the device hold a part of the change that no timer will roll back? */
export function mayKeepWrite({ operations, state, commitClass, confirm, blocked }: DeviceProgress): boolean {
  if (operations === 0 || state === "intended" || state === "undone") return false;
  return commitClass === "direct" || state === "confirmed" || confirm === "unanswered" || blocked === "conflict";
}

/** The time by which a timer that started before `started` has fired. Devices round timers up and need time to roll back. */
export function rollbackDeadline({ confirmWindowMs }: TransactionTiming, started: number): number {
  return started + confirmWindowMs + Math.max(2_000, Math.ceil(confirmWindowMs / 10));
}

/** The outcome that a worker reported, or the one that follows from the journal. */
export function outcomeOf(header: TransactionHeader, progress: DeviceProgress, abort?: Abort): DeviceOutcome {
  const { transaction, decision } = header;
  const { device, state, outcome, failure, trouble, seen, warnings = [], stateReport, witnessReports = [] } = progress;
  const reason = outcomeReason(header, progress, abort);
  const common = {
    ...(reason && { reason }),
    device,
    transaction,
    differences: [],
    ...(warnings.length === 0 ? {} : { warnings }),
    ...(stateReport && { state: [stateReport, ...witnessReports] }),
    ...(progress.baseline !== undefined && decision !== "confirm" && { baseline: progress.baseline }),
    ...(progress.rejected === true && decision === "abort" && { rejected: true as const }),
  };
  const bystander = decision === "abort" ? "the transaction was aborted" : undefined;
  if (outcome !== undefined) return { ...common, ...outcome, message: outcome.message ?? bystander };
  if (state !== "intended") {
    const next = `Writes to it are refused until it is resolved. Run: tenure device resolve ${progress.reference.name}`;
    const message = [failure, trouble ?? "no worker reported on the device", next].filter(Boolean).join(". ");
    return { ...common, kind: "unknown", message, observation: undefined };
  }
  if (decision === "confirm" && progress.operations === 0)
    return { ...common, kind: "applied", message: "nothing to write", observation: seen };
  const failureType = failure ? progress.failureReason?.failureType : undefined;
  const message = [failure, abort?.reason].find(Boolean);
  return { ...common, kind: "not-applied", message, observation: seen, ...(failureType && { failureType }) };
}

/** The device's own failure, or else the cause of the abort that concerns it most. */
function outcomeReason(
  { decision }: TransactionHeader,
  progress: DeviceProgress,
  abort?: Abort,
): ReasonFacts | undefined {
  const { failure = "", failureReason, outcome, reference } = progress;
  const subject = { kind: "device", name: reference.name } as const;
  if (isUnresolved(progress)) return { code: "quarantined", subject, remedy: `tenure device resolve ${subject.name}` };
  if (decision === "confirm")
    return outcome === undefined || outcome.kind === "applied" ? undefined : { code: "unfinished", subject };
  if (failure !== "") return reasonFacts(failureReason ?? { code: "failed", subject });
  const cause = abort?.causes?.find((each) => deviceOf(each) === subject.name) ?? abort?.causes?.[0];
  return cause === undefined ? { code: abort?.kind ?? "aborted" } : reasonFacts(cause);
}

export function quarantineMessage(header: TransactionHeader, progress: DeviceProgress): string {
  return `${progress.reference.name} is quarantined by plan ${header.plan}: ${outcomeOf(header, progress).message ?? "its state is unknown"}`;
}

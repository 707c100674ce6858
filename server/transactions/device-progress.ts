/** What follows from a device's state in an open transaction. Pure. */
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { DeviceProgress, TransactionHeader } from "../../contract/transaction-record.ts";
import type { TransactionTiming } from "../../contract/workflows/transaction.ts";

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

/** The time by which a timer that started before `started` has fired. Devices round timers up and need time to roll back. */
export function rollbackDeadline({ confirmWindowMs }: TransactionTiming, started: number): number {
  return started + confirmWindowMs + Math.max(2_000, Math.ceil(confirmWindowMs / 10));
}

/** The outcome that a worker reported, or the one that follows from the journal. `reason`: why the transaction aborted. */
export function outcomeOf(header: TransactionHeader, progress: DeviceProgress, reason?: string): DeviceOutcome {
  const { transaction, decision } = header;
  const { device, state, outcome, failure, trouble, seen, warnings = [] } = progress;
  const common = {
    device,
    transaction,
    differences: [],
    ...(warnings.length === 0 ? {} : { warnings }),
    ...(progress.rejected === true && decision === "abort" && { rejected: true as const }),
  };
  const bystander = decision === "abort" ? "the transaction was aborted" : undefined;
  if (outcome !== undefined) return { ...common, ...outcome, message: outcome.message ?? bystander };
  if (state !== "intended") {
    const next = `Writes to it are refused until it is resolved. Run: tenure device resolve ${progress.reference.name}`;
    const message = [failure, trouble ?? "no worker reported on the device", next].filter(Boolean).join(". ");
    return { ...common, kind: "unknown", message, observation: undefined };
  }
  return decision === "confirm" && progress.operations === 0
    ? { ...common, kind: "applied", message: "nothing to write", observation: seen }
    : { ...common, kind: "not-applied", message: [failure, reason].find(Boolean), observation: seen };
}

export function quarantineMessage(header: TransactionHeader, progress: DeviceProgress): string {
  return `${progress.reference.name} is quarantined by plan ${header.plan}: ${outcomeOf(header, progress).message ?? "its state is unknown"}`;
}

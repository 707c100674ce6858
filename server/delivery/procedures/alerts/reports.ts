/** What has been reported of a procedure, as facts about its plan. The audit log copies them, and webhooks follow that. */
import type { HaltReason } from "../../../../contract/halt-reasons.ts";
import { reportReason } from "../../../../graph/audit/procedure-events.ts";
import type { FactEntry } from "../../../../graph/journal/change-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { sortNaturally } from "../../../../model/natural-order.ts";
import type { ProcedureRun } from "../run/procedure-run.ts";
import { partnerWarning } from "../run/stop.ts";
import { storedFact } from "../../../../graph/plans/plan-facts.ts";

const MAX_NAMES = 20;

/** `reverted`: no device has the temporary change any more. Undefined if this halt is not recorded yet. */
export async function reportOfHalt(
  store: GraphStore,
  { view, progress }: ProcedureRun,
  reason: HaltReason,
): Promise<"unreverted" | "reverted" | undefined> {
  const report = await storedFact(store, view.plan.plan, "Unreverted");
  if (report?.code !== reportReason(reason, progress.sequence)) return undefined;
  return report.holds ? "unreverted" : "reverted";
}

export async function reportUnreverted(
  store: GraphStore,
  run: ProcedureRun,
  reason: HaltReason,
  devices: readonly string[],
): Promise<void> {
  if ((await reportOfHalt(store, run, reason)) !== undefined) return;
  const names = sortNaturally([...new Set(devices)], String).slice(0, MAX_NAMES);
  const message = [names.join(" "), partnerWarning(run)].filter(Boolean).join("\n");
  await record(store, run, { type: "Unreverted", holds: true, code: reason, message });
}

/** A later plan may make the same change, such as next week's drain. That one is not the halted procedure's. */
export function reportReverted(store: GraphStore, run: ProcedureRun, reason: HaltReason): Promise<void> {
  return record(store, run, { type: "Unreverted", holds: false, code: reason, message: "" });
}

/** The store ignores a repeat. */
export function reportConfirmation(store: GraphStore, run: ProcedureRun): Promise<void> {
  const { round, reached } = run.progress;
  const { device } = run.terms.rounds[round] ?? {};
  const message = `step ${String(reached + 1)}${device === undefined ? "" : ` on ${device}`}`;
  return record(store, run, { type: "Confirmation", holds: true, code: "confirmation", message });
}

async function record(
  store: GraphStore,
  { view, progress }: ProcedureRun,
  report: Pick<FactEntry, "type" | "holds" | "message"> & { readonly code: string },
): Promise<void> {
  const code = reportReason(report.code, progress.sequence);
  await store.recordChange({ event: "fact", plan: view.plan.plan, ...report, code });
}

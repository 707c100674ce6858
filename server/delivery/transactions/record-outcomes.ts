import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { DeviceOutcome } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { recordComparison } from "./record-comparison.ts";
import { syncAfterPlan } from "./sync-after-plan.ts";
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import { recordReach } from "../../inventory/devices/reach.ts";
import { inGroups } from "../../base/in-groups.ts";
import { recordTestResult } from "../plans/planning/cli-refusals.ts";

export interface PlanEnd {
  readonly outcomes: readonly DeviceOutcome[];
  readonly revision: number | undefined;
  readonly retry?: string | undefined;
  /** The devices were read again, and may hold the changes of lost plans. */
  readonly isAfterLoss?: boolean;
}

/** Journals the outcome of each device, and whether it is in sync. */
export async function recordOutcomes(
  context: ServerContext,
  { plan: { plan, contents }, state }: Pick<PlanView, "plan" | "state">,
  { outcomes, revision, retry, isAfterLoss = false }: PlanEnd,
): Promise<void> {
  if (outcomes.length === 0) return;
  const { store } = context;
  const verified = revision ?? (await store.currentRevision());
  const stored = await contentsOf(context, contents);
  await inGroups(outcomes, async ({ device, transaction, ...outcome }) => {
    const key =
      transaction === undefined
        ? `${plan}/${device}/${retry ?? state}`
        : `${transaction}/${device}/${outcome.kind}/${String(outcome.warnings?.length ?? 0)}`;
    await store.recordOutcome({ plan, transaction, device, outcome, key });
    const section = entriesFor(stored.sections, [device])[0]?.section;
    if (outcome.test !== undefined && section !== undefined) await recordTestResult(store, section, outcome.test);
    // A device test repeats an outcome after its locks are released. Its transactions have recorded the condition.
    if (outcome.test !== undefined) return;
    const sync = await syncAfterPlan(context, {
      outcome: { device, ...outcome },
      section,
      before: transaction && store.transactions.find(transaction)?.devices[device]?.before,
      revision: verified,
      unrelated: isAfterLoss ? "allow" : stored.options.unrelated,
    });
    const { failureType, message = "" } = outcome;
    // A device that the plan could not contact is no longer known to be in sync, whatever an earlier read showed.
    if (failureType !== undefined) await recordReach(context, device, { code: failureType, message });
    if (sync === undefined) return;
    // Drift on the device does not matter: it answered the transaction's last read.
    const hasAnswered = failureType === undefined && (sync.status === "true" || outcome.kind === "applied");
    if (hasAnswered && outcome.observation !== undefined) await recordReach(context, device);
    await recordComparison(context, { ...sync, id: device, revision: verified, observation: outcome.observation });
  });
}

/** What `storePlan` kept beside the plan's documents. */
export function contentsOf(
  { read }: ServerContext,
  contents: string,
): Promise<Pick<StorePlanRequest, "sections" | "options">> {
  return sharedDocument(read, contents);
}

import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { DeviceOutcome } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { recordCondition, recordMatch } from "../../inventory/devices/record-condition.ts";
import { syncAfterPlan } from "./sync-after-plan.ts";
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import { recordReach } from "../../inventory/devices/reach.ts";
import { inGroups } from "../../base/in-groups.ts";
import { recordTestResult } from "../plans/planning/cli-refusals.ts";
import { FailureType } from "../../../contract/failure.ts";
import { deviceOf } from "../../../plan/review/reason.ts";
import { rejectsLogin, suspensionOf } from "../../inventory/credentials/suspended-credentials.ts";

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
      revision: verified,
      unrelated: isAfterLoss ? "allow" : stored.options.unrelated,
    });
    if (sync === undefined) return recordFailedContact(context, { device, transaction, ...outcome });
    // Drift on the device does not matter: it answered the transaction's last read.
    const hasAnswered = sync.status === "true" || outcome.kind === "applied";
    if (hasAnswered && outcome.observation !== undefined) await recordReach(context, device);
    await recordCondition(store, {
      ...sync,
      ...{ id: device, type: "InSync", revision: verified, observation: outcome.observation },
    });
    if (sync.status === "true") await recordMatch(store, device, verified);
  });
}

/** A device that a plan could not read is no longer known to be in sync. */
async function recordFailedContact(
  context: ServerContext,
  { device: id, transaction, reason, message = "" }: DeviceOutcome,
): Promise<void> {
  const device = await context.store.device(id);
  if (device === undefined) return;
  const suspension = suspensionOf(context.credentials, device);
  if (suspension !== undefined)
    return recordReach(context, id, { code: FailureType.authenticationFailed, message: suspension });
  // Without a transaction, the outcome only repeats what planning found.
  if (transaction === undefined || reason === undefined) return;
  // The other devices of an aborted transaction repeat the reason of the one that failed.
  if (deviceOf(reason) !== device.name) return;
  if (reason.code === "unreachable") await recordReach(context, id, { code: FailureType.unreachable, message });
  else if (rejectsLogin(context.credentials, device))
    await recordReach(context, id, { code: FailureType.authenticationFailed, message });
}

/** What `storePlan` kept beside the plan's documents. */
export function contentsOf(
  { read }: ServerContext,
  contents: string,
): Promise<Pick<StorePlanRequest, "sections" | "options">> {
  return sharedDocument(read, contents);
}

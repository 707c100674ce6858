import type { StorePlanRequest } from "../../contract/activities/plan.ts";
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { GraphContext } from "./graph-context.ts";
import { recordCondition, recordSeen } from "./record-condition.ts";
import { type SyncAfterPlan, syncAfterPlan } from "./sync-after-plan.ts";

/** What became of the devices of a plan, and the revision that desired state took with it. */
export interface PlanEnd {
  readonly outcomes: readonly DeviceOutcome[];
  readonly revision: number | undefined;
  readonly retry?: string | undefined;
}

/**
 * Journals what became of each device in this state of the plan, and whether the device is in sync since. What others found out of a later
 * revision meanwhile stands.
 */
export async function recordOutcomes(
  context: GraphContext,
  { plan: { plan, contents }, state }: Pick<PlanView, "plan" | "state">,
  { outcomes, revision, retry }: PlanEnd,
): Promise<void> {
  if (outcomes.length === 0) return;
  const { store } = context;
  const verified = revision ?? (await store.currentRevision());
  const stored = await contentsOf(context, contents);
  for (const { device, transaction, ...outcome } of outcomes) {
    const key =
      transaction === undefined
        ? `${plan}/${device}/${retry ?? state}`
        : `${transaction}/${device}/${outcome.kind}/${String(outcome.warnings?.length ?? 0)}`;
    await store.recordOutcome({ plan, transaction, device, outcome, key });
    // Nothing was written: what was known of the device still holds.
    if (outcome.kind === "not-applied") continue;
    const section = stored.sections.find((each) => each.device === device);
    // That nothing was to be written, as in a plan that accepts, leaves nothing open: the device was read, and stood as planned.
    const message = section?.operations === 0 ? undefined : outcome.message;
    const sync = await syncAfterPlan(context, {
      outcome: { device, kind: outcome.kind, message },
      section: section?.section,
      revision: verified,
      taken: revision === undefined ? "meanwhile" : "by-plan",
      unrelated: stored.options.unrelated,
    });
    if (outcome.kind === "applied" && (await isKnownBetter(store, device, { sync, verified }))) continue;
    await recordCondition(store, {
      ...sync,
      ...{ id: device, type: "InSync", revision: verified, observation: outcome.observation, mode: "record" },
    });
    if (sync.status === "true") await recordSeen(store, device, verified);
  }
}

/** What `storePlan` kept beside the plan's documents. */
export async function contentsOf(
  { read }: GraphContext,
  contents: string,
): Promise<Pick<StorePlanRequest, "sections" | "options">> {
  return JSON.parse(await read(contents)) as Pick<StorePlanRequest, "sections" | "options">;
}

/** The devices of a long plan are judged at its end: others may have come to one of them since, and read it. */
async function isKnownBetter(
  store: GraphStore,
  device: string,
  { sync, verified }: { readonly sync: SyncAfterPlan; readonly verified: number },
): Promise<boolean> {
  const known = await store.condition({ kind: "device", id: device }, "InSync");
  if (known?.revision === undefined || known.status === "unknown") return false;
  return known.revision > verified || (known.revision === verified && sync.reason === "GoalMoved");
}

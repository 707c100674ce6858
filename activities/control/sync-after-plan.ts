/** What is known of a device once a plan was applied to it. */
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import { isStoreError } from "../../graph/store-error.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import { type Finding, isUndecided } from "../../plan/finding.ts";
import type { GraphContext } from "./graph-context.ts";
import { hasMovedGoal } from "./moved-goals.ts";
import type { DeviceCondition } from "./record-condition.ts";

export type SyncAfterPlan = Pick<DeviceCondition, "status" | "reason" | "message">;

/** An outcome, with the section that was applied and the revision that desired state is at since. */
export interface PlanOutcome {
  readonly outcome: Pick<DeviceOutcome, "device" | "kind" | "message">;
  /** Digest; undefined where the plan has none for the device. */
  readonly section: string | undefined;
  readonly revision: number;
  /** Is the revision the plan's own, taken under its locks? Otherwise other plans may have come to the device since. */
  readonly taken: "by-plan" | "meanwhile";
  /** Might the device change elsewhere while the plan waited? */
  readonly unrelated: PlanOptions["unrelated"];
}

/**
 * Is the device in sync with the revision? Only where it was read back as expected, the plan left no drift alone, and nothing
 * else became desired state while the plan waited: that was never sent.
 */
export async function syncAfterPlan(context: GraphContext, applied: PlanOutcome): Promise<SyncAfterPlan> {
  const { kind, message } = applied.outcome;
  if (kind === "unknown") {
    return { status: "unknown", reason: "OutcomeUnknown", message: message ?? "the outcome is not known" };
  }
  if (kind !== "applied") {
    return { status: "unknown", reason: "NotApplied", message: message ?? "the plan was not applied" };
  }
  const section =
    applied.section === undefined ? undefined : (JSON.parse(await context.read(applied.section)) as PlanSection);
  if (section?.findings.some(isLeftDrift) === true) {
    return {
      status: "false",
      reason: "Drift",
      message: "the plan was applied and left drift elsewhere alone, as it said",
    };
  }
  if (message !== undefined) return { status: "unknown", reason: "Applied", message };
  return (
    (section && (await unsentSince(context, applied, section))) ?? {
      status: "true",
      reason: "Applied",
      message: "verified against the expected state",
    }
  );
}

/** What is to be said where the device is wanted otherwise by now than the plan knew. */
async function unsentSince(
  context: GraphContext,
  { outcome: { device }, revision, taken, unrelated }: PlanOutcome,
  { goalAfter }: PlanSection,
): Promise<SyncAfterPlan | undefined> {
  // Nobody can tell of a revision that was pruned, or that a restored backup does not have.
  const moved = await hasMovedGoal(context, { device, goalAfter, revision }).catch((error: unknown) => {
    if (isStoreError(error, "pruned") || isStoreError(error, "unknown-revision")) return undefined;
    throw error;
  });
  if (moved === false) return undefined;
  // Another plan may have sent it.
  if (moved === undefined || taken === "meanwhile" || unrelated === "allow") {
    const message = "the plan was applied; what else is wanted of the device may have changed since it was made";
    return { status: "unknown", reason: "GoalMoved", message };
  }
  return {
    status: "false",
    reason: "Unsent",
    message: "the plan was applied; what was recorded since it was made is not on the device yet",
  };
}

function isLeftDrift(finding: Finding): boolean {
  return (finding.kind === "drift" && finding.scope === "unrelated") || isUndecided(finding);
}

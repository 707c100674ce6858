import { ANOTHER_PLAN, isUnmanagedChange } from "../../../../plan/finding.ts";
import type { PlanDirection, PlanSection } from "../../../../plan/documents/plan-document.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { hasChangedGoal } from "../staleness/changed-goals.ts";
import { reviewWrites } from "../../transactions/lost-writes.ts";
import { recordComparison } from "../../transactions/record-comparison.ts";
import { DRIFT } from "../../../inventory/devices/record-condition.ts";

/**
 * Ends a device's `in sync` when planning finds drift. Planning reads without a lock, so it never sets `in sync`, and
 * its read is ignored if another plan is writing the device or has changed its desired state.
 */
export async function recordDriftAtPlanning(
  context: ServerContext,
  direction: PlanDirection,
  section: PlanSection,
): Promise<void> {
  const { store } = context;
  const { device, operations, findings, goalBefore, observation } = section;
  const hasDrift =
    findings.some((each) => each.kind === "drift" && each.undoes !== ANOTHER_PLAN) ||
    findings.some(isUnmanagedChange) ||
    (direction === "enforce" && operations.length > 0);
  if (!hasDrift || store.transactions.unresolved(device) !== undefined) return;
  const revision = await store.currentRevision();
  if (await hasChangedGoal(context, { device, goalAfter: goalBefore, revision })) return;
  const known = await store.condition({ kind: "device", id: device }, "InSync");
  if (known?.status === "true" && known.describes === "current")
    await recordComparison(context, { id: device, ...DRIFT, revision, observation });
  else await reviewWrites(context, { device, observation });
}

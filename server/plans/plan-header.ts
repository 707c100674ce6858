import type { StoredPlan } from "../../contract/activities/plan.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { describeNeeds } from "../../plan/approval/approvals.ts";

/** What the workflow of a plan has to know of its record. */
export function storedPlan(
  { digest, operations, body, approval }: PlanRecord,
  { unreachable }: Pick<StoredPlan, "unreachable">,
): StoredPlan {
  const several = approval !== undefined && (approval.approvals > 1 || approval.groups !== undefined);
  return {
    ...{ digest, operations, nothingToDo: operations === 0 && body === undefined, unreachable },
    ...(several ? { approvals: describeNeeds(approval) } : {}),
  };
}

import type { StoredPlan } from "../../contract/activities/plan.ts";
import { planCaption } from "../../contract/attribution.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { describeNeeds } from "../../plan/approval/approvals.ts";
import type { CacheContext } from "../caches.ts";
import { planSubject } from "./plan-subject.ts";

/** The part of a stored plan that its workflow needs. */
export async function planForWorkflow(
  context: CacheContext,
  plan: PlanRecord,
  { unreachable }: Pick<StoredPlan, "unreachable">,
): Promise<StoredPlan> {
  const { digest, operations, body, approval, author, agent } = plan;
  const { title, commit, devices } = await planSubject(context, plan);
  const several =
    approval !== undefined && (approval.approvals > 1 || (approval.groups ?? approval.teams) !== undefined);
  return {
    digest,
    operations,
    nothingToDo: operations === 0 && body === undefined,
    unreachable,
    caption: planCaption(author, { title, agent }, commit),
    devices: devices.length,
    ...(several ? { approvals: describeNeeds(approval) } : {}),
  };
}

import type { StoredPlan } from "../../../contract/activities/plan.ts";
import { planCaption } from "../../../contract/attribution.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { describeNeeds } from "../../../plan/approval/approvals.ts";
import type { CacheContext } from "../../base/caches.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { publicTitle } from "../../base/stored/public-title.ts";

/** They are only displayed, so a header that cannot be read is left to the steps that depend on it. */
async function shownFacts(context: CacheContext, plan: PlanRecord): Promise<Pick<StoredPlan, "caption" | "devices">> {
  const subject = await planSubject(context, plan).catch(() => undefined);
  if (subject === undefined) return {};
  const { commit, devices } = subject;
  const title = await publicTitle(context, plan);
  const caption = planCaption(plan.author, { title, agent: plan.agent }, commit);
  return devices.length === 0 ? { caption } : { caption, devices: devices.length };
}

/** The part of a stored plan that its workflow needs. */
export async function planForWorkflow(
  context: CacheContext,
  plan: PlanRecord,
  { unreachable }: Pick<StoredPlan, "unreachable">,
): Promise<StoredPlan> {
  const { digest, operations, body, approval } = plan;
  const several =
    approval !== undefined && (approval.approvals > 1 || (approval.groups ?? approval.teams) !== undefined);
  return {
    digest,
    operations,
    nothingToDo: operations === 0 && body === undefined && plan.isProcedure !== true,
    unreachable,
    ...(await shownFacts(context, plan)),
    ...(several ? { approvals: describeNeeds(approval) } : {}),
  };
}

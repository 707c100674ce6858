/** What a person whose approval does not count can do instead. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { askApproverText } from "../../../../plan/approval/personal-refusals.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { emergencyAdvice } from "../../calendars/emergency-advice.ts";
import { possibleApprovers } from "./possible-approvers.ts";

/** Undefined unless the plan waits for approval. */
export async function approvalAdvice(
  context: ServerContext,
  view: PlanView,
  actor: string,
): Promise<string | undefined> {
  if (view.state !== PlanState.waiting) return undefined;
  const ask = askApproverText(await possibleApprovers(context, view), `tenure approve ${view.plan.plan}`);
  const emergency = await emergencyAdvice(context, view, actor);
  return emergency === undefined ? ask : `${ask}. A calendar also stops this change, so in an emergency ${emergency}`;
}

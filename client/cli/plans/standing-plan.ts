/** A command for a change takes the id of any of its plans. */
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { Session } from "../session.ts";
import { patiently } from "../wait.ts";

export function fetchDetail(session: Session, plan: string): Promise<PlanDetail> {
  return session.api.call("GET /v1/plans/:plan", { params: { plan } });
}

/** For a command that is already waiting, and so outlasts a restart of the server. */
export function awaitDetail(session: Session, plan: string): Promise<PlanDetail> {
  return patiently(session, () => fetchDetail(session, plan));
}

/** The id of the plan that has taken the place of this one, or its own. The command itself reports an unknown id. */
export async function standingPlan(session: Session, id: string): Promise<string> {
  const named = await fetchDetail(session, id).catch(() => undefined);
  if (named?.change === undefined || named.stepOf !== undefined) return id;
  const { plan: current, plans } = named.change;
  const position = (plan: string): number => plans.findIndex((each) => each.plan === plan);
  const hasNotRun = named.state === PlanState.withdrawn || named.state === PlanState.stale;
  if (!hasNotRun || position(current) <= position(id)) return id;
  session.remark(`Plan ${id} continues as plan ${current}.`);
  return current;
}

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

const REPLACEABLE: ReadonlySet<PlanState> = new Set([
  PlanState.withdrawn,
  PlanState.cancelled,
  PlanState.stale,
  PlanState.expired,
  PlanState.failed,
  PlanState.aborted,
]);

/**
 * The id of the plan that has taken the place of this one, or its own. The command itself reports an unknown id.
 * `same-change`: not one that a person made with `plan refresh`, or that is waiting for another approval. Its
 * operations may differ from those that the caller has read.
 */
export async function standingPlan(session: Session, id: string, reach: "same-change" | "any"): Promise<string> {
  const named = await fetchDetail(session, id).catch(() => undefined);
  if (named?.change === undefined || named.stepOf !== undefined || !REPLACEABLE.has(named.state)) return id;
  const { plan: current, plans, status } = named.change;
  const position = (plan: string): number => plans.findIndex((each) => each.plan === plan);
  const successors = plans.slice(position(id) + 1, position(current) + 1);
  if (successors.length === 0) return id;
  const mayDiffer = status === "needs-approval" || successors.some(({ role }) => role === "refresh");
  if (mayDiffer && reach === "same-change") {
    session.remark(`Plan ${id} was planned again as ${current}, which may differ. See: tenure plan show ${current}`);
    return id;
  }
  session.remark(`Plan ${id} continues as plan ${current}.`);
  return current;
}

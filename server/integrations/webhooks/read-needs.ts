/** The changes that wait for a person, where no journal record needs to say so. */
import { PlanState } from "../../../contract/plan-state.ts";
import { factOf } from "../../../graph/plans/plan-facts.ts";
import type { PlanView } from "../../../graph/plans/plan-view.ts";
import { currentPlan } from "../../../plan/lifecycle/change.ts";
import { lateDevices } from "../../../plan/lifecycle/late-devices.ts";
import { nextActions } from "../../../plan/lifecycle/next-actions.ts";
import { statusOf } from "../../../plan/lifecycle/status.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import type { ObservedChange } from "../../delivery/plans/lifecycle/situation.ts";
import { uncoveredPlan } from "../../delivery/procedures/procedure-status.ts";
import { readRun } from "../../delivery/procedures/run/procedure-run.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { NEEDS_APPROVAL, NEEDS_ATTENTION } from "./plan-event.ts";
import { expectsApprovals } from "./plan-news.ts";

export interface Need {
  readonly action: typeof NEEDS_APPROVAL | typeof NEEDS_ATTENTION;
  readonly plan: string;
  readonly cause: string | undefined;
  /** The failure of one of these plans has already said it. */
  readonly toldBy: readonly string[];
  /** Tenure is about to record something that meets the need, or that says it. */
  readonly isEarly: boolean;
}

/** The time for reading the reviews of a pull request from its Git host. */
const REVIEWS_MS = 15_000;

export async function readNeeds(
  context: RequestContext,
  unfinished: readonly ObservedChange[],
): Promise<readonly Need[]> {
  const needs: Need[] = [];
  for (const observed of unfinished) {
    needs.push(...attentionNeeds(observed), ...renewalNeeds(observed));
    for (const view of await plansToApprove(context, observed)) needs.push(...(await approvalNeeds(context, view)));
  }
  return needs;
}

function attentionNeeds({ change, situation }: ObservedChange): readonly Need[] {
  const { status, reason } = statusOf(change, situation);
  if (status !== "needs-attention") return [];
  const toldBy = change.plans.map(({ id }) => id);
  const isEarly = nextActions(change, situation).some(({ kind }) => kind === "note");
  return [{ action: NEEDS_ATTENTION, plan: currentPlan(change).id, cause: reason, toldBy, isEarly }];
}

function renewalNeeds({ change, situation: { shortfall } }: ObservedChange): readonly Need[] {
  if (shortfall === undefined) return [];
  return [{ action: NEEDS_APPROVAL, plan: currentPlan(change).id, cause: shortfall, toldBy: [], isEarly: false }];
}

async function plansToApprove(
  { store }: RequestContext,
  { change, situation }: ObservedChange,
): Promise<readonly PlanView[]> {
  const current = currentPlan(change);
  const views: PlanView[] = [];
  for (const { catchUp } of lateDevices(change, current, situation))
    if (catchUp.kind === "needs-approval") views.push(await findPlan(store, catchUp.plan.id));
  if (statusOf(change, situation).status !== "needs-approval") return views;
  const view = await findPlan(store, current.id);
  const run = situation.halt && (await readRun(store, view));
  return [...views, (run && uncoveredPlan(run)) ?? view];
}

/** Any other plan asks for approval when it is created. */
async function approvalNeeds(context: RequestContext, { plan, state, opened }: PlanView): Promise<readonly Need[]> {
  const subject = await planSubject(context, plan);
  if (state !== PlanState.waiting || !expectsApprovals(plan, subject)) return [];
  const cause = await factOf(context.store, plan.plan, "Spoiled");
  const mayBeReviewed = cause === undefined && subject.commit?.link.pullRequest !== undefined;
  const isEarly = mayBeReviewed && Math.abs(Date.now() - Date.parse(opened)) < REVIEWS_MS;
  return [{ action: NEEDS_APPROVAL, plan: plan.plan, cause, toldBy: [], isEarly }];
}

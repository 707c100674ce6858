/** Tells the workflow of a change what to do next. */
import type {
  ChangeActivities,
  ChangeQuestion,
  ChangeStep,
  Comparison,
} from "../../../../contract/activities/change.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { awaitedDevices, isDeviceWork, nextActions, nextDeadline } from "../../../../plan/lifecycle/next-actions.ts";
import { hasOpenPlan, statusOf } from "../../../../plan/lifecycle/status.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { stateSteps } from "../../../intent/state/state-steps.ts";
import { attemptSteps, chooseAttempts, hasOtherPolicies } from "./attempts.ts";
import { cancelChange, perform } from "./bookkeeping.ts";
import { shownChange } from "./shown-change.ts";
import { type ObservedChange, observeChange } from "./situation.ts";

const NO_WORK = { isOver: false, attempts: [], after: undefined, attemptCount: 0, comparisons: [] } as const;

export function changeSteps(context: RequestContext, cancellation: () => AbortSignal): ChangeActivities {
  return {
    ...attemptSteps(context, cancellation),
    async advanceChange(question) {
      const view = await context.store.plan(question.change);
      if (view === undefined) return undefined;
      if (question.isCancelled) await cancelChange(context, await observeChange(context, view));
      if (hasOtherPolicies(context))
        return { ...(await stepOf(context, await observeChange(context, view), question)), ...NO_WORK };
      const step = await stepOf(context, await keepBooks(context, view), question);
      if (step.isOver && step.status === "cancelled" && question.isCancelled !== true)
        await context.temporal.cancel(workflowId.deliverChange(question.change));
      return step;
    },
  };
}

/** Whether nothing more happens unless a person acts. */
export function isOver({ change, situation }: ObservedChange): boolean {
  const { status } = statusOf(change, situation);
  if (status === "pending" || status === "scheduled" || hasOpenPlan(change)) return false;
  return nextActions(change, situation).length === 0 && awaitedDevices(change, situation.now).length === 0;
}

/** Performs each action once, and those that it makes due. Returns the change as it is then. */
async function keepBooks(context: RequestContext, view: PlanView): Promise<ObservedChange> {
  const done = new Set<string>();
  for (;;) {
    const observed = await observeChange(context, (await context.store.plan(view.plan.plan)) ?? view);
    const actions = nextActions(observed.change, observed.situation).filter((action) => !isDeviceWork(action));
    const due = actions.filter((action) => !done.has(JSON.stringify(action)));
    if (due.length === 0) return observed;
    for (const action of due) {
      done.add(JSON.stringify(action));
      await perform(context, action);
    }
  }
}

async function stepOf(
  context: RequestContext,
  observed: ObservedChange,
  question: ChangeQuestion,
): Promise<ChangeStep> {
  const { change, situation } = observed;
  const { status, reason } = statusOf(change, situation);
  const work = nextActions(change, situation).filter(isDeviceWork);
  const comparisons: Comparison[] = [];
  for (const { kind, plan } of work) if (kind === "compare-state") comparisons.push(await comparisonOf(context, plan));
  const deadline = nextDeadline(change, situation);
  return {
    status,
    reason,
    isOver: isOver(observed),
    shown: await shownChange(context, observed),
    ...(await chooseAttempts(context, work, question)),
    comparisons,
    waitMs: deadline === undefined ? undefined : deadline - situation.now,
    askedAt: situation.now,
  };
}

async function comparisonOf(context: RequestContext, plan: string): Promise<Comparison> {
  const outcomes = await context.store.outcomes(plan);
  const named = outcomes.flatMap(({ outcome }) => outcome.state ?? []).flatMap(({ prefixes = [] }) => prefixes);
  const times = outcomes.map(({ time }) => time);
  return {
    plan,
    submission: `again-${jsonDigest([plan, times]).slice(0, 16)}`,
    devices: await stateSteps(context).devicesToCompareAgain({ plan }),
    prefixes: [...new Set(named)],
  };
}

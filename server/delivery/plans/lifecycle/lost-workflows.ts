/**
 * Every open plan has a workflow. One that Temporal has lost is started again if its plan only waits, with valid
 * approvals. Any other plan is ended or halted, so that `tenure status` shows it. Recovery finishes transactions.
 */
import { PlanState } from "../../../../contract/plan-state.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import { recordFact } from "../../../../graph/plans/plan-facts.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { type Change, isUndecided, type ChangePlan, successorsOf } from "../../../../plan/lifecycle/change.ts";
import { awaitsCarriedApprovals, expiryOf, mayBeCarried } from "../../../../plan/lifecycle/lasting-approvals.ts";
import type { TaskRun } from "../../../base/background/background-task.ts";
import { noticePlanAhead } from "../../losses/workflow-ahead.ts";
import { advanceProcedure } from "../../procedures/run/advance.ts";
import { readRun } from "../../procedures/run/procedure-run.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { idleEnd, isBetweenTransactions } from "../decisions/orphans.ts";
import { resumePlan } from "../follow-ups/resume-plan.ts";
import { withdraw } from "./bookkeeping.ts";
import { readChain, readPlan } from "./read-change.ts";
import { withdrawalReasons } from "./replacement.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";

export interface WorkflowCheck {
  readonly open: readonly PlanView[];
  /** Temporal's list, which may be a few seconds old. */
  readonly running: ReadonlySet<string>;
  /** The result of the previous check. */
  readonly suspects: ReadonlySet<string>;
}

const UNSAID = { actor: undefined, comment: undefined };

/** Returns the ids of the running plans that seem to have no workflow. They are ended if the next check agrees. */
export async function checkPlanWorkflows(
  context: RequestContext,
  { open, running, suspects }: WorkflowCheck,
  { attempt }: TaskRun,
): Promise<ReadonlySet<string>> {
  const { store, temporal } = context;
  const found = new Set<string>();
  for (const view of open) {
    const { plan } = view.plan;
    const id = workflowId.planAndApply(plan);
    if (running.has(id)) continue;
    await attempt(plan, async () => {
      const run = await temporal.state(id);
      if (run?.kind === "running") return;
      await noticePlanAhead(store, temporal, view);
      if (store.losses.unaccepted !== undefined || (await store.plan(plan))?.changed !== view.changed) return;
      if (isUndecided(view)) return continueWaiting(context, view, run === undefined);
      // The workflows of its transactions, rollout or steps may still end it.
      if ([...running].some((each) => each !== workflowId.deliverChange(plan) && each.includes(plan))) return;
      if (suspects.has(plan)) await endRunning(context, view);
      else found.add(plan);
    });
  }
  return found;
}

/** `isLost`: Temporal does not know the workflow. Otherwise it has failed, or somebody has terminated it. */
async function continueWaiting(context: RequestContext, view: PlanView, isLost: boolean): Promise<void> {
  const { store } = context;
  const chain = await readChain(store, view);
  const plan = await readPlan(store, view);
  // The signal with which a refresh withdraws it has reached nobody.
  const [successor] = successorsOf(chain, plan);
  if (successor !== undefined) return recordReplaced(store, plan.id, successor);
  const expiry = expiryOf(plan, Date.now());
  const cause = isLost ? "Temporal has lost its workflow" : "its workflow ended unexpectedly";
  if (expiry !== undefined) {
    const expired = `its approval expired at ${timestampText(expiry, context.timeZone)}`;
    return endUnsent(store, plan.id, PlanState.expired, `${cause}, and ${expired}`);
  }
  if (view.plan.step !== undefined) return endUnsent(store, plan.id, PlanState.failed, cause);
  const isApproved = plan.approvals.length > 0 || awaitsCarriedApprovals(chain, plan);
  const isValid = isApproved && plan.predatesLoss !== true && plan.facts.interrupted === undefined;
  if (isLost && isValid && view.plan.direction !== "export") return resumePlan(context, view);
  await recordFact(store, plan.id, "Interrupted", `${cause}. Nothing was sent. Run: tenure plan refresh ${plan.id}`);
}

async function recordReplaced(store: GraphStore, plan: string, { id, author }: ChangePlan): Promise<void> {
  const decision = { actor: author, comment: `replaced by plan ${id}` };
  const reasons = withdrawalReasons({ ...decision, replacedBy: id });
  const end = { state: PlanState.withdrawn, reason: decision.comment, reasons, revision: undefined };
  await store.recordPlanState({ plan, ...end, ...decision });
}

async function endUnsent(store: GraphStore, plan: string, state: PlanState, cause: string): Promise<void> {
  await store.recordPlanState({ plan, state, reason: `${cause}; nothing was sent`, revision: undefined, ...UNSAID });
}

async function endRunning(context: RequestContext, view: PlanView): Promise<void> {
  const { store } = context;
  const { plan, direction, isProcedure } = view.plan;
  const run = isProcedure ? await readRun(store, view) : undefined;
  if (run !== undefined) {
    // The plan of its present step is ended first.
    if (run.plans.some(({ state }) => state === PlanState.applying || isUndecided({ state }))) return;
    await advanceProcedure(context, { plan, cancel: "its workflow ended unexpectedly" });
  } else if (direction === "export") {
    const reason = "its workflow ended during the export: see tenure site list";
    await store.recordPlanState({ plan, state: PlanState.failed, reason, revision: undefined, ...UNSAID });
  } else if (isBetweenTransactions(store, view))
    await store.recordPlanState({ plan, revision: undefined, ...(await idleEnd(store, view)), ...UNSAID });
}

/** Somebody has terminated the workflow of a change, or it has failed. Its approvals then start nothing by themselves. */
export async function haltAfterTermination(context: RequestContext, change: Change, workflow: string): Promise<void> {
  const { store, temporal } = context;
  const endedAt = (await temporal.closedAt(workflow)) ?? Infinity;
  for (const plan of change.plans) {
    const approvals = (await store.approvals(plan.id)).filter(({ kind }) => kind === "approval");
    if (approvals.length === 0 || approvals.some(({ time }) => Date.parse(time) > endedAt)) continue;
    const message = `the workflow of its change ended unexpectedly. Run: tenure plan refresh ${plan.id}`;
    if (isUndecided(plan)) {
      await recordFact(store, plan.id, "Interrupted", message);
      await withdraw(context, plan.id, { actor: "tenure", comment: message });
    } else if (plan.state !== PlanState.applied && mayBeCarried(plan))
      await recordFact(store, plan.id, "Stopped", message);
  }
}

/** Starts an approved procedure, or continues a stopped one under the same approvals. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanRetry } from "../../../../contract/workflows.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { INHERITED_DRAIN } from "../../../../plan/procedure/drained-checks.ts";
import { isTemporary, stepText } from "../../../../plan/procedure/steps.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { firstOpenStep, resumedTasks, roundTasks, stepTasks } from "../../../../plan/procedure/tasks.ts";
import { supersededText } from "../../commits/superseded.ts";
import { currentPlan } from "../../plans/follow-ups/current-plan.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { lacksApprovals } from "../../transactions/fence.ts";
import { requestOf, stepsOf, termsOf } from "../../../base/stored/stored-procedure.ts";
import { type ProcedureRun, effectsOf, presentSteps, readRun } from "./procedure-run.ts";
import { PROGRESS_FORMAT, type Progress, progressLock, saveProgress, withTasks } from "./progress.ts";
import { devicesThatLost, namesOf } from "./step-changes.ts";
import { closedFor, needsWindow, undoDeadline } from "./step-window.ts";
import { goingBack, isStepFailure, whyNotBack } from "./stop.ts";
import { isOpen } from "../../../../plan/lifecycle/change.ts";
import { takeUpAgain } from "../../../../graph/plans/plan-facts.ts";

export interface ContinueRefusal {
  readonly code: string;
  readonly message: string;
  readonly remedy: string;
}

/** Who continues, and in which direction. */
export interface Continuation extends Pick<PlanRetry, "actor" | "back"> {
  /** For the time in a refusal. Left out: UTC. */
  readonly zone?: string;
}

/** Safe to repeat. */
export function openProcedure(
  store: GraphStore,
  view: PlanView,
  retry: PlanRetry | undefined,
  actor?: string,
): Promise<void> {
  const { plan } = view.plan;
  return progressLock.run(async () => {
    if (lacksApprovals(view, await store.approvals(plan))) throw new RefusedError(`plan ${plan} lacks approvals`, []);
    const run = await readRun(store, view);
    if (run === undefined) await saveProgress(store, plan, await firstProgress(store, view));
    else if (retry !== undefined && run.progress.retry !== retry.id) {
      const refusal = await continueRefusal(store, run, retry);
      if (refusal !== undefined) throw new RefusedError(refusal.message, []);
      const undoUntil = Math.max(run.progress.undoUntil, await undoDeadline(store, view, run.terms));
      await saveProgress(store, plan, { ...continued(run, retry), undoUntil, retry: retry.id });
    }
    const reason = retry && `${retry.back ? "sent back" : "continued"} by ${retry.actor}`;
    const entry = { actor: retry?.actor ?? actor, comment: undefined, reason, revision: undefined };
    if (retry !== undefined) await takeUpAgain(store, plan);
    await store.recordPlanState({ plan, state: PlanState.applying, ...entry });
  });
}

async function firstProgress(store: GraphStore, view: PlanView): Promise<Progress> {
  const terms = await termsOf(store, view.plan);
  const { baseline, drained } = (await requestOf(store, view.plan)).rounds[0] ?? {};
  return {
    format: PROGRESS_FORMAT,
    sequence: 0,
    round: 0,
    tasks: roundTasks(stepsOf(terms, 0), baseline !== undefined),
    isGoingBack: false,
    reached: 0,
    plans: 0,
    baseline,
    drained: drained && { drain: INHERITED_DRAIN, reads: drained },
    undoUntil: await undoDeadline(store, view, terms),
    reasons: [],
    hasEnded: false,
  };
}

/** The round keeps its first baseline, because the attempt that stopped may have done harm. */
export function continued(run: ProcedureRun, { actor, back }: Continuation): Progress {
  const { progress } = run;
  if (back) {
    const failure = progress.reasons.slice(0, 1).filter(isStepFailure);
    return goingBack(run, [...failure, { code: "aborted", message: `${actor} sent the procedure back` }]);
  }
  const steps = presentSteps(run);
  const forward = { ...progress, isGoingBack: false, hasEnded: false, reasons: [] };
  const open = firstOpenStep(effectsOf(run));
  if (open === 0) return withTasks(forward, roundTasks(steps, progress.baseline !== undefined));
  return withTasks(forward, progress.isGoingBack ? stepTasks(steps, open) : resumedTasks(steps, progress.tasks));
}

/** Undefined if the stopped procedure may continue. */
export async function continueRefusal(
  store: GraphStore,
  run: ProcedureRun,
  continuation: Continuation,
): Promise<ContinueRefusal | undefined> {
  const { plan } = run.view.plan;
  const { state } = run.view;
  if (state !== PlanState.aborted && state !== PlanState.partial)
    return wrongState(`plan ${plan} is ${state}; it cannot be continued`, `tenure plan show ${plan}`);
  const superseded = supersededText(store, run.view);
  if (superseded !== undefined) return { code: "superseded", message: superseded, remedy: "tenure plan list" };
  const busy = await busyRefusal(store, run);
  let undone: ContinueRefusal | undefined;
  for (let { round } = run.progress; round >= 0 && !continuation.back; round -= 1)
    undone ??= await undoneRefusal(store, run, round);
  return busy ?? undone ?? directionRefusal(store, run, continuation);
}

/** The remaining steps would end as `applied`, although a lasting change before them is gone. */
export async function undoneRefusal(
  store: GraphStore,
  run: ProcedureRun,
  round: number = run.progress.round,
): Promise<ContinueRefusal | undefined> {
  const { plan } = run.view.plan;
  const steps = stepsOf(run.terms, round);
  for (const [index, effect] of effectsOf(run, round)) {
    const step = steps[index];
    const view = effect.state === "applied" && !isTemporary(steps, index) ? await store.plan(effect.plan) : undefined;
    if (view === undefined || step === undefined) continue;
    const names = await namesOf(store, await devicesThatLost(store, run, view));
    if (names.length === 0) continue;
    const remedy = round === run.progress.round ? `tenure plan continue ${plan} --back` : `tenure plan refresh ${plan}`;
    return wrongState(`another plan has undone ${stepText(index, step, namesText(names))}`, remedy);
  }
  return undefined;
}

/** Another plan has, or may get, the same steps. A refresh that is applied does not count if `ignoresFinished`. */
export async function busyRefusal(
  store: GraphStore,
  run: ProcedureRun,
  { ignoresFinished = false } = {},
): Promise<ContinueRefusal | undefined> {
  const { plan } = run.view.plan;
  const step = run.plans.find(isOpen)?.plan.plan;
  if (step !== undefined) return wrongState(`plan ${step} of its step has not ended`, `tenure plan show ${step}`);
  const index = await store.planIndex();
  const isFinished = index.refreshes(plan).some(({ state }) => state === PlanState.applied);
  const reverts = index.followers(plan).filter((each) => each.plan.followsAs === "revert");
  const withTheirFollowers = reverts.flatMap((each) => [each, ...index.descendants(each.plan.plan)]);
  const followers = ignoresFinished && isFinished ? withTheirFollowers : index.descendants(plan);
  const successors = followers.filter(
    (each) => isOpen(each) || each.state === PlanState.applied || each.state === PlanState.partial,
  );
  const next = currentPlan(index, successors);
  if (next === undefined) return undefined;
  const { plan: other } = next.plan;
  const remedy = isOpen(next) ? `use that one, or run: tenure plan cancel ${other}` : `tenure plan show ${other}`;
  return wrongState(`plan ${other} has taken the place of plan ${plan}`, remedy);
}

export async function directionRefusal(
  store: GraphStore,
  run: ProcedureRun,
  continuation: Continuation,
): Promise<ContinueRefusal | undefined> {
  const { plan } = run.view.plan;
  const obstacle = continuation.back ? whyNotBack(run) : undefined;
  if (obstacle !== undefined) return wrongState(`plan ${plan} cannot go back: ${obstacle}`, `tenure plan show ${plan}`);
  const next = { ...run, progress: continued(run, continuation) };
  const write = next.progress.tasks.find((task) => needsWindow(next, task));
  const closed = write && (await closedFor(store, next, write, continuation.zone));
  const planAgain = `tenure plan ${continuation.back ? "revert" : "refresh"} ${plan}`;
  return closed && { code: closed.code, message: closed.message, remedy: closed.remedy ?? planAgain };
}

function wrongState(message: string, remedy: string): ContinueRefusal {
  return { code: "wrong-state", message, remedy };
}

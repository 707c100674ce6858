/** How a procedure stops or turns back, and the state in which its plan then ends. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { isUndo, stepText } from "../../../../plan/procedure/steps.ts";
import { type Task, backTasks } from "../../../../plan/procedure/tasks.ts";
import { type Reason, type ReasonCode, fewReasons } from "../../../../plan/review/reason.ts";
import {
  type ProcedureRun,
  effectsOf,
  hasChangedNetwork,
  presentStep,
  presentSteps,
  stepOfTask,
} from "./procedure-run.ts";
import { type Progress, withTasks } from "./progress.ts";
import { inheritedPlans } from "./temporary-steps.ts";

/** If no step is in effect. Any other reason leaves it `aborted`, so that it can be continued. */
const END_STATES: Partial<Record<ReasonCode, PlanState>> = {
  cancelled: PlanState.cancelled,
  stale: PlanState.stale,
  "approvals-changed": PlanState.stale,
  expired: PlanState.expired,
};

export function isStepFailure(reason: Reason | undefined): boolean {
  return reason?.code === "step-failed" || reason?.code === "check-failed";
}

export function stopped({ progress }: ProcedureRun, reason: Reason): Progress {
  return { ...progress, reasons: fewReasons([...progress.reasons, reason]), hasEnded: true };
}

export function failed(run: ProcedureRun, reason: Reason): Progress {
  const turnsBack = run.terms.onFailure === "revert" && !run.progress.isGoingBack && whyNotBack(run) === undefined;
  return turnsBack ? goingBack(run, [reason]) : stopped(run, reason);
}

/** The way back has reverted the change, and has stopped at the check before the undrain. */
export function awaitsUndrain(run: ProcedureRun): boolean {
  const { isGoingBack, tasks } = run.progress;
  const reverts = tasks.filter(({ kind }) => kind === "back");
  return isGoingBack && presentStep(run)?.kind === "check" && reverts.length === 1;
}

/** On the way back, the loss may be unrelated, or may have outlasted the change. Only a person can tell. */
export function failedCheck(run: ProcedureRun, failure: Reason): Progress {
  const progress = failed(run, failure);
  if (!awaitsUndrain(run)) return progress;
  const remedy = `tenure plan continue ${run.view.plan.plan} --back`;
  const message = `the way back has reverted the change, but the drain stays because this check failed. To undrain without the check: ${remedy}`;
  return stopped({ ...run, progress }, { code: "check-failed", message, remedy });
}

/** A check has failed under a drain, and a partner no longer carries the traffic. A way back then undrains at once. */
export function failedWithoutPartner(run: ProcedureRun, failure: Reason, problem: string): Progress {
  const { device = "the device" } = run.terms.rounds[run.progress.round] ?? {};
  const progress = run.progress.isGoingBack ? run.progress : failed(run, failure);
  const isBack = progress.isGoingBack && !progress.hasEnded;
  // The way back does not end the drain of an earlier procedure.
  const undrains = isBack && inheritedPlans(run).length === 0;
  const consequence = undrains
    ? `the way back undrains ${device} without a further check`
    : `${device} is still drained, and may be the last device that can carry the traffic`;
  const reasons = fewReasons([...progress.reasons, { code: "partner-lost", message: `${consequence}: ${problem}` }]);
  return isBack ? withTasks({ ...progress, reasons }, untilUndrained(run, progress.tasks)) : { ...progress, reasons };
}

/** Without waits and checks, and only as far as no device is drained again. */
function untilUndrained(run: ProcedureRun, tasks: readonly Task[]): readonly Task[] {
  const changes = tasks.filter(({ kind }) => kind === "back");
  const next = changes.findIndex((task) => drainsAgain(run, task));
  return next === -1 ? changes : changes.slice(0, next);
}

function drainsAgain(run: ProcedureRun, task: Task): boolean {
  const step = stepOfTask(run, task);
  return step?.kind === "change" && isUndo(step);
}

export function partnerWarning({ progress }: ProcedureRun): string | undefined {
  return progress.reasons.find(({ code }) => code === "partner-lost")?.message;
}

export function goingBack(run: ProcedureRun, reasons: readonly Reason[]): Progress {
  const progress = { ...run.progress, isGoingBack: true, hasEnded: false, reasons: fewReasons(reasons) };
  const tasks = backTasks(presentSteps(run), effectsOf(run));
  const needsPartners = tasks.some((task) => drainsAgain(run, task));
  return withTasks(progress, needsPartners ? [{ kind: "partners" }, ...tasks] : tasks);
}

/** Undefined if the present round can take its way back. */
export function whyNotBack(run: ProcedureRun): string | undefined {
  const steps = presentSteps(run);
  const effects = effectsOf(run);
  for (const [index, step] of steps.entries()) {
    const { state, isEmpty } = effects.get(index) ?? {};
    if (state === "unknown") return `a device may hold a part of ${stepText(index, step)}`;
    if (state === "applied" && isEmpty === false && step.kind === "change" && step.back === undefined)
      return `${stepText(index, step)} has no way back`;
  }
  return backTasks(steps, effects).length === 0 ? "no step of the present round is in effect" : undefined;
}

export function endState(run: ProcedureRun): PlanState {
  const [reason] = run.progress.reasons;
  if (reason === undefined) return PlanState.applied;
  return hasChangedNetwork(run) ? PlanState.partial : (END_STATES[reason.code] ?? PlanState.aborted);
}

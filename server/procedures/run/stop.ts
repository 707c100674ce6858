/** How a procedure stops or turns back, and the state in which its plan then ends. */
import { PlanState } from "../../../contract/plan-state.ts";
import { isUndo, stepText } from "../../../plan/procedure/steps.ts";
import { backTasks } from "../../../plan/procedure/tasks.ts";
import { type Reason, type ReasonCode, fewReasons } from "../../../plan/review/reason.ts";
import { type ProcedureRun, effectsOf, hasChangedNetwork, presentSteps, stepOfTask } from "./procedure-run.ts";
import { type Progress, withTasks } from "./progress.ts";

/** If no step is in effect. Any other reason leaves it `aborted`, so that it can be continued. */
const END_STATES: Partial<Record<ReasonCode, PlanState>> = {
  cancelled: PlanState.cancelled,
  stale: PlanState.stale,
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

export function goingBack(run: ProcedureRun, reasons: readonly Reason[]): Progress {
  const progress = { ...run.progress, isGoingBack: true, hasEnded: false, reasons: fewReasons(reasons) };
  const tasks = backTasks(presentSteps(run), effectsOf(run));
  const drainsAgain = tasks.some((task) => {
    const step = stepOfTask(run, task);
    return step?.kind === "change" && isUndo(step);
  });
  return withTasks(progress, drainsAgain ? [{ kind: "partners" }, ...tasks] : tasks);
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

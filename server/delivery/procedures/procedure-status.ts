/** Where a procedure is: its rounds and steps. */
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Step } from "../../../plan/documents/procedure-terms.ts";
import type { ProcedureStatus, StepStatus } from "../../../plan/procedure/procedure-status.ts";
import { allInEffect } from "./in-effect.ts";
import {
  type ProcedureRun,
  effectsOf,
  isRunning,
  presentPlan,
  presentStep,
  presentSteps,
  readRun,
  taskText,
} from "./run/procedure-run.ts";
import { isStepFailure } from "./run/stop.ts";
import { isUndecided } from "../../../plan/lifecycle/change.ts";

/** Undefined until it has started. */
export async function procedureStatus(store: GraphStore, view: PlanView): Promise<ProcedureStatus | undefined> {
  const run = view.plan.isProcedure ? await readRun(store, view) : undefined;
  return run && runStatus(store, run);
}

export async function runStatus(store: GraphStore, run: ProcedureRun): Promise<ProcedureStatus> {
  const { terms, progress } = run;
  const devices = terms.rounds.map(({ device }) => device);
  return {
    name: terms.name,
    device: devices[progress.round],
    finished: devices.slice(0, progress.round).flatMap((name) => name ?? []),
    notStarted: devices.slice(progress.round + 1).flatMap((name) => name ?? []),
    steps: presentSteps(run).map((step, index) => stepStatus(run, step, index)),
    inEffect: await allInEffect(store, run),
    isGoingBack: progress.isGoingBack,
    activity: isRunning(run) ? activityText(run) : undefined,
    confirmation: awaitedConfirmation(run),
    report: progress.report ?? [],
    finishedReport: progress.finishedReports?.flat(),
  };
}

export function awaitsConfirmation(run: ProcedureRun): boolean {
  return isRunning(run) && presentStep(run)?.kind === "confirm";
}

/** Names the `confirm` step that waits: `2`, or `spine1:2` with `each`. */
export function awaitedConfirmation(run: ProcedureRun): string | undefined {
  const [task] = run.progress.tasks;
  if (task?.kind !== "step" || !awaitsConfirmation(run)) return undefined;
  const { device } = run.terms.rounds[run.progress.round] ?? {};
  const number = String(task.index + 1);
  return device === undefined ? number : `${device}:${number}`;
}

/** At a confirmation it names the step, so that it cannot confirm the next one if it is repeated. */
export function continueCommand(run: ProcedureRun): string {
  const command = `tenure plan continue ${run.view.plan.plan}`;
  const step = awaitedConfirmation(run);
  return step === undefined ? command : `${command} --step ${step}`;
}

/** The plan of the present step, if the approvals of the procedure did not cover it. */
export function uncoveredPlan(run: ProcedureRun): PlanView | undefined {
  const view = presentPlan(run);
  // Every step is undecided for a moment, until it gets those approvals.
  if (view === undefined || view.plan.plan !== run.spoiled) return undefined;
  return isRunning(run) && isUndecided(view) ? view : undefined;
}

function activityText(run: ProcedureRun): string {
  const step = presentStep(run);
  if (step?.kind === "confirm")
    return `${taskText(run)}: ${JSON.stringify(step.text)}. Then run: ${continueCommand(run)}`;
  const waiting = uncoveredPlan(run)?.plan.plan;
  if (waiting === undefined) return taskText(run);
  return `${taskText(run)}, whose plan needs a person. Run: tenure plan show ${waiting}`;
}

function stepStatus(run: ProcedureRun, { label }: Step, index: number): StepStatus {
  const own = run.plans.filter(({ plan: { step } }) => step?.round === run.progress.round && step.index === index);
  return { number: index + 1, label, state: stepState(run, index), plan: own.at(-1)?.plan.plan };
}

function stepState(run: ProcedureRun, index: number): StepStatus["state"] {
  const { tasks, reached, isGoingBack, reasons } = run.progress;
  const [task] = tasks;
  const isPresent = task !== undefined && "index" in task && task.index === index;
  if (isPresent && isRunning(run)) return awaitsConfirmation(run) || uncoveredPlan(run) ? "waiting" : "running";
  const effect = effectsOf(run).get(index)?.state;
  if (effect !== undefined) return effect === "applied" ? "done" : effect;
  if (index < reached) return "done";
  // A read before a change can fail too.
  const isOwnFailure =
    presentSteps(run)[index]?.kind === "change" ? reasons[0]?.code === "step-failed" : isStepFailure(reasons[0]);
  return index === reached && isOwnFailure && (isPresent || isGoingBack) ? "failed" : "pending";
}

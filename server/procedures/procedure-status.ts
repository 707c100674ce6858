/** Where a procedure is: its steps, and the changes that the network has. */
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { Step } from "../../plan/documents/procedure-terms.ts";
import type { ProcedureStatus, StepInEffect, StepStatus } from "../../plan/procedure/procedure-status.ts";
import { revertOf } from "../../plan/procedure/steps.ts";
import { stepsInEffect } from "../../plan/procedure/tasks.ts";
import { isUndecided } from "../plans/plan-views.ts";
import { reportOfHalt } from "./alerts/reports.ts";
import {
  type ProcedureRun,
  effectsOf,
  presentPlan,
  presentStep,
  presentSteps,
  readRun,
  taskText,
} from "./run/procedure-run.ts";
import { devicesWithChange, namesOf, writtenPaths } from "./run/step-changes.ts";
import { openInheritedSteps } from "./run/temporary-steps.ts";
import { stepsOf, termsOf } from "./stored-procedure.ts";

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
    report: progress.report ?? [],
  };
}

export function isRunning({ view, progress }: ProcedureRun): boolean {
  return view.state === PlanState.applying && !progress.hasEnded;
}

export function awaitsConfirmation(run: ProcedureRun): boolean {
  return isRunning(run) && presentStep(run)?.kind === "confirm";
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
    return `${taskText(run)}: ${JSON.stringify(step.text)}. Then run: tenure plan continue ${run.view.plan.plan}`;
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
  const hasFailed = reasons[0]?.code === "step-failed" || reasons[0]?.code === "check-failed";
  return index === reached && hasFailed && (isPresent || isGoingBack) ? "failed" : "pending";
}

async function allInEffect(store: GraphStore, run: ProcedureRun): Promise<readonly StepInEffect[]> {
  if (run.view.state === PlanState.applied) return [];
  const steps = [...(await inherited(store, run)), ...(await inEffect(store, run))];
  // Once its drain is reverted, an equal drain of a later week is not this procedure's.
  const isReverted = !isRunning(run) && (await reportOfHalt(store, run, "stopped")) === "reverted";
  return isReverted ? steps.filter(({ isTemporary }) => !isTemporary) : steps;
}

/** Of the present round. A temporary change that another plan has undone since is left out. */
async function inEffect(store: GraphStore, run: ProcedureRun): Promise<readonly StepInEffect[]> {
  const steps = presentSteps(run);
  const effects = effectsOf(run);
  const found: StepInEffect[] = [];
  for (const index of stepsInEffect(steps, effects)) {
    const { plan = "", state } = effects.get(index) ?? {};
    const view = await store.plan(plan);
    const isBeingApplied = isRunning(run) && state === "unknown";
    if (view === undefined || isBeingApplied) continue;
    const isCertain = state === "applied";
    const written = [...(await writtenPaths(store, view)).keys()];
    const ids = isCertain && !isRunning(run) ? await devicesWithChange(store, view) : written;
    if (ids.length === 0 && written.length > 0) continue;
    const label = steps[index]?.label ?? "";
    const isTemporary = revertOf(steps, index) !== undefined;
    found.push({ number: index + 1, label, plan, devices: await namesOf(store, ids), isTemporary, isCertain });
  }
  return found;
}

/** The temporary changes of an earlier procedure, which this one was to revert. Each has its number in that procedure. */
async function inherited(store: GraphStore, run: ProcedureRun): Promise<readonly StepInEffect[]> {
  const found: StepInEffect[] = [];
  for (const { plan } of openInheritedSteps(run)) {
    const view = await store.plan(plan);
    const link = view?.plan.step;
    const earlier = link && (await store.plan(link.procedure));
    if (view === undefined || link === undefined || earlier === undefined) continue;
    const devices = await namesOf(store, await devicesWithChange(store, view));
    const label = stepsOf(await termsOf(store, earlier.plan), link.round)[link.index]?.label ?? "";
    const step = { number: link.index + 1, label, plan, procedure: link.procedure };
    if (devices.length > 0) found.push({ ...step, devices, isTemporary: true, isCertain: true });
  }
  return found;
}

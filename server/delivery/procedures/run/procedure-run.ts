/** A procedure with its position. What its steps have done comes from their plans, which recovery may end later. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ProcedureTerms, Step } from "../../../../plan/documents/procedure-terms.ts";
import { drainAt } from "../../../../plan/procedure/drained-checks.ts";
import { type StepLink, stepText } from "../../../../plan/procedure/steps.ts";
import { type Effect, type Effects, type Task, stepsInEffect } from "../../../../plan/procedure/tasks.ts";
import { isRevertPlan } from "../../../base/stored/stored-plan.ts";
import { stepsOf, termsOf } from "../../../base/stored/stored-procedure.ts";
import { type Progress, type RoundReads, readProgress, stepPlanId } from "./progress.ts";
import { factOf } from "../../../../graph/plans/plan-facts.ts";

export interface ProcedureRun {
  readonly view: PlanView;
  readonly terms: ProcedureTerms;
  readonly progress: Progress;
  /** Of all its steps, oldest first. */
  readonly plans: readonly PlanView[];
  /** The plan of the present task, if it was denied the approvals of the procedure. */
  readonly spoiled: string | undefined;
  /** It reverts another procedure. */
  readonly isRevert: boolean;
}

/** Undefined until the procedure has started. */
export async function readRun(store: GraphStore, view: PlanView): Promise<ProcedureRun | undefined> {
  const progress = await readProgress(store, view.plan.plan);
  if (progress === undefined) return undefined;
  const index = await store.planIndex();
  const ids = Array.from({ length: progress.plans }, (_, at) => stepPlanId(view.plan.plan, at + 1));
  const plans = ids.flatMap((id) => index.get(id) ?? []);
  const present = progress.attempt?.plan;
  const isSpoiled = present !== undefined && (await factOf(store, present, "Spoiled")) !== undefined;
  return {
    view,
    terms: await termsOf(store, view.plan),
    progress,
    plans,
    spoiled: isSpoiled ? present : undefined,
    isRevert: await isRevertPlan(store, view.plan),
  };
}

/** Undefined unless the procedure runs, and waits for this very plan. */
export async function runOfStep(
  store: GraphStore,
  plan: string,
  { procedure }: StepLink,
): Promise<ProcedureRun | undefined> {
  const view = await store.plan(procedure);
  const run = view?.state === PlanState.applying ? await readRun(store, view) : undefined;
  return run?.progress.attempt?.plan === plan && !run.progress.hasEnded ? run : undefined;
}

export function isRunning({ view, progress }: ProcedureRun): boolean {
  return view.state === PlanState.applying && !progress.hasEnded;
}

export function presentSteps({ terms, progress }: ProcedureRun): readonly Step[] {
  return stepsOf(terms, progress.round);
}

export function presentStep(run: ProcedureRun): Step | undefined {
  return stepOfTask(run, run.progress.tasks[0]);
}

export function stepOfTask(run: ProcedureRun, task: Task | undefined): Step | undefined {
  return task !== undefined && "index" in task ? presentSteps(run)[task.index] : undefined;
}

/** The id of the present device of `each`. */
export async function roundDevice(store: GraphStore, { terms, progress }: ProcedureRun): Promise<string | undefined> {
  const name = terms.rounds[progress.round]?.device;
  return name === undefined ? undefined : (await store.device(name))?.id;
}

/** Whether a drain is in effect at the present step. */
export function isDrainedNow(run: ProcedureRun): boolean {
  const [task] = run.progress.tasks;
  return task?.kind === "step" && drainAt(presentSteps(run), task.index) !== undefined;
}

/** The drained read that was taken under the drain which is in effect at this step. */
export function drainedReadAt(run: ProcedureRun, index: number | undefined): Progress["baseline"] {
  return index === undefined ? undefined : drainedReadIn(run.progress, presentSteps(run), index);
}

/** The same, for any round. */
export function drainedReadIn(reads: RoundReads, steps: readonly Step[], index: number): Progress["baseline"] {
  const { drained, earlierDrained = [] } = reads;
  if (drained === undefined) return undefined;
  const drain = drainAt(steps, index);
  return [drained, ...earlierDrained].find((each) => each.drain === drain)?.reads;
}

export function presentDrainedRead(run: ProcedureRun): Progress["baseline"] {
  const [task] = run.progress.tasks;
  return drainedReadAt(run, task?.kind === "step" ? task.index : undefined);
}

/** The plan of the present task, once it is stored. */
export function presentPlan({ plans, progress }: ProcedureRun): PlanView | undefined {
  return plans.find(({ plan }) => plan.plan === progress.attempt?.plan);
}

/** Such as `the way back of step 3 (mtu) on spine1`. */
export function taskText(run: ProcedureRun): string {
  const [task] = run.progress.tasks;
  const { device } = run.terms.rounds[run.progress.round] ?? {};
  const step = presentStep(run);
  if (step !== undefined && task !== undefined && "index" in task)
    return `${task.kind === "back" ? "the way back of " : ""}${stepText(task.index, step, device)}`;
  const text = task?.kind === "baseline" ? "the state snapshot" : "the precheck";
  return device === undefined ? text : `${text} of ${device}`;
}

export function effectsOf({ plans, progress }: ProcedureRun, round: number = progress.round): Effects {
  const effects = new Map<number, Effect>();
  for (const { plan, state } of plans) {
    const { step } = plan;
    if (step?.round !== round) continue;
    const isUnknown = state === PlanState.partial || state === PlanState.applying;
    if (state !== PlanState.applied && !isUnknown) continue;
    const own = { plan: plan.plan, isEmpty: plan.operations === 0 && plan.body === undefined };
    const forward = step.isBack ? (effects.get(step.index) ?? own) : own;
    effects.set(step.index, { ...forward, state: isUnknown ? "unknown" : step.isBack ? "reverted" : "applied" });
  }
  return effects;
}

/** Whether a step of any round is in effect, or may be. */
export function hasChangedNetwork(run: ProcedureRun): boolean {
  return run.terms.rounds.some(
    ({ steps }, round) => round <= run.progress.round && stepsInEffect(steps, effectsOf(run, round)).length > 0,
  );
}

/** The temporary changes, such as a drain, that a halted procedure has left on devices. */
import type { HaltReason } from "../../../../contract/halt-reasons.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { type ProcedureRun, readRun } from "../run/procedure-run.ts";
import { namesOf } from "../run/step-changes.ts";
import { awaitingRevert } from "../run/temporary-steps.ts";
import { haltReason, unfinishedProcedures } from "./halts.ts";
import { isUndoneOutOfBand, notRevertedByPlan } from "./kept-changes.ts";
import { reportOfHalt } from "./reports.ts";
import { isOpen } from "../../../../plan/lifecycle/change.ts";

export interface TemporaryChange {
  /** The plan that made it. */
  readonly view: PlanView;
  /** The names of the devices that have it. */
  readonly devices: readonly string[];
}

export interface Halt {
  readonly run: ProcedureRun;
  readonly reason: HaltReason;
  /** Without those that a later procedure has taken over. */
  readonly changes: readonly TemporaryChange[];
  /** Other plans have reverted all its temporary changes. */
  readonly isReverted: boolean;
}

/** Stopped procedures that have nothing left to revert. A new state replaces the view. */
const finished = new WeakSet<PlanView>();

/** The procedures that have started and are not applied, in the order of `unfinishedProcedures`. */
export async function unfinishedRuns(context: RequestContext): Promise<readonly ProcedureRun[]> {
  const runs: ProcedureRun[] = [];
  for (const view of await unfinishedProcedures(context)) {
    if (finished.has(view)) continue;
    const run = await unlessPruned(readRun(context.store, view));
    if (run !== undefined) runs.push(run);
  }
  return runs;
}

/** A stopped procedure and its refresh await the revert of the same plan. It counts for the first of `runs`. */
export async function haltsOf(context: RequestContext, runs: readonly ProcedureRun[]): Promise<readonly Halt[]> {
  const { store } = context;
  const taken = new Set<string>();
  const halts: Halt[] = [];
  for (const run of runs) {
    const reason = await haltReason(store, run);
    const awaited = await stillAwaited(store, run, reason);
    const halt = reason && awaited.length > 0 && (await unlessPruned(readHalt(context, { run, reason }, awaited)));
    if (halt) halts.push({ ...halt, changes: halt.changes.filter(({ view }) => !taken.has(view.plan.plan)) });
    for (const { plan } of awaited) taken.add(plan.plan);
    if (awaited.length === 0 && isAtRest(run)) finished.add(run.view);
  }
  return halts;
}

async function stillAwaited(
  store: GraphStore,
  run: ProcedureRun,
  reason: HaltReason | undefined,
): Promise<readonly PlanView[]> {
  const isReverted = reason !== undefined && (await reportOfHalt(store, run, reason)) === "reverted";
  return isReverted ? [] : awaitingRevert(store, run);
}

/** Recovery may still end the plan of a step after the procedure has stopped. */
function isAtRest({ view, plans }: ProcedureRun): boolean {
  return !isOpen(view) && !plans.some((step) => isOpen(step) || step.state === PlanState.partial);
}

async function readHalt(
  context: RequestContext,
  halt: Pick<Halt, "run" | "reason">,
  awaited: readonly PlanView[],
): Promise<Halt> {
  const changes: TemporaryChange[] = [];
  // A refresh that is running may still take its way back, and so make the change again.
  const followers = (await context.store.planIndex()).descendants(halt.run.view.plan.plan);
  let isReverted = followers.every(({ state }) => state !== PlanState.applying);
  for (const view of awaited) {
    const ids = await notRevertedByPlan(context.store, view);
    isReverted &&= ids.length === 0 && view.state === PlanState.applied;
    const kept: string[] = [];
    for (const id of ids) if (!(await isUndoneOutOfBand(context, view, id))) kept.push(id);
    if (kept.length > 0) changes.push({ view, devices: await namesOf(context.store, kept) });
  }
  return { ...halt, changes, isReverted };
}

export function devicesOf({ changes }: Halt): readonly string[] {
  return changes.flatMap(({ devices }) => devices);
}

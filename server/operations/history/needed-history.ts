/** The history from which each unfinished change may still be planned. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { openedAt } from "../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { committedRevision, planContents, unlessPruned } from "../../base/stored/stored-plan.ts";
import { allInEffect } from "../../delivery/procedures/in-effect.ts";
import { readRun } from "../../delivery/procedures/run/procedure-run.ts";
import { requestOf } from "../../base/stored/stored-procedure.ts";
import { approvalsOf, readChange } from "../../delivery/plans/lifecycle/read-change.ts";
import { lateDevicesOf, mayBeCarried } from "../../delivery/plans/lifecycle/plan-questions.ts";
import { currentPlan, isOpen } from "../../../plan/lifecycle/change.ts";
import { statusOf } from "../../../plan/lifecycle/status.ts";

interface Basis {
  readonly revision: number;
  /** The plans whose records it reads too. */
  readonly plans: readonly PlanView[];
}

export interface HistoryNeed extends Basis {
  /** The plan of the unfinished change. */
  readonly plan: string;
}

const MAY_GO_ON: readonly PlanState[] = [
  PlanState.waiting,
  PlanState.held,
  PlanState.applying,
  PlanState.stale,
  PlanState.partial,
  PlanState.aborted,
  PlanState.expired,
];

/** For each change, the oldest revision that it needs and that still exists. */
export async function neededHistory(store: GraphStore): Promise<readonly HistoryNeed[]> {
  const oldest = (await store.prunedAt())?.revision ?? 0;
  const needs: HistoryNeed[] = [];
  for (const view of await store.plans(MAY_GO_ON)) {
    if (view.plan.step !== undefined || !(await unlessPruned(isUnfinished(store, view)))) continue;
    const all = (await unlessPruned(basesOf(store, view))) ?? [];
    const bases = all.filter(({ revision }) => revision >= oldest);
    if (bases.length === 0) continue;
    const revision = Math.min(...bases.map((each) => each.revision));
    needs.push({ plan: view.plan.plan, revision, plans: bases.flatMap(({ plans }) => plans) });
  }
  return needs;
}

async function isUnfinished(store: GraphStore, view: PlanView): Promise<boolean> {
  const { plan, isProcedure } = view.plan;
  if (isOpen(view)) return (await approvalsOf(store, plan)).length > 0;
  const change = await readChange(store, view);
  if (currentPlan(change).id === plan && statusOf(change, { now: Date.now() }).status === "cancelled")
    return isProcedure === true && (await hasDrainedDevice(store, view));
  if (view.state !== PlanState.partial) return currentPlan(change).id === plan;
  return isProcedure ? isHalfDone(store, view) : (await lateDevicesOf(store, view)).length > 0;
}

async function hasDrainedDevice(store: GraphStore, view: PlanView): Promise<boolean> {
  const run = (await isHalfDone(store, view)) ? await readRun(store, view) : undefined;
  return run !== undefined && (await allInEffect(store, run)).some(({ isTemporary }) => isTemporary);
}

/** A stopped procedure stays partial, also after other plans have finished or undone its steps. */
async function isHalfDone(store: GraphStore, view: PlanView): Promise<boolean> {
  const followers = (await store.planIndex()).descendants(view.plan.plan);
  if (followers.some(({ state }) => state === PlanState.applied)) return false;
  const run = await readRun(store, view);
  return run !== undefined && (run.progress.round > 0 || (await allInEffect(store, run)).length > 0);
}

async function basesOf(store: GraphStore, view: PlanView): Promise<readonly Basis[]> {
  if (view.plan.isProcedure) return procedureBases(store, view);
  // Only its late devices are planned again once a plan has committed its revision.
  if ((await committedRevision(store, view)) !== undefined)
    return (await mayBeCarried(store, view)) ? stateBefore(store, view) : [];
  return submissionBases(store, (await planContents(store, view.plan)).submission);
}

/** It may undo each of its own steps. A refresh or a revert also undoes the steps of an earlier procedure. */
async function procedureBases(store: GraphStore, view: PlanView): Promise<readonly Basis[]> {
  const bases: Basis[] = [];
  const mayUndo = isOpen(view) || view.state === PlanState.partial;
  const run = mayUndo ? await readRun(store, view) : undefined;
  for (const step of run?.plans ?? []) bases.push(...(await stateBefore(store, step)));
  for (const step of (await requestOf(store, view.plan)).rounds.flatMap(({ steps }) => steps))
    if (step.kind === "change") bases.push(...(await submissionBases(store, step.change)));
  return bases;
}

async function submissionBases(store: GraphStore, submission: Submission | undefined): Promise<readonly Basis[]> {
  if (submission?.kind === "rollback") return [{ revision: submission.to, plans: [] }];
  const reverted = submission?.kind === "revert" ? await store.plan(submission.plan) : undefined;
  return reverted === undefined ? [] : stateBefore(store, reverted);
}

/** Empty if it is pruned already. */
async function stateBefore(store: GraphStore, view: PlanView): Promise<readonly Basis[]> {
  const committed = await committedRevision(store, view);
  try {
    const revision = committed === undefined ? await store.revisionBefore(openedAt(view)) : committed - 1;
    return [{ revision, plans: [view] }];
  } catch (error) {
    if (isStoreError(error, "pruned")) return [];
    throw error;
  }
}

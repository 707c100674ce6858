/** Moves a running procedure on. Safe to repeat: a result counts only for the action that it names. */
import type { AdvanceRequest, ProcedureAction } from "../../../../contract/activities/procedure.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { isDone, roundTasks } from "../../../../plan/procedure/tasks.ts";
import { reasonsLine } from "../../../../plan/review/reason.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { requestOf, stepsOf } from "../../../base/stored/stored-procedure.ts";
import { afterResult } from "./after-result.ts";
import { storeFinishedReads } from "./finished-reads.ts";
import { presentPartners } from "./partners.ts";
import { presentAction } from "./present-action.ts";
import { type ProcedureRun, drainedReadAt, effectsOf, presentStep, readRun, taskText } from "./procedure-run.ts";
import { type Progress, nextTask, progressLock, saveProgress, stepPlanId, withTasks } from "./progress.ts";
import { closedFor, isUndoTask, undoDeadline } from "./step-window.ts";
import { endState, failed, stopped } from "./stop.ts";

/** With that of the present round, they cover a group of four redundant devices. Every saved position repeats them. */
const KEPT_REPORTS = 3;

export function advanceProcedure(context: ServerContext, request: AdvanceRequest): Promise<ProcedureAction> {
  const { store } = context;
  return progressLock.run(async () => {
    const view = await store.plan(request.plan);
    const before = view && (await readRun(store, view));
    if (before === undefined) throw new RefusedError(`procedure ${request.plan} has not started`, []);
    if (before.view.state !== PlanState.applying)
      return { kind: "end", state: before.view.state, reason: before.view.latest.reason };
    const next = before.progress.hasEnded ? before.progress : await nextProgress(context, before, request);
    const progress = next === before.progress ? next : await saveProgress(store, request.plan, next);
    const run = { ...before, progress };
    return progress.hasEnded ? endPlan(store, run) : presentAction(store, run);
  });
}

/** Returns the same object if nothing changes. */
async function nextProgress(
  context: ServerContext,
  run: ProcedureRun,
  { done, cancel }: AdvanceRequest,
): Promise<Progress> {
  // The plans of the steps show what was done before a cancel. A check that it interrupts is repeated.
  const counts = cancel === undefined && done?.sequence === run.progress.sequence;
  let progress = counts ? await afterResult(context, run, done.result) : run.progress;
  while (!progress.hasEnded) {
    const next = await prepare(context, { ...run, progress }, cancel);
    if (next === undefined) break;
    progress = next;
  }
  return progress;
}

/** One move towards a task that can start. Undefined once the present one can. */
async function prepare(
  { store, timeZone }: ServerContext,
  run: ProcedureRun,
  cancel: string | undefined,
): Promise<Progress | undefined> {
  const { progress } = run;
  const [task] = progress.tasks;
  if (task === undefined) return afterRound(store, run);
  if (isDone(task, effectsOf(run))) return nextTask(progress);
  if (task.kind === "partners" && (await presentPartners(store, run)).length === 0) return nextTask(progress);
  // The first drained read stays, because the attempt that stopped may have done harm.
  if (task.kind === "baseline" && drainedReadAt(run, task.before) !== undefined) return nextTask(progress);
  if (cancel !== undefined)
    return stopped(run, { code: "cancelled", message: `stopped at ${taskText(run)}: ${cancel}` });
  if (progress.attempt?.plan !== undefined) return undefined;
  const closed = await closedFor(store, run, task, timeZone);
  if (closed !== undefined)
    return failed(run, { ...closed, message: `${taskText(run)} did not start: ${closed.message}` });
  if (presentStep(run)?.kind !== "change") return undefined;
  const plans = progress.plans + 1;
  const undoUntil = isUndoTask(run, task) ? progress.undoUntil : await undoDeadline(store, run.view, run.terms);
  return {
    ...progress,
    plans,
    undoUntil,
    attempt: { ...progress.attempt, plan: stepPlanId(run.view.plan.plan, plans) },
  };
}

async function afterRound(store: GraphStore, { view, terms, progress }: ProcedureRun): Promise<Progress> {
  if (progress.isGoingBack) return { ...progress, hasEnded: true };
  const round = progress.round + 1;
  if (round === terms.rounds.length)
    return { ...progress, reached: stepsOf(terms, progress.round).length, hasEnded: true };
  const baseline = (await requestOf(store, view.plan)).rounds[round]?.baseline;
  const tasks = roundTasks(stepsOf(terms, round), baseline !== undefined);
  const forgotten = { drained: undefined, earlierDrained: undefined, report: undefined };
  const finishedReports = [...(progress.finishedReports ?? []), progress.report ?? []].slice(-KEPT_REPORTS);
  const finishedReads = await storeFinishedReads(store, progress);
  return withTasks({ ...progress, ...forgotten, round, baseline, finishedReports, finishedReads }, tasks);
}

async function endPlan(store: GraphStore, run: ProcedureRun): Promise<ProcedureAction> {
  const { reasons } = run.progress;
  const state = endState(run);
  const reason = reasons.length === 0 ? undefined : reasonsLine(reasons);
  const nobody = { actor: undefined, comment: undefined, revision: undefined };
  await store.recordPlanState({ plan: run.view.plan.plan, state, reason, ...(reason && { reasons }), ...nobody });
  return { kind: "end", state, reason };
}

/** The position of a procedure after the result of its present task. */
import type { ActionResult } from "../../../../contract/activities/procedure.ts";
import type { List } from "../../../../contract/list.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { StateOutcome } from "../../../../contract/workflows/state.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { CheckStep } from "../../../../plan/documents/procedure-terms.ts";
import { drainAt } from "../../../../plan/procedure/drained-checks.ts";
import { type Reason, type ReasonCode, shortened } from "../../../../plan/review/reason.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { lostPartner, partnerProblem, roundPartners } from "./partners.ts";
import { precheckProblem } from "./precheck.ts";
import { type ProcedureRun, isDrainedNow, presentPlan, presentStep, presentSteps, taskText } from "./procedure-run.ts";
import { type Progress, nextTask } from "./progress.ts";
import { checkState } from "./state-check.ts";
import { failed, failedCheck, failedWithoutPartner } from "./stop.ts";
import { unusableBaseline } from "./unusable-baseline.ts";

/** A plan is stale at its start if anything on its devices changed in the seconds since it was made. */
const MAX_STALE_PLANS = 2;

export async function afterResult(context: ServerContext, run: ProcedureRun, result: ActionResult): Promise<Progress> {
  const step = presentStep(run);
  if (step?.kind === "change") return afterChange(run, result);
  const failure = run.progress.attempt?.failure;
  if (failure !== undefined) return afterPartnersAgain(context, run, failure, result);
  switch (result.kind) {
    case "failed":
      return failed(run, failureOf(run, "step-failed", result.message));
    case "previewed": {
      const problem = await precheckProblem(context, run, result.steps);
      return problem === undefined ? nextTask(run.progress) : failed(run, problem);
    }
    case "read":
      if (run.progress.tasks[0]?.kind === "partners") return afterPartners(context, run, result.reads);
      return step?.kind === "check"
        ? afterCheck(context.store, run, step, result.reads)
        : afterBaseline(context, run, result.reads);
    case "done":
      return nextTask(run.progress);
  }
}

function afterChange(run: ProcedureRun, result: ActionResult): Progress {
  const { progress } = run;
  const view = presentPlan(run);
  if (view === undefined)
    return failed(run, failureOf(run, "step-failed", result.kind === "failed" ? result.message : "it has no plan"));
  const { state, latest, plan } = view;
  // The report of an earlier check no longer describes the devices.
  if (state === PlanState.applied) return nextTask({ ...progress, report: undefined });
  const stalePlans = progress.attempt?.stalePlans ?? 0;
  if (state === PlanState.stale && stalePlans < MAX_STALE_PLANS)
    return { ...progress, attempt: { stalePlans: stalePlans + 1 } };
  const detail = `plan ${plan.plan} is ${state}${latest.reason === undefined ? "" : `: ${latest.reason}`}`;
  return failed(run, { ...failureOf(run, "step-failed", detail), subject: { kind: "plan", name: plan.plan } });
}

async function afterPartners(context: ServerContext, run: ProcedureRun, reads: List<StateOutcome>): Promise<Progress> {
  const problem = await partnerProblem(context, run, reads);
  return problem === undefined ? nextTask(run.progress) : failed(run, failureOf(run, "check-failed", problem));
}

async function afterBaseline(
  context: ServerContext,
  run: ProcedureRun,
  baseline: List<StateOutcome>,
): Promise<Progress> {
  const problem = await unusableBaseline(context, run, baseline);
  if (problem !== undefined) return failed(run, { code: "check-failed", message: problem });
  const [task] = run.progress.tasks;
  const before = task?.kind === "baseline" ? task.before : undefined;
  const drain = before === undefined ? undefined : drainAt(presentSteps(run), before);
  if (drain === undefined) return nextTask({ ...run.progress, baseline });
  const { drained, earlierDrained = [] } = run.progress;
  return nextTask({
    ...run.progress,
    drained: { drain, reads: baseline },
    earlierDrained: drained && [...earlierDrained, drained],
  });
}

/** It is read again while something is missing and time is left, or while a failed read must be repeated. */
async function afterCheck(
  store: GraphStore,
  run: ProcedureRun,
  step: CheckStep,
  reads: List<StateOutcome>,
): Promise<Progress> {
  const { failures, isRecovering, needsRead, failedReads, report } = await checkState(store, run, step, reads);
  const progress = { ...run.progress, report };
  const until = progress.attempt?.until ?? Date.now() + step.settleSeconds * 1000;
  const isSettling = (failures.length > 0 || isRecovering) && Date.now() < until;
  if (isSettling || needsRead) return { ...progress, attempt: { until, failedReads } };
  if (failures.length === 0) return nextTask(progress);
  const failure = shortened(failureOf(run, "check-failed", failures.join("; ")));
  const reliesOnPartners = isDrainedNow(run) && (await roundPartners(store, run)).length > 0;
  return reliesOnPartners ? { ...progress, attempt: { failure } } : failedCheck({ ...run, progress }, failure);
}

/** To stay drained is safe only while the partners carry the traffic. */
async function afterPartnersAgain(
  context: ServerContext,
  run: ProcedureRun,
  failure: Reason,
  result: ActionResult,
): Promise<Progress> {
  const problem = result.kind === "read" ? await lostPartner(context, run, result.reads) : undefined;
  return problem === undefined ? failedCheck(run, failure) : failedWithoutPartner(run, failure, problem);
}

function failureOf(run: ProcedureRun, code: ReasonCode, detail: string): Reason {
  return { code, message: `${taskText(run)} failed: ${detail}` };
}

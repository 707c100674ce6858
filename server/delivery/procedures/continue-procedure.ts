/** `plan continue`: confirms a step, continues a stopped procedure, or sends either one back. */
import { WAKE_SIGNAL } from "../../../contract/activities/procedure.ts";
import type { DecisionAnswer, NextCommand } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { newRunId } from "../../base/new-id.ts";
import { findPlan } from "../plans/find-plan.ts";
import { restartPlan } from "../plans/follow-ups/restart-plan.ts";
import { planContents } from "../../base/stored/stored-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { conflict } from "../../base/request-error.ts";
import {
  awaitedConfirmation,
  awaitsConfirmation,
  continueCommand,
  runStatus,
  uncoveredPlan,
} from "./procedure-status.ts";
import {
  type Continuation,
  type ContinueRefusal,
  busyRefusal,
  continueRefusal,
  continued,
  directionRefusal,
  undoneRefusal,
} from "./run/open-procedure.ts";
import {
  type ProcedureRun,
  hasChangedNetwork,
  presentSteps,
  readRun,
  taskText,
  isRunning,
} from "./run/procedure-run.ts";
import { nextTask, progressLock, saveProgress } from "./run/progress.ts";
import { awaitsUndrain } from "./run/stop.ts";

export async function continueProcedure(
  context: RequestContext,
  plan: string,
  continuation: Continuation,
  step?: string,
): Promise<DecisionAnswer> {
  const { store, temporal, transactionLimit, timeZone: zone } = context;
  const notice = await progressLock.run(() => confirmStep(store, plan, { ...continuation, zone }, step));
  if (notice !== undefined) {
    await temporal.signal(workflowId.runProcedure(plan), WAKE_SIGNAL);
    return { plan, state: PlanState.applying, notice };
  }
  const view = await findPlan(store, plan);
  const { request = "" } = await planContents(store, view.plan);
  const retry = { id: newRunId("retry"), waitForDevicesMs: undefined, ...continuation };
  await restartPlan(context, view, retry, { kind: "procedure", request, devices: [], maxDevices: transactionLimit });
  return { plan, state: PlanState.applying };
}

/** Throws the refusal. Undefined if the procedure has stopped, and so needs a new workflow. */
async function confirmStep(
  store: GraphStore,
  plan: string,
  continuation: Continuation,
  step: string | undefined,
): Promise<string | undefined> {
  const view = await findPlan(store, plan);
  const run = await readRun(store, view);
  if (run !== undefined && step !== undefined) refuseOtherStep(run, step);
  const refusal = await whyNotContinue(store, view, continuation);
  if (refusal !== undefined) throw conflict(refusal.code, refusal.message, refusal.remedy);
  if (run === undefined || !awaitsConfirmation(run)) return undefined;
  if (step === undefined && continuation.back !== true) refuseRepetition(run);
  await saveProgress(store, plan, continuation.back ? continued(run, continuation) : nextTask(run.progress));
  return `${continuation.back ? "Going back from" : "Confirmed"} ${taskText(run)}`;
}

/** After any earlier `plan continue`, one that names no step may be its repetition. */
function refuseRepetition(run: ProcedureRun): void {
  const { terms, progress } = run;
  const passed = [
    ...terms.rounds.slice(0, progress.round).flatMap(({ steps }) => steps),
    ...presentSteps(run).slice(0, progress.reached),
  ];
  if (progress.retry === undefined && !passed.some(({ kind }) => kind === "confirm")) return;
  const message = `plan ${run.view.plan.plan} was continued before, and now waits at ${taskText(run)}. Nothing was confirmed`;
  throw conflict("wrong-state", message, `when that step is done: ${continueCommand(run)}`);
}

function refuseOtherStep(run: ProcedureRun, step: string): void {
  const awaited = awaitedConfirmation(run);
  if (awaited === step) return;
  const { plan } = run.view.plan;
  const waits = awaited === undefined ? "no confirmation" : `the confirmation of step ${awaited}`;
  const message = `step ${JSON.stringify(step)} does not wait; plan ${plan} waits for ${waits}`;
  throw conflict("wrong-state", message, `tenure plan show ${plan}`);
}

export async function whyNotContinue(
  store: GraphStore,
  view: PlanView,
  continuation: Continuation,
): Promise<ContinueRefusal | undefined> {
  const { plan, isProcedure, step } = view.plan;
  const code = "wrong-state";
  if (step !== undefined) return stepRefusal(view);
  if (isProcedure !== true)
    return { code, message: `plan ${plan} is not a procedure`, remedy: `tenure plan retry ${plan}` };
  const run = await readRun(store, view);
  if (run === undefined) return { code, message: `plan ${plan} has not started`, remedy: `tenure plan show ${plan}` };
  if (!isRunning(run)) return continueRefusal(store, run, continuation);
  if (awaitsConfirmation(run)) return continuation.back ? directionRefusal(store, run, continuation) : undefined;
  const remedy = continuation.back ? `stop it first: tenure plan cancel ${plan}` : `tenure plan watch ${plan}`;
  return { code, message: `plan ${plan} is at ${taskText(run)}, and waits for no confirmation`, remedy };
}

/** On its own, the step would run without those before it. */
export function stepRefusal({ plan: { plan, step } }: PlanView): ContinueRefusal {
  const procedure = step?.procedure ?? "";
  const message = `plan ${plan} is a step of procedure ${procedure}, and runs only in it`;
  return { code: "wrong-state", message, remedy: `tenure plan show ${procedure}` };
}

/** The commands for a procedure that waits or has stopped. Undefined until it has started. */
export async function procedureCommands(
  store: GraphStore,
  view: PlanView,
): Promise<readonly NextCommand[] | undefined> {
  const run = await readRun(store, view);
  if (run === undefined) return undefined;
  const { plan } = view.plan;
  const uncovered = uncoveredPlan(run)?.plan.plan;
  if (uncovered !== undefined) return [{ purpose: "review the step", command: `tenure plan show ${uncovered}` }];
  const isAllowed = async (back?: true): Promise<boolean> =>
    (await whyNotContinue(store, view, { actor: "", back })) === undefined;
  const mayPlanAgain = !isRunning(run) && view.state !== PlanState.applied && !(await busyRefusal(store, run));
  const isStale = ["stale", "approvals-changed"].includes(run.progress.reasons[0]?.code ?? "");
  const backPurpose = awaitsUndrain(run) ? "undrain without the check" : "go back under the same approval";
  const commands = [
    [!isStale && (await isAllowed()), "continue", continueCommand(run)],
    [await isAllowed(true), backPurpose, `tenure plan continue ${plan} --back`],
    [
      mayPlanAgain && !(await undoneRefusal(store, run)),
      "plan the remaining steps again",
      `tenure plan refresh ${plan}`,
    ],
    [mayPlanAgain && hasChangedNetwork(run), "plan the revert of all that it changed", `tenure plan revert ${plan}`],
  ] as const;
  const own = commands.flatMap(([applies, purpose, command]) => (applies ? { purpose, command } : []));
  return mayPlanAgain && !hasChangedNetwork(run) ? [...own, ...(await earlierProcedure(store, run))] : own;
}

/** A refresh that has changed nothing leaves the way back to the procedure that made the temporary change. */
async function earlierProcedure(store: GraphStore, run: ProcedureRun): Promise<readonly NextCommand[]> {
  const earlier = (await runStatus(store, run)).inEffect.find(({ procedure }) => procedure !== undefined)?.procedure;
  if (earlier === undefined) return [];
  return [{ purpose: "go back in the earlier procedure", command: `tenure plan continue ${earlier} --back` }];
}

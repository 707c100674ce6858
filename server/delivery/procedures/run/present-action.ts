/** What the workflow has to do for the present task. */
import type { ProcedureAction, ProcedureTask, StepJob } from "../../../../contract/activities/procedure.ts";
import { storeList } from "../../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { statusLines } from "../../../../plan/procedure/procedure-status.ts";
import type { StepLink } from "../../../../plan/procedure/steps.ts";
import type { Task } from "../../../../plan/procedure/tasks.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import { runStatus } from "../procedure-status.ts";
import { type Submitted, backJob, forwardJob, previewJobs } from "../step-jobs.ts";
import { requestOf } from "../../../base/stored/stored-procedure.ts";
import { drainedDevicesToCheck } from "./drained-devices.ts";
import { partnersToRead, roundPartners } from "./partners.ts";
import { type ProcedureRun, effectsOf, presentSteps, stepOfTask, taskText } from "./procedure-run.ts";
import { checkedDevices, namedPrefixes } from "./state-check.ts";
import { isUndoTask } from "./step-window.ts";

/** Between two reads of a check. */
const REREAD_MS = 3000;

export async function presentAction(store: GraphStore, run: ProcedureRun): Promise<ProcedureAction> {
  const [task] = run.progress.tasks;
  if (task === undefined) throw new RangeError(`procedure ${run.view.plan.plan} has no task`);
  const status = await runStatus(store, run);
  // Temporal's UI shows these to anyone, and the report of a state check has addresses.
  const details = statusLines({ ...status, report: [], finishedReport: [] });
  const shown = { summary: status.activity ?? taskText(run), details };
  return { ...(await workOf(store, run, task)), sequence: run.progress.sequence, ...shown };
}

async function workOf(store: GraphStore, run: ProcedureRun, task: Task): Promise<ProcedureTask> {
  const { round, attempt } = run.progress;
  if (task.kind === "precheck") return { kind: "preview", jobs: previewJobs(await submittedOf(store, run), round) };
  if (task.kind === "partners") return partnerRead(store, await partnersToRead(store, run));
  if (attempt?.failure !== undefined) return partnerRead(store, await roundPartners(store, run));
  const prefixes = namedPrefixes(presentSteps(run));
  if (task.kind === "baseline")
    return { kind: "read", delayMs: 0, devices: await storeList(store, checkedDevices(presentSteps(run))), prefixes };
  const step = stepOfTask(run, task);
  switch (step?.kind) {
    case "wait":
      return { kind: "wait", ms: step.seconds * 1000 };
    case "check": {
      const delayMs = attempt === undefined ? step.delaySeconds * 1000 : REREAD_MS;
      return { kind: "read", delayMs, devices: await storeList(store, checkedDevices([step])), prefixes };
    }
    case "change":
      return { kind: "change", job: await stepJob(store, run, task) };
    default:
      return { kind: "pause" };
  }
}

async function partnerRead(store: GraphStore, devices: readonly string[]): Promise<ProcedureTask> {
  return { kind: "read", delayMs: 0, devices: await storeList(store, devices), countsOnly: true };
}

async function submittedOf(store: GraphStore, { view: { plan } }: ProcedureRun): Promise<Submitted> {
  const { options } = await planContents(store, plan);
  return { plan: plan.plan, request: await requestOf(store, plan), options };
}

async function stepJob(
  store: GraphStore,
  run: ProcedureRun,
  task: Extract<Task, { readonly index: number }>,
): Promise<StepJob> {
  const submitted = await submittedOf(store, run);
  const { round, attempt, undoUntil } = run.progress;
  const effects = effectsOf(run);
  const step: StepLink = {
    procedure: submitted.plan,
    round,
    index: task.index,
    ...(task.kind === "back" && { isBack: true }),
    ...(isUndoTask(run, task) && { undoUntil }),
  };
  const jobOf = task.kind === "back" ? backJob : forwardJob;
  const job = jobOf(submitted, step, attempt?.plan ?? "", (index) => effects.get(index)?.plan ?? "");
  const devices = await drainedDevicesToCheck(store, run, step);
  const drained = devices.length === 0 ? undefined : await storeList(store, devices);
  return { ...job, options: { ...job.options, step }, ...(drained && { drained }) };
}

/** Plan, wait for a person, apply. */
import { getExternalWorkflowHandle, upsertSearchAttributes } from "@temporalio/workflow";
import { FINAL_PLAN_STATES, PlanState } from "../../contract/plan-state.ts";
import { type PlanAndApplyInput, type PlanResult, type PlanRetry, workflowId } from "../../contract/workflows.ts";
import { exportGoal, makeHostPlan } from "./export-goal.ts";
import { failureText } from "../failure-text.ts";
import { type MadePlan, makePlan } from "./make-plan.ts";
import { cancelPlan, setHandlers, withdrawSignal } from "./plan-messages.ts";
import {
  type PlanRun,
  enter,
  enterRecorded,
  isCancelRequested,
  newPlanRun,
  resultOf,
  showPlan,
  withoutNames,
} from "./plan-run.ts";
import { applyTogether } from "./run-transactions.ts";
import { answering, uncancellable } from "../uncancellable.ts";
import { keywordList } from "../keyword-list.ts";
import { graph } from "../activity-proxies.ts";
import { awaitStart } from "./await-start.ts";
import { emptyPlanState } from "../../contract/final-plan-state.ts";
import { type List, isStored } from "../../contract/list.ts";
import { readEach } from "../read/read-devices.ts";
import { applyPerDevice } from "./apply-per-device.ts";
import { runTest } from "../device-test/run-test.ts";
import { decommission } from "./decommission.ts";
import { applyProcedure, makeProcedure } from "../procedure/procedure-plan.ts";
import type { StoredPlan } from "../../contract/activities/plan.ts";
import { asFailure } from "../defect-failure.ts";

export async function planAndApply(input: PlanAndApplyInput): Promise<PlanResult> {
  const run = newPlanRun(withFittingPolicy(input));
  upsertSearchAttributes({
    TenurePlan: [input.plan],
    TenureDevice: keywordList(input.source.devices),
    TenurePhase: [run.state],
  });
  showPlan(run);
  setHandlers(run);
  // A cancel from Temporal gets no reply, so one that comes too late is ignored.
  const cancel = (): void => {
    void answering(() => cancelPlan(run, "cancelled in Temporal")).catch(() => undefined);
  };
  const { retry } = input;
  await uncancellable(
    () =>
      retry === undefined ? planThenApply(run).catch((error: unknown) => fail(run, error)) : applyAgain(run, retry),
    cancel,
  );
  return resultOf(run);
}

/** Accepting drift commits one revision of all observations, so it is all-or-nothing. */
function withFittingPolicy(input: PlanAndApplyInput): PlanAndApplyInput {
  const accepts = input.source.kind === "drift" && input.source.direction === "accept";
  return accepts ? { ...input, options: { ...input.options, policy: "all-or-nothing", unrelated: "refuse" } } : input;
}

async function planThenApply(run: PlanRun): Promise<void> {
  const { source, resumes } = run.input;
  if (resumes) return resume(run);
  if (source.kind === "procedure") {
    await onceApproved(run, await makeProcedure(run, source), () => applyProcedure(run, source));
    return;
  }
  const made = source.kind === "host" ? await makeHostPlan(run, source) : await makePlan(run);
  await onceApproved(run, made.stored, () => (source.kind === "host" ? exportGoal(run, source) : apply(run, made)));
}

async function onceApproved(run: PlanRun, stored: StoredPlan, start: () => Promise<void>): Promise<void> {
  if (run.input.follows?.kind === "refresh") await withdrawReplaced(run.input, run.input.follows.plan);
  if (stored.nothingToDo) {
    await enter(run, emptyPlanState(stored));
    return;
  }
  if (!isCancelRequested(run)) {
    if (run.input.options.step !== undefined) await takeApprovals(run);
    // Not recorded again: the server stored the plan as waiting, and may have recorded an approval since.
    enterRecorded(run, PlanState.waiting);
    await awaitStart(run);
    if (FINAL_PLAN_STATES.has(run.state)) return;
  }
  if (!isCancelRequested(run) && run.input.drained !== undefined) await checkDrained(run.input, run.input.drained);
  if (isCancelRequested(run)) await enter(run, PlanState.cancelled);
  else await start();
}

/** Goes on waiting where the lost workflow was. */
async function resume(run: PlanRun): Promise<void> {
  const { plan, source } = run.input;
  const { state, window, isDeferred, ...made } = await graph.waitingPlan({ plan });
  Object.assign(run, { stored: made.stored, window, isDeferred, hasCalendars: true } satisfies Partial<PlanRun>);
  enterRecorded(run, state);
  await awaitStart(run);
  if (FINAL_PLAN_STATES.has(run.state)) return;
  if (isCancelRequested(run)) await enter(run, PlanState.cancelled);
  else await (source.kind === "procedure" ? applyProcedure(run, source) : apply(run, made));
}

/** A step whose change is the reviewed one starts under the approvals of its procedure. */
async function takeApprovals(run: PlanRun): Promise<void> {
  const window = await graph.approveStep({ plan: run.input.plan });
  if (window === undefined) return;
  run.window = window;
  run.start = "yes";
}

async function checkDrained({ plan, actor }: PlanAndApplyInput, devices: List<string>): Promise<void> {
  const checks = await readEach({ kind: "drift", submission: `${plan}-drained`, actor }, devices);
  await graph.refuseUndrained({ plan, checks });
}

function apply(run: PlanRun, made: MadePlan): Promise<void> {
  const { source, options } = run.input;
  const { policy, test } = options;
  if (source.kind === "change" && source.submission?.kind === "decommission")
    return decommission(run, made, source.submission.devices);
  if (test !== undefined) return runTest(run, made, test);
  return policy === "all-or-nothing" ? applyTogether(run, made) : applyPerDevice(run, made);
}

/** Only once the new plan exists. The signal fails if the earlier plan has ended, which is the usual case. */
async function withdrawReplaced({ plan, actor }: PlanAndApplyInput, earlier: string): Promise<void> {
  await getExternalWorkflowHandle(workflowId.planAndApply(earlier))
    .signal(withdrawSignal, { actor, comment: `replaced by plan ${plan}`, replacedBy: plan })
    .catch(() => undefined);
}

/** A refused retry leaves the plan as it is. */
async function applyAgain(run: PlanRun, { id, actor }: PlanRetry): Promise<void> {
  const { plan, source } = run.input;
  const refused = (error: unknown): never => {
    // Not journalled: it only releases the handlers that wait for planning to end.
    run.state = PlanState.failed;
    throw error;
  };
  if (source.kind === "procedure") return applyProcedure(run, source).catch(refused);
  const reopened = await graph.reopenPlan({ plan, retry: id, actor, devices: source.devices }).catch(refused);
  const { stored, sections, body, keys, revision, window, others } = reopened;
  Object.assign(run, { stored, revision, window, others } satisfies Partial<PlanRun>);
  const devices = isStored(sections) ? sections : withoutNames(run, sections);
  await apply(run, { stored, devices, body, keys, unreachable: [] }).catch((error: unknown) => fail(run, error));
}

/** The plan's record says that it failed; the workflow fails with what went wrong, for whoever waits for its result. */
async function fail(run: PlanRun, thrown: unknown): Promise<never> {
  const error = run.stored === undefined ? asFailure(thrown) : thrown;
  if (!FINAL_PLAN_STATES.has(run.state)) {
    run.reason = failureText(error).message;
    run.causes = undefined;
    await enter(run, PlanState.failed);
  }
  throw error;
}

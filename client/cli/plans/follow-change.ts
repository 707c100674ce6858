/** Follows a change through its plans, and prints its status. */
import { setTimeout as pause } from "node:timers/promises";
import type { ChangeSummary } from "../../../contract/api/plans/change.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { isChangedDevice } from "../../../plan/lifecycle/lasting-approvals.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { awaitEnd, followProgress, printEnd } from "./follow-plan.ts";
import { nextSteps } from "./next-steps.ts";
import { exitCodeOfState, resultLines } from "./plan-text.ts";
import { awaitDetail } from "./standing-plan.ts";

const POLL_MS = 250;
/** How long to wait for the plan of a late device that is expected to answer. */
const CATCH_UP_MS = 20_000;

/** Waits for the end of a plan, and of those that Tenure makes in its place under the same approvals. */
export async function followPlan(session: Session, id: string): Promise<ExitCode> {
  const ended = await awaitEnd(session, id);
  if (!isContinued(ended)) return printEnd(session, ended);
  const current = await followToRest(session, id);
  return current.change?.status === "scheduled" ? followPlan(session, current.plan) : printChange(session, current, id);
}

function isContinued({ plan, state, change }: PlanDetail): boolean {
  if (change === undefined || (state !== PlanState.stale && state !== PlanState.withdrawn)) return false;
  if (change.plan === plan) return change.status === "scheduled" || change.status === "pending";
  return change.plans.some((each) => each.plan === change.plan && each.role === "replacement");
}

/** Returns the current plan once the change has ended, or waits for a person, a window or a device that is down. */
export async function followToRest(session: Session, id: string, { isRetry = false } = {}): Promise<PlanDetail> {
  let plan = await awaitDetail(session, id);
  let lastWork = performance.now();
  for (;;) {
    const current = plan.change?.plan ?? plan.plan;
    if (plan.state === PlanState.applying) await followProgress(session, plan.plan);
    else if (current === plan.plan) {
      const isWorking = isBeingPlanned(plan);
      if (isWorking) lastWork = performance.now();
      const mayCatchUp = expectsCatchUp(plan, isRetry) && performance.now() - lastWork < CATCH_UP_MS;
      if (!isWorking && !mayCatchUp) return plan;
      session.progress.show(isWorking ? "planning again" : "waiting for the remaining devices");
      await pause(POLL_MS);
    }
    if (plan.state === PlanState.applying) lastWork = performance.now();
    plan = await awaitDetail(session, current);
  }
}

/** Tenure is replacing a stale plan, or is bringing the change to a late device. */
function isBeingPlanned({ state, change, isPlannedAgain, lateDevices = [] }: PlanDetail): boolean {
  if (change?.status === "scheduled") return state !== PlanState.held || isPlannedAgain === true;
  if (change?.status !== "pending") return false;
  // The result of a late device reaches the partial plan a moment after its own plan has ended.
  const isUnrecorded = change.plans.some(
    (each) => each.state === PlanState.applied && lateDevices.includes(each.device ?? ""),
  );
  return isUnrecorded || change.plans.some((each) => each.state === PlanState.applying);
}

/** A device that is late only because of an unrelated change gets its own plan at once. */
function expectsCatchUp({ state, change, outcomes, lateDevices = [] }: PlanDetail, isRetry: boolean): boolean {
  // The last device has the change, but this plan does not show its outcome yet.
  if (change?.status === "applied") return state === PlanState.partial;
  const hasChanged = outcomes.some(({ name, reason }) => lateDevices.includes(name) && isChangedDevice(reason?.code));
  return change?.status === "pending" && (isRetry || hasChanged);
}

/** `approved`: the plan that the reader has just decided on. */
export async function printChange(session: Session, plan: PlanDetail, approved: string): Promise<ExitCode> {
  const next = await nextSteps(session, plan);
  const outcome = hasResult(plan) ? resultLines(plan) : [];
  session.result(plan, () => [statusLine(plan), ...outcome, ...next]);
  return exitCodeOf(plan, approved);
}

/** A procedure has steps in place of outcomes. */
function hasResult({ state, outcomes }: PlanDetail): boolean {
  return outcomes.length > 0 || state === PlanState.applied || state === PlanState.partial;
}

function statusLine(plan: PlanDetail): string {
  if (plan.change === undefined) return `Plan ${plan.plan} is ${plan.state}.`;
  return `Change ${plan.change.id} ${statusText(plan.change, plan)}.`;
}

function statusText({ status, reason }: ChangeSummary, plan: PlanDetail): string {
  const { state, waitsFor } = plan;
  switch (status) {
    case "needs-approval":
      return reason === undefined ? `needs approval: ${waitsFor ?? state}` : `needs approval again: ${reason}`;
    case "scheduled":
      return state === PlanState.held && waitsFor !== undefined
        ? `is scheduled: it waits for ${waitsFor}`
        : "is scheduled";
    case "pending":
      return state === PlanState.partial ? `is pending ${reason ?? ""}` : `is pending: ${reason ?? state}`;
    case "needs-attention":
      // The result follows, and gives the cause.
      return `needs attention: ${hasResult(plan) && state !== PlanState.applied ? `its plan is ${state}` : (reason ?? state)}`;
    case "cancelled":
      return `is cancelled: ${reason ?? state}`;
    case "applying":
    case "applied":
      return `is ${status}`;
  }
}

function exitCodeOf({ plan, state, change }: PlanDetail, approved: string): ExitCode {
  switch (change?.status) {
    case "needs-approval":
      return plan === approved && state === PlanState.waiting ? ExitCode.ok : ExitCode.stale;
    case "pending":
      return ExitCode.waiting;
    case "needs-attention":
    case "cancelled":
      return state === PlanState.stale ? ExitCode.stale : ExitCode.failed;
    case "scheduled":
    case "applying":
    case "applied":
      return ExitCode.ok;
    case undefined:
      return exitCodeOfState(state);
  }
}

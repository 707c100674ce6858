/** A per-device plan with a rollout, or with many devices, is applied by one child workflow. */
import { ParentClosePolicy, startChild } from "@temporalio/workflow";
import { Message } from "../../contract/messages.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { attemptId, workflowId } from "../../contract/workflows.ts";
import type { RolloutInput, RolloutResult } from "../../contract/workflows/fleet.ts";
import { graph } from "../activity-proxies.ts";
import { failureWords } from "../failure-text.ts";
import { PAGE_TASK_TIMEOUT } from "../fleet/pages.ts";
import { rollOut } from "../rollout/roll-out.ts";
import type { MadePlan } from "./make-plan.ts";
import { type PlanRun, attemptOf, enter, isCancelRequested, showPlan } from "./plan-run.ts";
import { commitUnderLocks, together, transactionInput } from "./run-transactions.ts";

export async function applyRollout(run: PlanRun, made: MadePlan): Promise<void> {
  run.unstarted = 1;
  await enter(run, PlanState.applying);
  const attempt = attemptOf(run);
  const { schedule, devices } = await graph.scheduleRollout(attempt);
  const ended = await commitUnderLocks(run, made, devices);
  if (ended !== undefined) {
    await enter(run, ended);
    return;
  }
  const common = transactionInput(run, made, { transaction: attemptId(attempt), devices: [], body: undefined });
  const { kinds, stop, firstFailure } = await runChild(run, {
    common,
    schedule,
    until: run.window.until,
    waitForDevicesMs: run.waitForDevicesMs,
  });
  run.unstarted = 0;
  const end = await graph.concludeRollout({
    ...attempt,
    reason: stop?.reason ?? "its transaction could not be opened",
  });
  run.outcomes = end.outcomes;
  if (end.failed === 0) {
    await enter(run, together(run, [PlanState.applied]));
    return;
  }
  run.reason ??=
    stop === undefined || firstFailure === undefined
      ? (stop?.reason ?? firstFailure)
      : `${stop.reason}. First failure: ${firstFailure}`;
  // Devices that a failure limit skipped add nothing to the failures that it counted.
  const skipped = stop === undefined || stop.kind === "aborted" ? [] : [stop.kind];
  const unread = made.unreachable.length > 0 ? [PlanState.aborted] : [];
  await enter(run, end.applied > 0 ? PlanState.partial : together(run, [...kinds, ...skipped, ...unread]));
}

/** If the child is terminated, recovery finishes its open transactions. */
async function runChild(run: PlanRun, input: RolloutInput): Promise<RolloutResult> {
  try {
    run.rollout = await startChild(rollOut, {
      args: [input],
      workflowId: workflowId.rollOut(input.common.transaction),
      parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
      workflowTaskTimeout: PAGE_TASK_TIMEOUT,
      staticSummary: `apply plan ${run.input.plan} to ${String(input.schedule.devices)} devices`,
    });
    showPlan(run);
    if (isCancelRequested(run)) await run.rollout.signal(Message.cancel).catch(() => undefined);
    return await run.rollout.result();
  } catch (error) {
    const reason = `the rollout was interrupted: ${failureWords(error).message}`;
    return { kinds: [PlanState.partial], firstFailure: undefined, stop: { kind: "aborted", reason } };
  } finally {
    run.rollout = undefined;
  }
}

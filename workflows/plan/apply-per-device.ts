/** A per-device plan: desired state takes the change at approval, then a rollout gives each device its own transaction. */
import { ParentClosePolicy, startChild, workflowInfo } from "@temporalio/workflow";
import { type List, isStored } from "../../contract/list.ts";
import { Message } from "../../contract/messages.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { attemptId, workflowId } from "../../contract/workflows.ts";
import type { RolloutInput, RolloutResult, RolloutSchedule } from "../../contract/workflows/fleet.ts";
import type { ApplyTransactionInput, TransactionDevice } from "../../contract/workflows/transaction.ts";
import { counted } from "../../plan/text/value-text.ts";
import { graph } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { PAGE_TASK_TIMEOUT } from "../fleet/pages.ts";
import { rollOut } from "../rollout/roll-out.ts";
import { CANCELLED_PLAN } from "../rollout/rollout-state.ts";
import { deviceTransaction } from "../transaction/apply-transaction.ts";
import { withLocks } from "../with-locks.ts";
import { expiryText, isExpired } from "./await-start.ts";
import { finishEach, runEach } from "./legacy-per-device.ts";
import type { MadePlan } from "./make-plan.ts";
import { type PlanRun, attemptOf, directionOf, enter, finish, isCancelRequested, showPlan } from "./plan-run.ts";
import { transactionInput } from "./run-transactions.ts";
import { captionOf } from "../display/plan-details.ts";
import { hasPatch } from "../patches.ts";
import { CALENDAR_SIGNAL } from "../../contract/activities/calendar.ts";

export async function applyPerDevice(run: PlanRun, made: MadePlan): Promise<void> {
  const { devices, unreachable } = made;
  const isSmall = run.input.options.rollout === undefined && !isStored(devices) && !isStored(unreachable);
  run.unstarted = isSmall ? devices.length : 1;
  await enter(run, PlanState.applying);
  const work =
    isSmall && !hasPatch("one-loop")
      ? { devices: [...devices, ...unreachable].map(({ device }) => device), targets: devices, unreachable }
      : await graph.scheduleRollout(attemptOf(run));
  const ended = await commitUnderLocks(run, made, work.devices);
  const common = transactionInput(run, made, { transaction: attemptId(run.input), devices: [], body: undefined });
  if (ended !== undefined) await enter(run, ended);
  else if ("schedule" in work)
    await applyByRollout(run, common, work.schedule, {
      unread: unreachable.length,
      listed: isSmall ? devices : undefined,
    });
  else await finishEach(run, await runEach(run, common, work.targets), work.unreachable);
}

interface Extent {
  /** How many devices could not be read. */
  readonly unread: number;
  /** The devices of a small plan without batches. */
  readonly listed: readonly TransactionDevice[] | undefined;
}

async function applyByRollout(
  run: PlanRun,
  common: ApplyTransactionInput,
  schedule: RolloutSchedule,
  { unread, listed }: Extent,
): Promise<void> {
  const { window, waitForDevicesMs } = run;
  run.hosted = (listed ?? []).map((device) => deviceTransaction(common, device).transaction);
  run.unstarted -= run.hosted.length;
  const { kinds, stop, firstFailure, firstCauses } = await runChild(run, {
    caption: captionOf(run),
    common,
    schedule,
    until: window.until,
    waitForDevicesMs,
    ...(listed && { listsDevices: true }),
  });
  run.hosted = [];
  run.unstarted = 0;
  const { outcomes, ...counts } = await graph.concludeRollout({
    ...attemptOf(run),
    reason: stop?.reason ?? "its transaction could not be opened",
  });
  run.outcomes = outcomes;
  run.finalCounts = counts;
  // A small plan ends by the results of its transactions, unless an interruption has lost them.
  const byResults = listed !== undefined && stop?.kind !== "aborted";
  if (run.reason === undefined && (byResults || counts.failed > 0)) {
    run.reason =
      stop === undefined || firstFailure === undefined
        ? (stop?.reason ?? firstFailure)
        : `${stop.reason}. First failure: ${firstFailure}`;
    const stopped = stop === undefined ? [] : [{ code: stop.kind, message: stop.reason }];
    run.causes = stop?.cause ? [stop.cause, ...(firstCauses ?? [])] : firstCauses && [...stopped, ...firstCauses];
  }
  // Devices that a failure limit skipped add nothing to the failures that it counted.
  const skipped = stop === undefined || stop.kind === "aborted" ? [] : [stop.kind];
  const unplanned = unread > 0 ? [PlanState.aborted] : [];
  await finish(run, { results: [...kinds, ...skipped, ...unplanned], ...(!byResults && { counts }) });
}

/** If the child is terminated, recovery finishes its open transactions. */
async function runChild(run: PlanRun, input: RolloutInput): Promise<RolloutResult> {
  if (isCancelRequested(run) && hasPatch("one-loop"))
    return { kinds: [], firstFailure: undefined, stop: CANCELLED_PLAN };
  try {
    run.rollout = await startChild(rollOut, {
      args: [input],
      workflowId: workflowId.rollOut(input.common.transaction),
      parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
      workflowTaskTimeout: PAGE_TASK_TIMEOUT,
      staticSummary: `apply plan ${run.input.plan} to ${counted(input.schedule.devices, "device")} (progress: see User Metadata)`,
    });
    run.child = workflowId.rollOut(input.common.transaction);
    showPlan(run);
    if (isCancelRequested(run)) await run.rollout.signal(Message.cancel).catch(() => undefined);
    // A calendar may have changed since the rollout was scheduled.
    if (run.calendarChanges > 0) await run.rollout.signal(CALENDAR_SIGNAL).catch(() => undefined);
    return await run.rollout.result();
  } catch (error) {
    const reason = `the rollout was interrupted: ${failureText(error).message}`;
    return { kinds: [PlanState.partial], firstFailure: undefined, stop: { kind: "aborted", reason } };
  } finally {
    run.rollout = undefined;
  }
}

/** Commits the revision of a per-device plan. Defined: the plan ends here, in that state. */
async function commitUnderLocks(run: PlanRun, made: MadePlan, devices: List<string>): Promise<PlanState | undefined> {
  const { plan, actor } = run.input;
  const { body } = made;
  if (body === undefined) return undefined;
  const request = {
    request: `${plan}/revision`,
    devices,
    body,
    keys: made.keys,
    workflowId: workflowInfo().workflowId,
    transaction: undefined,
  };
  const result = await withLocks(request, async () => {
    if (isExpired(run)) return { kind: "expired" as const };
    const base = await graph.checkBase({ plan, digest: made.stored.digest, body, devices: [], writes: [] });
    if (base.kind === "paused" && base.mayBeRetried) return { ...base, kind: "aborted" as const };
    if (base.kind !== "valid") return { ...base, kind: "stale" as const };
    if (isCancelRequested(run)) return { kind: "cancelled" as const };
    return graph.commitRevision({
      body,
      key: `plan/${plan}/revision`,
      actor,
      cause: { kind: directionOf(run.input) === "accept" ? "accept" : "change", plan },
    });
  });
  switch (result.kind) {
    case "committed":
      run.revision = result.revision;
      return undefined;
    case "stale":
    case "aborted":
      run.reason = result.reasons.join("; ");
      run.causes = result.causes;
      return result.kind;
    case "expired":
      run.reason = expiryText(run);
      return PlanState.expired;
    case "cancelled":
      return PlanState.cancelled;
  }
}

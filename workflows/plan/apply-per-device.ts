/**
 * A per-device plan: desired state takes the change at approval, then each device follows in its own transaction. In a
 * small plan each transaction is a child workflow. A rollout or a large plan has one child that runs them all.
 */
import { ParentClosePolicy, startChild, workflowInfo } from "@temporalio/workflow";
import { type List, isStored } from "../../contract/list.ts";
import { Message } from "../../contract/messages.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { type UnreadDevice, unreadMessage } from "../../contract/planned-devices.ts";
import { cutOutcomes, notApplied } from "../../contract/temporal/cut-outcomes.ts";
import { attemptId, workflowId } from "../../contract/workflows.ts";
import type { RolloutInput, RolloutResult, RolloutSchedule } from "../../contract/workflows/fleet.ts";
import type {
  ApplyTransactionInput,
  ApplyTransactionResult,
  TransactionDevice,
} from "../../contract/workflows/transaction.ts";
import { graph } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { PAGE_TASK_TIMEOUT } from "../fleet/pages.ts";
import { DEVICE_WINDOW, inWindows } from "../in-windows.ts";
import { rollOut } from "../rollout/roll-out.ts";
import { deviceTransaction } from "../transaction/apply-transaction.ts";
import { isReady } from "../transaction/device-readiness.ts";
import { withLocks } from "../with-locks.ts";
import { awaitDevice, deviceDeadline } from "./await-devices.ts";
import { expiryText, isExpired } from "./await-start.ts";
import type { MadePlan } from "./make-plan.ts";
import {
  type PlanRun,
  attemptOf,
  directionOf,
  enter,
  finish,
  isCancelRequested,
  nameOf,
  showPlan,
} from "./plan-run.ts";
import { runTransaction, transactionInput } from "./run-transactions.ts";

export async function applyPerDevice(run: PlanRun, made: MadePlan): Promise<void> {
  const { devices, unreachable } = made;
  const isSmall = run.input.options.rollout === undefined && !isStored(devices) && !isStored(unreachable);
  run.unstarted = isSmall ? devices.length : 1;
  await enter(run, PlanState.applying);
  const work = isSmall
    ? { devices: [...devices, ...unreachable].map(({ device }) => device), targets: devices, unreachable }
    : await graph.scheduleRollout(attemptOf(run));
  const ended = await commitUnderLocks(run, made, work.devices);
  const common = transactionInput(run, made, { transaction: attemptId(run.input), devices: [], body: undefined });
  if (ended !== undefined) await enter(run, ended);
  else if ("schedule" in work) await applyByRollout(run, common, work.schedule, unreachable);
  else await finishEach(run, await runEach(run, common, work.targets), work.unreachable);
}

/** Devices that have to be waited for go last, so that they hold up no other. */
async function runEach(
  run: PlanRun,
  common: ApplyTransactionInput,
  devices: readonly TransactionDevice[],
): Promise<readonly ApplyTransactionResult[]> {
  const applyTo = async (device: TransactionDevice): Promise<ApplyTransactionResult> => {
    const result = await runTransaction(run, deviceTransaction(common, device));
    run.outcomes = cutOutcomes([...run.outcomes, ...result.outcomes]);
    showPlan(run);
    return result;
  };
  const deadline = deviceDeadline(run);
  if (deadline === undefined) return inWindows(devices, DEVICE_WINDOW, applyTo);
  const prompt = await inWindows(devices, DEVICE_WINDOW, async (device) =>
    isCancelRequested(run) || (await isReady({ ...device, name: nameOf(run, device.device) }))
      ? applyTo(device)
      : undefined,
  );
  const absent = devices.filter((_, index) => prompt[index] === undefined);
  const late = await inWindows(absent, DEVICE_WINDOW, async (device) => {
    await awaitDevice(run, device, deadline);
    return applyTo(device);
  });
  return [...prompt.filter((result) => result !== undefined), ...late];
}

function finishEach(
  run: PlanRun,
  results: readonly ApplyTransactionResult[],
  unreachable: readonly UnreadDevice[],
): Promise<void> {
  const unread = unreachable.map((each) => notApplied(each.device, unreadMessage(each)));
  run.outcomes = cutOutcomes([...results.flatMap((result) => result.outcomes), ...unread]);
  run.reason = results.find((result) => result.reason !== undefined)?.reason ?? run.reason;
  return finish(run, { results: [...results.map(({ kind }) => kind), ...unread.map(() => PlanState.aborted)] });
}

async function applyByRollout(
  run: PlanRun,
  common: ApplyTransactionInput,
  schedule: RolloutSchedule,
  unreachable: List<UnreadDevice>,
): Promise<void> {
  const { window, waitForDevicesMs } = run;
  const { kinds, stop, firstFailure } = await runChild(run, {
    common,
    schedule,
    until: window.until,
    waitForDevicesMs,
  });
  run.unstarted = 0;
  const { outcomes, ...counts } = await graph.concludeRollout({
    ...attemptOf(run),
    reason: stop?.reason ?? "its transaction could not be opened",
  });
  run.outcomes = outcomes;
  if (counts.failed > 0)
    run.reason ??=
      stop === undefined || firstFailure === undefined
        ? (stop?.reason ?? firstFailure)
        : `${stop.reason}. First failure: ${firstFailure}`;
  // Devices that a failure limit skipped add nothing to the failures that it counted.
  const skipped = stop === undefined || stop.kind === "aborted" ? [] : [stop.kind];
  const unread = unreachable.length > 0 ? [PlanState.aborted] : [];
  await finish(run, { results: [...kinds, ...skipped, ...unread], counts });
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
    const reason = `the rollout was interrupted: ${failureText(error).message}`;
    return { kinds: [PlanState.partial], firstFailure: undefined, stop: { kind: "aborted", reason } };
  } finally {
    run.rollout = undefined;
  }
}

/** Commits the revision of a per-device plan. Defined: the plan ends here, in that state. */
async function commitUnderLocks(
  run: PlanRun,
  made: MadePlan,
  devices: List<string>,
): Promise<typeof PlanState.stale | typeof PlanState.cancelled | typeof PlanState.expired | undefined> {
  const { plan, actor } = run.input;
  const { body } = made;
  if (body === undefined) return undefined;
  const request = {
    request: `${plan}/revision`,
    devices,
    keys: made.keys,
    workflowId: workflowInfo().workflowId,
    transaction: undefined,
  };
  const result = await withLocks(request, async () => {
    if (isExpired(run)) return { kind: "expired" as const };
    const base = await graph.checkBase({ plan, digest: made.stored.digest, body, devices: [], writes: [] });
    if (base.kind !== "valid") return { kind: "stale" as const, reasons: base.reasons };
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
      run.reason = result.reasons.join("; ");
      return PlanState.stale;
    case "expired":
      run.reason = expiryText(run);
      return PlanState.expired;
    case "cancelled":
      return PlanState.cancelled;
  }
}

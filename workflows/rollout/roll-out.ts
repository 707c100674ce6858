/**
 * Applies a per-device plan batch by batch. Each device has its own transaction, locks and decision; the transactions
 * run inside this workflow, so that their activities merge.
 */
import { allHandlersFinished, condition, continueAsNew, upsertSearchAttributes } from "@temporalio/workflow";
import { type List, MAX_INLINE } from "../../contract/list.ts";
import type { RolloutDevice, RolloutInput, RolloutResult, RolloutSchedule } from "../../contract/workflows/fleet.ts";
import { graph } from "../activity-proxies.ts";
import { workflowNow } from "../clock.ts";
import { enableBatching } from "../fleet/batching.ts";
import { appendAll, readPage, workOnPage } from "../fleet/pages.ts";
import { keywordList } from "../keyword-list.ts";
import { uncancellable } from "../uncancellable.ts";
import {
  CANCELLED_PLAN,
  type RolloutState,
  cancelRollout,
  isStopped,
  needsOpening,
  newRolloutState,
  finalPhase,
  countResult,
} from "./rollout-state.ts";
import { workflowId } from "../../contract/workflows.ts";
import { failureText } from "../failure-text.ts";
import { isReady, pollDevice } from "../transaction/device-readiness.ts";
import { deviceTransaction, runTransaction } from "../transaction/apply-transaction.ts";
import { awaitReturn } from "../transaction/await-return.ts";
import { recoveredResult } from "../transaction/recovered-result.ts";
import { hostedState } from "../transaction/transaction-state.ts";
import { named } from "../display/ui-text.ts";
import { compareAgain, noteComparisons } from "./compare-again.ts";
import { awaitWindow } from "./await-window.ts";

export function rollOut(input: RolloutInput): Promise<RolloutResult> {
  const state = newRolloutState(input);
  return uncancellable(
    () => run(state),
    () => void cancelRollout(state),
  );
}

async function run(state: RolloutState): Promise<RolloutResult> {
  const { input, position } = state;
  const {
    schedule,
    common: { plan },
  } = input;
  const page = await readPage(schedule.queue, position.next);
  upsertSearchAttributes({
    TenurePlan: [plan],
    TenureDevice: keywordList(page.map(({ device }) => device)),
    TenurePhase: ["applying"],
  });
  if (position.next > 0) await graph.forgetFinished({ plan });
  if (schedule.devices > MAX_INLINE) enableBatching();
  let ordered = schedule.queue;
  if (schedule.hasCalendars) ordered = await applyOpenDevices(state, page);
  else await applyPage(state, page);
  const queue = await appendAll(ordered, state.deferred);
  await state.display.close();
  position.reports = state.display.reports;
  await condition(allHandlersFinished);
  if (page.length > 0 && position.next < queue.length && !isStopped(state)) {
    const next: RolloutSchedule = { ...schedule, queue, ...(state.calendarChanged && { hasCalendars: true }) };
    return continueAsNew<typeof rollOut>({ ...input, schedule: next, position });
  }
  // The history of a rollout without a caption lacks this command.
  if (input.caption !== undefined) upsertSearchAttributes({ TenurePhase: [finalPhase(state)] });
  const isComplete = position.applied + position.failed === schedule.devices;
  return {
    kinds: position.kinds,
    firstFailure: position.firstFailure,
    firstCauses: position.firstCauses,
    stop: isComplete ? undefined : state.stop,
  };
}

/** Applies the devices of one batch that are open at the same time. Returns the queue in its new order. */
async function applyOpenDevices(state: RolloutState, [first]: readonly RolloutDevice[]): Promise<List<RolloutDevice>> {
  const { queue } = state.input.schedule;
  if (first === undefined) return queue;
  if (state.position.batch?.index !== first.batch) await startBatch(state, first.batch);
  const open = await awaitWindow(state);
  if (open === undefined) return queue;
  const page = await readPage(open.queue, state.position.next);
  await applyPage(state, page.slice(0, open.count));
  return open.queue;
}

async function applyPage(state: RolloutState, page: readonly RolloutDevice[]): Promise<void> {
  for (const index of new Set(page.map(({ batch }) => batch))) {
    if (state.position.batch?.index !== index) await startBatch(state, index);
    const devices = page.filter(({ batch }) => batch === index);
    const done = await workOnPage(
      devices,
      (device) => applyToDevice(state, device),
      () => isStopped(state) || needsOpening(state),
    );
    state.position.next += done.length;
    if (done.length < devices.length) return;
  }
}

async function startBatch(state: RolloutState, index: number): Promise<void> {
  const { schedule, until = Infinity } = state.input;
  if (state.position.batch !== undefined && schedule.waitSeconds > 0 && !isStopped(state)) {
    state.resumesAt = workflowNow() + schedule.waitSeconds * 1000;
    state.display.update();
    const timer = named(`wait before batch ${index + 1} of ${schedule.batches}`);
    await condition(() => state.stop !== undefined, Math.min(state.resumesAt, until) - workflowNow(), timer);
    state.resumesAt = undefined;
    if (state.position.comparesState !== undefined && !isStopped(state)) await compareAgain(state, index);
  }
  if (!isStopped(state)) state.position.batch = { index, since: workflowNow() };
  state.display.update();
}

/** Never throws: one device's failure must not end the transactions of the others. */
async function applyToDevice(state: RolloutState, target: RolloutDevice): Promise<void> {
  if (!(await awaitTurn(state, target))) return;
  const { common } = state.input;
  const input = deviceTransaction(common, target);
  const transaction = hostedState(input, state.display);
  state.running.set(transaction, target);
  const result = await runTransaction(transaction, { ...input, host: workflowId.rollOut(common.transaction) })
    .catch(() => recoveredResult(input, workflowId.planAndApply(common.plan)))
    .catch((error: unknown) => ({ kind: "partial" as const, reason: failureText(error).message, outcomes: [] }));
  state.running.delete(transaction);
  noteComparisons(state, transaction);
  countResult(state, target, result, transaction.runs[0]?.lastFailure);
  if (transaction.awaitsReturn) await awaitReturn(transaction, () => state.stop === CANCELLED_PLAN);
}

/** `--wait-for-devices`. A batch waits for its devices; in a plan without batches they go last. False: not now. */
async function awaitTurn(state: RolloutState, target: RolloutDevice): Promise<boolean> {
  const { waitForDevicesMs, until = Infinity, schedule } = state.input;
  if (waitForDevicesMs === undefined || (await isReady(target))) return !isStopped(state);
  if (schedule.batches === 1 && target.deferred === undefined) {
    state.deferred.push({ ...target, deferred: true });
    return false;
  }
  const deadline = Math.min((state.position.batch?.since ?? 0) + waitForDevicesMs, until, state.closesAt);
  state.awaited.set(target.name, deadline);
  state.display.update();
  await pollDevice(target, deadline, () => state.stop !== undefined);
  state.awaited.delete(target.name);
  return !isStopped(state);
}

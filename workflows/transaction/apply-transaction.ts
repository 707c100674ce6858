/**
 * One transaction: devices that change together. It writes and verifies all of them, decides once, and carries the
 * decision out. Its state is in the server's transaction journal, so recovery can finish it from any point.
 */
import {
  CancellationScope,
  condition,
  defineSignal,
  setHandler,
  upsertSearchAttributes,
  workflowInfo,
} from "@temporalio/workflow";
import type { Abort, LockGrant } from "../../contract/activities/transaction.ts";
import { cutOutcomes, notApplied } from "../../contract/temporal/cut-outcomes.ts";
import { Message } from "../../contract/messages.ts";
import { workflowId } from "../../contract/workflows.ts";
import type {
  ApplyTransactionInput,
  ApplyTransactionResult,
  TransactionDevice,
} from "../../contract/workflows/transaction.ts";
import { compareText } from "../../model/compare-text.ts";
import { transactionControl } from "../activity-proxies.ts";
import { type ClockOffset, clockOffset, serverAheadMs, workflowNow } from "../clock.ts";
import { failureText } from "../failure-text.ts";
import { enableBatching, isWorthMerging } from "../fleet/batching.ts";
import { keywordList } from "../keyword-list.ts";
import { uncancellable } from "../uncancellable.ts";
import { acquireLocks } from "../with-locks.ts";
import { awaitReturn } from "./await-return.ts";
import { carryOut } from "./carry-out.ts";
import { writeAll } from "./forward-steps.ts";
import { type TransactionState, enterStep, isAborting, newRun, newState, CANCELLED } from "./transaction-state.ts";
import { TestRun } from "../device-test/test-steps.ts";
import type { Captioned } from "../../contract/workflows/apply-report.ts";

export async function applyTransaction({
  caption,
  ...input
}: ApplyTransactionInput & Captioned): Promise<ApplyTransactionResult> {
  const state = newState(input, caption);
  const cancel = (): void => {
    state.abort = CANCELLED;
  };
  setHandler(defineSignal(Message.cancel), cancel);
  upsertSearchAttributes({
    TenurePlan: [input.plan],
    TenureDevice: keywordList(input.devices.map(({ device }) => device)),
  });
  if (isWorthMerging(input.devices.length)) enableBatching();
  const run = async (): Promise<ApplyTransactionResult> => {
    const result = await runTransaction(state, input);
    if (state.awaitsReturn) await awaitReturn(state, () => state.abort === CANCELLED);
    return result;
  };
  return uncancellable(() => run().finally(() => state.display.close()), cancel);
}

/** The transaction of one device in a per-device plan. `common` names the attempt. */
export function deviceTransaction(
  common: ApplyTransactionInput,
  { device, section, operations }: TransactionDevice,
): ApplyTransactionInput {
  return { ...common, transaction: `${common.transaction}/${device}`, devices: [{ device, section, operations }] };
}

export async function runTransaction(
  state: TransactionState,
  input: ApplyTransactionInput,
): Promise<ApplyTransactionResult> {
  const { transaction, plan, timing } = input;
  const control = transactionControl(timing);
  const askedAt = workflowNow();
  const begun = await control.beginTransaction({
    input,
    parent: workflowInfo().parent?.workflowId ?? workflowId.planAndApply(plan),
  });
  if (begun.kind !== "open") return refused(input, begun);
  const offset = clockOffset(begun.serverTime, askedAt);
  state.runs = begun.participants.map(newRun).sort((a, b) => compareText(a.name, b.name));
  const test = input.test === undefined ? undefined : new TestRun(state, input.test);
  let deadline: number | undefined;
  try {
    const { token } = await lock(state, input);
    const aheadMs = await checkBase(state, input, offset);
    if (test === undefined) deadline = (await writeAll(state, token)) + aheadMs;
    else await test.write(token);
  } catch (error) {
    state.abort ??= { kind: "aborted", reason: failureText(error).message };
  }
  const decided = await control.decideTransaction({
    transaction,
    value: isAborting(state) ? "abort" : "confirm",
    deadline,
    written: state.runs.flatMap(({ device, isWritten }) => (isWritten ? device : [])),
  });
  if (decided.decision === "abort")
    state.abort ??= {
      kind: "aborted",
      reason: "not every device was verified in time; raise transaction.confirmWindow",
    };
  const { result, recoverable } = await carryOut(state, decided, timing.reserveMs);
  // Recovery starts only when this workflow has ended, and an unresolved device may still hold the change.
  if (recoverable) state.awaitsReturn = false;
  return test === undefined ? result : test.finish(result);
}

/** A cancel ends the wait at once. */
function lock(
  state: TransactionState,
  { transaction, plan, devices, keys, body }: ApplyTransactionInput,
): Promise<LockGrant> {
  enterStep(state, "waiting for locks");
  const waiting = new CancellationScope({ cancellable: true });
  void condition(() => isAborting(state)).then(() => {
    waiting.cancel();
  });
  const all = [...devices.map(({ device }) => `device/${device}`), ...keys];
  return waiting.run(() =>
    acquireLocks({ request: transaction, keys: all, body, workflowId: workflowInfo().workflowId, transaction, plan }),
  );
}

/** Returns how far the server's clock, which decides whether a confirm is late, is ahead of the workflow's. */
async function checkBase(
  state: TransactionState,
  { transaction, plan, digest, body, devices, timing }: ApplyTransactionInput,
  earlier: ClockOffset,
): Promise<number> {
  const askedAt = workflowNow();
  const verdict = await transactionControl(timing).checkBase({
    transaction,
    plan,
    digest,
    body,
    devices: devices.map(({ device }) => device),
    writes: devices.filter(({ operations }) => operations > 0).map(({ device }) => device),
  });
  if (verdict.kind === "valid") return serverAheadMs(earlier, clockOffset(verdict.serverTime, askedAt));
  state.abort ??= {
    kind: verdict.kind === "stale" ? "stale" : "aborted",
    reason: verdict.reasons.join("; "),
    causes: verdict.causes,
  };
  return 0;
}

function refused({ devices }: ApplyTransactionInput, { kind, reason }: Abort): ApplyTransactionResult {
  const outcomes = devices.map(({ device }) => notApplied(device, reason, { code: kind }));
  return { kind, reason, revision: undefined, outcomes: cutOutcomes(outcomes) };
}

/** The steps before the decision. A failure sets `state.abort`, after which every further step does nothing. */
import { condition } from "@temporalio/workflow";
import type { BusyLimit, StepResult } from "../../contract/activities/transaction.ts";
import type { DevicePhase } from "../../contract/messages.ts";
import { longestTiming, timingRefusal } from "../../plan/documents/health-check.ts";
import { backoffMs } from "../backoff.ts";
import { workflowNow } from "../clock.ts";
import { failureText } from "../failure-text.ts";
import { activitiesFor, batchName, batchesOf, inWindow, pauseText } from "./batches.ts";
import {
  type DeviceRun,
  type TransactionState,
  type TransactionStep,
  enterPhase,
  enterStep,
  isAborting,
  noteFailure,
  noteTrouble,
} from "./transaction-state.ts";
import { isHistoryFull } from "../fleet/history-limit.ts";
import { named } from "../display/ui-text.ts";
import { deviceReason } from "../../plan/review/reason.ts";
import { hasPatch } from "../patches.ts";
import { MARGIN_MS, readStateBefore, reportStateAfter } from "./state-report.ts";
import { compareWitnesses } from "./witnesses.ts";
import { writeSteps } from "./write-order.ts";

interface Step {
  readonly verb: string;
  readonly name: TransactionStep;
  readonly activity: "preflightDevices" | "writeDevices" | "verifyDevices" | "recordBaselines" | "checkHealth";
  readonly during: DevicePhase;
  readonly after: DevicePhase;
}

const PREFLIGHT: Step = {
  verb: "preflight",
  name: "preflight",
  activity: "preflightDevices",
  during: "checking",
  after: "waiting",
};
const PREPARE: Step = {
  verb: "prepare",
  name: "preparing",
  activity: "writeDevices",
  during: "preparing",
  after: "prepared",
};
const VERIFY: Step = {
  verb: "verify",
  name: "verifying",
  activity: "verifyDevices",
  during: "verifying",
  after: "prepared",
};
const WRITE: Step = { verb: "write", name: "writing", activity: "writeDevices", during: "writing", after: "prepared" };
const BASELINE: Step = { ...PREFLIGHT, verb: "baseline", activity: "recordBaselines" };
const HEALTH: Step = {
  verb: "health check",
  name: "checking health",
  activity: "checkHealth",
  during: "health-check",
  after: "prepared",
};

const UNREACHABLE_ATTEMPTS = 4;

interface Pass {
  readonly state: TransactionState;
  readonly token: number;
  /** Epoch milliseconds. */
  readonly deadline: number;
  /** Since the first round of health checks. */
  readonly elapsedMs?: number;
}

/** Preflights, writes and verifies all devices. Returns the deadline of the decision. */
export async function writeAll(state: TransactionState, token: number): Promise<number> {
  const {
    runs,
    input: { timing },
  } = state;
  const startPass = (): Pass => ({ state, token, deadline: workflowNow() + timing.confirmWindowMs - timing.reserveMs });
  const writing = runs.filter(({ operations }) => operations > 0);
  const ofClass = (wanted: DeviceRun["commitClass"]): readonly DeviceRun[] =>
    writing.filter(({ commitClass }) => commitClass === wanted);
  const checked = runs.filter(({ health }) => health !== undefined);
  refuseLongChecks(state, checked);
  // A write begins with the checks of the preflight, which is enough for a single one.
  await runStep(startPass(), PREFLIGHT, writing.length > 1 ? runs : runs.filter(({ operations }) => operations === 0));
  const baselines = runStep(startPass(), BASELINE, checked);
  // Prefixes come and go, so the first reads of all devices must be from about the same moment.
  const hasReach = checked.some((run) => run.hasReach);
  if (hasReach) await Promise.all([baselines, requireWitnesses(startPass(), baselines)]);
  else await baselines;
  // Without this test, the awaits alone could reorder the commands in the replay of an earlier release's rollout.
  const comparesState = runs.some(({ stateTiming }) => stateTiming !== undefined);
  if (comparesState) {
    if (!hasReach) await requireWitnesses(startPass());
    await readStateBefore(state, token);
  }

  const pass = startPass();
  await runStep(pass, PREPARE, ofClass("two-phase"));
  await runStep(pass, VERIFY, ofClass("two-phase"));
  for (const group of [ofClass("self-guarded"), ofClass("direct")]) {
    const [first, rest] = writeSteps(group);
    await runStep(pass, WRITE, first);
    await runStep(pass, WRITE, rest);
  }
  // A later write may have cut off a device that was verified earlier.
  const hasCommitted = ofClass("two-phase").length < writing.length;
  if (writing.length > 1 && hasCommitted) await runStep(pass, VERIFY, writing);
  if (checked.length > 0 && !isAborting(state)) {
    await awaitHealth(pass, checked);
    state.awaitsReturn = isAborting(state) && hasReach;
  }
  if (comparesState) await reportStateAfter(state, token, pass.deadline);
  // A check may have passed only because a device lost the change.
  const isOutdated = checked.length > 0 || (hasCommitted && writing.length === 1);
  if (isOutdated && !isAborting(state) && hasPatch("verify-before-decision")) await runStep(pass, VERIFY, writing);
  return pass.deadline;
}

/** Planning checked each device alone, and a retry may have a shorter confirm window. */
function refuseLongChecks(state: TransactionState, runs: readonly DeviceRun[]): void {
  const { confirmWindowMs, reserveMs } = state.input.timing;
  const timings = runs.flatMap(({ health }) => health ?? []);
  const reason = timingRefusal(timings, confirmWindowMs - reserveMs);
  if (reason !== undefined) state.abort ??= { kind: "aborted", reason };
}

async function requireWitnesses({ state, deadline }: Pass, beside?: Promise<void>): Promise<void> {
  const { failure: problem } = await compareWitnesses(state, {
    side: "before",
    checked: true,
    until: deadline,
    beside,
  });
  if (problem !== undefined)
    state.abort ??= { kind: "aborted", reason: `health check unreadable before the change: ${problem}` };
}

/** False while a witness has lost something. That is final once the state check has no settling time left. */
async function witnessesPass({ state, deadline, elapsedMs = 0 }: Pass): Promise<boolean> {
  const { failure, settleSeconds } = await compareWitnesses(state, {
    side: "after",
    checked: true,
    until: deadline,
    elapsedMs,
  });
  if (failure === undefined) return true;
  const timings = state.runs.flatMap(({ checksState, stateTiming }) => (checksState && stateTiming) ?? []);
  if (elapsedMs >= (settleSeconds ?? longestTiming(timings).settleSeconds) * 1000)
    state.abort ??= { kind: "aborted", reason: `health check failed: ${failure}` };
  return false;
}

/**
 * Repeats all health checks until they pass in the same round: a device that passed may fail while another settles.
 * A device may show its earlier state for a while, so checks that passed before the write must pass for their hold time.
 */
async function awaitHealth(pass: Pass, runs: readonly DeviceRun[]): Promise<void> {
  const { state, deadline } = pass;
  const { delaySeconds, settleSeconds } = longestTiming(runs.flatMap(({ health }) => health ?? []));
  const pause = (ms: number, text: string = pauseText(HEALTH.verb, runs)): Promise<boolean> =>
    condition(() => isAborting(state), Math.max(1, Math.min(ms, deadline - workflowNow())), named(text));
  enterStep(state, HEALTH.name);
  enterPhase(state, runs, HEALTH.during);
  const writtenAt = workflowNow();
  if (delaySeconds > 0) await pause(delaySeconds * 1000);
  const start = workflowNow();
  const unreachable = new Map<DeviceRun, number>();
  const settledAt = start + settleSeconds * 1000;
  let passingSince: number | undefined = writtenAt;
  let witnessedAfterMs = 0;
  const marginMs = Math.min(MARGIN_MS, (deadline - start) / 2);
  for (let round = 0; !isAborting(state); round += 1) {
    const readAt = workflowNow();
    const timed = { ...pass, elapsedMs: readAt - start };
    const open = await Promise.all(batchesOf(runs).map((batch) => runAttempt(timed, HEALTH, batch, unreachable)));
    const evidenceMs = 1000 * Math.max(...runs.map(({ evidenceSeconds = 0 }) => evidenceSeconds));
    // Without a loss, the change is confirmed in time, and its outcome names what has not shown that it works.
    // Slow devices need longer for the last round and the verification.
    const evidenceAt = Math.min(start + evidenceMs, deadline - Math.max(marginMs, 4 * (workflowNow() - readAt)));
    const isAwaiting = open.flat().length === 0 && readAt < evidenceAt;
    // A long wait for evidence reads the witnesses less and less often, unless they have lost something.
    const hasLosses = runs.some(({ lostPrefixes }) => lostPrefixes);
    const skipsWitnesses =
      isAwaiting && !hasLosses && passingSince !== undefined && timed.elapsedMs < 2 * witnessedAfterMs;
    if (!skipsWitnesses) witnessedAfterMs = timed.elapsedMs;
    const hasWitnesses = hasLosses || state.runs.some(({ witnesses }) => witnesses !== undefined);
    const isWitnessed = !hasWitnesses || skipsWitnesses || (await witnessesPass(timed));
    if (isWitnessed && isAwaiting) {
      passingSince ??= readAt;
      const pauseMs = Math.min(evidenceAt - workflowNow(), Math.max(2_000, Math.min(timed.elapsedMs / 4, 5_000)));
      await pause(pauseMs, `wait for the sessions and routes of ${batchName(runs)}`);
      continue;
    }
    if (isWitnessed && open.flat().length === 0) {
      passingSince ??= readAt;
      const holdMs = 1000 * Math.max(...runs.map(({ holdSeconds = 0 }) => holdSeconds));
      // A failure starts the hold time again, but does not extend the settling time.
      const heldAt = Math.max(writtenAt + holdMs, Math.min(passingSince + holdMs, settledAt));
      if (holdMs === 0 || readAt >= heldAt) return;
      await pause(
        Math.min(heldAt - workflowNow(), Math.max(2_000, holdMs / 5)),
        `hold time of the health checks on ${batchName(runs)}`,
      );
      continue;
    }
    passingSince = undefined;
    // About ten rounds however long the settling time is, and the last one at its end.
    const left = settledAt - workflowNow();
    await pause(Math.min(backoffMs(round, Math.max(2_000, settleSeconds * 125)), Math.max(1_000, left)));
  }
}

async function runStep(pass: Pass, step: Step, runs: readonly DeviceRun[]): Promise<void> {
  if (runs.length === 0 || isAborting(pass.state)) return;
  enterStep(pass.state, step.name);
  await Promise.all(batchesOf(runs).map((batch) => runBatch(pass, step, batch)));
}

async function runBatch(pass: Pass, step: Step, batch: readonly DeviceRun[]): Promise<void> {
  const { state, deadline } = pass;
  const unreachable = new Map<DeviceRun, number>();
  enterPhase(state, batch, step.during);
  for (let open = batch, attempt = 0; open.length > 0 && !isAborting(state); attempt += 1) {
    if (attempt > 0) {
      const limits = open.flatMap(({ busyUntil }) => busyUntil ?? []).filter((at) => at > workflowNow());
      const until = Math.min(deadline, ...limits);
      const pauseMs = Math.max(1, Math.min(backoffMs(attempt - 1), until - workflowNow()));
      await condition(() => isAborting(state), pauseMs, named(pauseText(step.verb, open)));
    }
    open = await runAttempt(pass, step, open, unreachable);
  }
}

/** Returns the devices to try again. */
function runAttempt(
  pass: Pass,
  step: Step,
  asked: readonly DeviceRun[],
  unreachable: Map<DeviceRun, number>,
): Promise<readonly DeviceRun[]> {
  const { state } = pass;
  return inWindow(state, asked, async () => {
    const isAttempted = !isOutOfTime(pass);
    const results = await attemptBatch(pass, step, asked);
    for (const [index, run] of asked.entries()) {
      const result = results[index];
      if (result?.kind === "done") run.holdSeconds = result.holdSeconds;
      if (result?.kind === "done") run.evidenceSeconds = result.evidenceSeconds;
      run.lostPrefixes = result?.kind === "done" ? result.lostPrefixes : undefined;
      if (result?.kind === "done" && step.activity === "writeDevices") run.isWritten = true;
      if (isAttempted && result !== undefined && result.kind !== "done") noteFailure(run, step.verb, result.message);
    }
    enterPhase(
      state,
      asked.filter((_, index) => results[index]?.kind === "done"),
      step.after,
    );
    return asked.filter((run, index) => needsRetry(state, run, results[index], unreachable));
  });
}

function isOutOfTime({ deadline }: Pass): boolean {
  return workflowNow() >= deadline || isHistoryFull();
}

async function attemptBatch(pass: Pass, step: Step, batch: readonly DeviceRun[]): Promise<readonly StepResult[]> {
  const { state, token, elapsedMs } = pass;
  if (isAborting(state)) return [];
  if (isOutOfTime(pass))
    return batch.map(({ trouble = "raise transaction.confirmWindow" }) => ({
      kind: "failed",
      message: `${step.verb} did not finish in time: ${trouble}`,
    }));
  const request = {
    transaction: state.input.transaction,
    token,
    elapsedMs,
    devices: batch.map(({ device }) => device),
    names: batch.map(({ name }) => name),
  };
  try {
    return await activitiesFor(state, step.verb, batch)[step.activity](request);
  } catch (error) {
    return batch.map(() => ({ kind: "unreachable", message: `the worker was lost: ${failureText(error).message}` }));
  }
}

function needsRetry(
  state: TransactionState,
  run: DeviceRun,
  result: StepResult | undefined,
  unreachable: Map<DeviceRun, number>,
): boolean {
  if (result === undefined || result.kind === "done") return false;
  const { kind, message, limit } = result;
  const isTooLong = limit !== undefined && isBusyTooLong(state, run, limit);
  if (kind === "unreachable") unreachable.set(run, (unreachable.get(run) ?? 0) + 1);
  if ((kind === "busy" && !isTooLong) || (kind === "unreachable" && unreachable.get(run) !== UNREACHABLE_ATTEMPTS)) {
    noteTrouble(state, run, message, result.brief);
    return true;
  }
  const reason = `${run.name}: ${message}${isTooLong ? ` (retried for ${String(limit.ms / 1000)}s)` : ""}`;
  // A stale plan cannot be retried, whatever else failed.
  if (state.abort === undefined || (kind === "stale" && state.abort.kind === "aborted"))
    state.abort = {
      kind: kind === "stale" || kind === "expired" ? kind : "aborted",
      reason,
      causes: [{ ...deviceReason(kind, run.name, reason), ...result.reason }],
    };
  return false;
}

/** The limit runs from the first busy answer to which it applies. */
function isBusyTooLong({ runs }: TransactionState, run: DeviceRun, { ms, applies }: BusyLimit): boolean {
  if (applies === "always" || runs.some((other) => other !== run && holdsChange(other)))
    run.busyUntil ??= workflowNow() + ms;
  return workflowNow() >= (run.busyUntil ?? Infinity);
}

function holdsChange({ phase }: DeviceRun): boolean {
  return phase === "prepared" || phase === "verifying";
}

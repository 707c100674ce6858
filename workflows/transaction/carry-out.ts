/** The steps after the decision, shared by a transaction and its recovery. Trouble with one device never holds up another. */
import { condition } from "@temporalio/workflow";
import type { Conclusion, Decided, Resolution } from "../../contract/activities/transaction.ts";
import { transactionControl } from "../activity-proxies.ts";
import { backoffMs } from "../backoff.ts";
import { workflowNow } from "../clock.ts";
import { failureText } from "../failure-text.ts";
import { activitiesFor, batchName, batchesOf, inWindow, pauseText } from "./batches.ts";
import { retrySave, saveUnwritten } from "./save-device.ts";
import {
  type DeviceRun,
  type TransactionState,
  enterPhase,
  enterStep,
  noteFailure,
  noteOutcomes,
  noteTrouble,
} from "./transaction-state.ts";
import { isHistoryFull } from "../fleet/history-limit.ts";
import { named } from "../display/ui-text.ts";
import { hasPatch } from "../patches.ts";
import { undoSteps } from "./write-order.ts";

/** After this many failed attempts a device is quarantined and its lock freed. The attempts go on. */
const ATTEMPTS_UNDER_LOCK = 3;
/** Attempts stay frequent while a rollback timer runs. */
const LONGEST_PAUSE_MS = 10_000;
/** A compensation that takes longer no longer delays the next one, or the cancels. */
const SLOW_COMPENSATION_MS = 5_000;

interface Resolving {
  readonly state: TransactionState;
  /** The decision is in the main journal, with its revision. */
  readonly committed: Promise<void>;
  /** Epoch milliseconds. From then on, a device without a running timer is left to recovery. */
  readonly giveUpAt: number;
}

/** What is known about a device that is not resolved yet. Times are epoch milliseconds. */
interface Open {
  readonly run: DeviceRun;
  readonly timerEndsAt: number;
  readonly dueAt: number;
  readonly quarantined: boolean;
}

export async function carryOut(
  state: TransactionState,
  { decision, touched }: Decided,
  patienceMs: number,
): Promise<Conclusion> {
  const { transaction, timing } = state.input;
  const control = transactionControl(timing);
  state.decided = decision;
  enterStep(state, decision === "confirm" ? "confirming" : "aborting");
  // Confirms do not wait for it. Its failure is thrown below, after them.
  const committed = control.commitDecision({ transaction });
  committed.catch(() => undefined);
  const resolving: Resolving = { state, committed, giveUpAt: workflowNow() + patienceMs };
  const byId = new Map(state.runs.map((run) => [run.device, run]));
  const runs = touched.flatMap(({ device }) => byId.get(device) ?? []);
  const isCompensated = ({ commitClass }: DeviceRun): boolean => decision === "abort" && commitClass !== "two-phase";
  const work: Promise<void>[] = [];
  let guarded = runs.filter((run) => !isCompensated(run));
  const resolveGuarded = (): void => {
    for (const batch of batchesOf(guarded)) {
      enterPhase(state, batch, decision === "confirm" ? "confirming" : "cancelling");
      work.push(attemptBatch(state, batch).then((first) => followUp(resolving, batch, first)));
    }
    guarded = [];
  };
  for (const step of undoSteps(runs.filter(isCompensated))) {
    enterPhase(state, step.flat(), "compensating");
    const attempts = step.map((batch) => ({ batch, attempt: attemptBatch(state, batch) }));
    for (const { batch, attempt } of attempts) {
      const isPrompt = runs.length === 1 || !hasPatch("prompt-undo") || (await endsPromptly(attempt, batch));
      if (isPrompt) work.push(followUp(resolving, batch, await attempt));
      else {
        work.push(attempt.then((first) => followUp(resolving, batch, first)));
        resolveGuarded();
      }
    }
  }
  resolveGuarded();
  const busy = new Set(runs);
  if (runs.length > 0)
    work.push(
      release(
        resolving,
        state.runs.filter((run) => !busy.has(run)),
      ),
    );
  await Promise.all(work);
  await committed;
  const conclusion = await control.concludeTransaction({ transaction, abort: state.abort });
  await saveUnwritten(conclusion.dueSaves ?? [], transaction);
  noteOutcomes(state, conclusion.result.outcomes);
  enterStep(state, conclusion.result.kind);
  return conclusion;
}

function endsPromptly(attempt: Promise<unknown>, batch: readonly DeviceRun[]): Promise<boolean> {
  let hasEnded = false;
  void attempt.then(() => (hasEnded = true));
  return condition(() => hasEnded, SLOW_COMPENSATION_MS, named(`limit on waiting for ${batchName(batch)}`));
}

function verbOf({ decided }: TransactionState, run: DeviceRun | undefined): string {
  if (decided === "confirm") return "confirm";
  return run?.commitClass === "two-phase" ? "cancel" : "compensate";
}

function attemptBatch(state: TransactionState, batch: readonly DeviceRun[]): Promise<readonly Resolution[]> {
  const request = {
    transaction: state.input.transaction,
    token: 0,
    devices: batch.map(({ device }) => device),
    names: batch.map(({ name }) => name),
    decision: state.decided,
  };
  return inWindow(state, batch, () =>
    activitiesFor(state, verbOf(state, batch[0]), batch).resolveDevices(request),
  ).catch((error: unknown) =>
    batch.map(
      (): Resolution => ({
        kind: "unresolved",
        message: `the worker was lost: ${failureText(error).message}`,
        timerLeftMs: undefined,
      }),
    ),
  );
}

/** Repeats the attempt for the unresolved devices of a batch, until each is resolved or left to recovery. */
async function followUp(
  resolving: Resolving,
  batch: readonly DeviceRun[],
  first: readonly Resolution[],
): Promise<void> {
  const { state } = resolving;
  const timerEndsAt = workflowNow() + state.input.timing.confirmWindowMs;
  const bookkeeping: Promise<void>[] = [];
  let open: readonly Open[] = batch.map((run) => ({ run, timerEndsAt, dueAt: 0, quarantined: false }));
  for (let asked = open, results = first, { wakeUps } = state; ;) {
    const { again, released } = digest(resolving, asked, results);
    const unsaved = asked.filter((_, index) => results[index]?.kind === "resolved" && results[index].saveFailed);
    // In order, so that a quarantine is never recorded after the outcome that ends it.
    bookkeeping.push(Promise.resolve(bookkeeping.at(-1)).then(() => release(resolving, released)));
    await Promise.all(unsaved.map(({ run }) => retrySave(run, state.input.transaction)));
    open = [...open.filter((each) => !asked.includes(each)), ...again];
    if (open.length === 0) break;
    asked = await nextDue(state, open, wakeUps);
    ({ wakeUps } = state);
    results = await attemptBatch(
      state,
      asked.map(({ run }) => run),
    );
  }
  await Promise.all(bookkeeping);
}

/** Sorts the results of an attempt: the devices to try again, and those whose locks can be freed. */
function digest(
  { state, giveUpAt }: Resolving,
  asked: readonly Open[],
  results: readonly Resolution[],
): { readonly again: readonly Open[]; readonly released: readonly DeviceRun[] } {
  const now = workflowNow();
  const pauseMs = backoffMs(asked[0]?.run.failures ?? 0, LONGEST_PAUSE_MS);
  const again: Open[] = [];
  const released: DeviceRun[] = [];
  noteOutcomes(
    state,
    results.flatMap((result) => (result.kind === "resolved" ? [result.outcome] : [])),
  );
  for (const [index, open] of asked.entries()) {
    const result = results[index];
    if (result === undefined || result.kind === "resolved") {
      released.push(open.run);
      continue;
    }
    noteFailure(open.run, verbOf(state, open.run), result.message);
    noteTrouble(state, open.run, result.message, result.brief);
    const isRejected = result.kind === "login-rejected";
    const timerEndsAt = result.timerLeftMs === undefined ? open.timerEndsAt : now + result.timerLeftMs;
    const goesOn = !isHistoryFull() && (timerEndsAt > now || (!isRejected && now < giveUpAt));
    const quarantined = open.quarantined || isRejected || !goesOn || open.run.failures >= ATTEMPTS_UNDER_LOCK;
    if (quarantined && !open.quarantined) released.push(open.run);
    if (goesOn) again.push({ ...open, timerEndsAt, quarantined, dueAt: isRejected ? timerEndsAt : now + pauseMs });
  }
  return { again, released };
}

async function nextDue(state: TransactionState, open: readonly Open[], wakeUps: number): Promise<readonly Open[]> {
  const { transaction, timing } = state.input;
  const earliest = Math.min(...open.map(({ dueAt }) => dueAt));
  const due = open.filter(({ dueAt }) => dueAt <= earliest);
  const runs = due.map(({ run }) => run);
  const timer = named(pauseText(verbOf(state, runs[0]), runs));
  const isWoken = await condition(() => state.wakeUps !== wakeUps, Math.max(1, earliest - workflowNow()), timer);
  if (!isWoken) return due;
  await transactionControl(timing).refreshDevices({ transaction });
  return open;
}

/** Never throws: the conclusion releases whatever is left. */
async function release({ state, committed }: Resolving, runs: readonly DeviceRun[]): Promise<void> {
  if (runs.length === 0 || state.runs.every(({ phase }) => phase === "done")) return;
  const { transaction, timing } = state.input;
  const request = { transaction, devices: runs.map(({ device }) => device), abort: state.abort };
  await committed.then(() => transactionControl(timing).releaseDevices(request)).catch(() => undefined);
}

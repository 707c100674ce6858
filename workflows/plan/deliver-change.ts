/**
 * The workflow of an approved change. It runs until each device has the change, or a person must act. The server
 * derives each step from the journal, so the workflow keeps only the timing of its attempts.
 */
import {
  ApplicationFailure,
  CancelledFailure,
  condition,
  continueAsNew,
  defineSignal,
  setCurrentDetails,
  setHandler,
  upsertSearchAttributes,
} from "@temporalio/workflow";
import {
  CHANGE_SIGNAL,
  type ChangeStep,
  type DeliverChangeInput,
  NEEDS_ATTENTION,
  type Rounds,
} from "../../contract/activities/change.ts";
import { changeControl } from "../activity-proxies.ts";
import { workflowNow } from "../clock.ts";
import { changeDetails } from "../display/change-details.ts";
import { named, shortText } from "../display/ui-text.ts";
import { isHistoryLong } from "../fleet/history-limit.ts";
import { inWindows } from "../in-windows.ts";
import { uncancellable } from "../uncancellable.ts";
import { compareState, tryToPlan } from "./change-attempts.ts";

interface ChangeRun {
  readonly change: string;
  rounds: Rounds;
  /** The journal has changed since the server was last asked. */
  isWoken: boolean;
  isCancelled: boolean;
  /** The keys of the attempts that failed last time. */
  readonly failed: Set<string>;
}

const PAUSE_MS = { first: 10_000, longest: 300_000 };
const ATTEMPTS_AT_ONCE = 20;
const NO_ROUNDS: Rounds = { count: 0, nextAt: 0, attemptCount: 0 };

export function deliverChange({ change, rounds = NO_ROUNDS }: DeliverChangeInput): Promise<void> {
  const run: ChangeRun = { change, rounds, isWoken: false, isCancelled: false, failed: new Set() };
  setHandler(defineSignal(CHANGE_SIGNAL), () => {
    run.isWoken = true;
  });
  return uncancellable(
    () => deliver(run),
    () => {
      run.isCancelled = true;
      run.isWoken = true;
    },
  );
}

async function deliver(run: ChangeRun): Promise<void> {
  const { change } = run;
  let shownStatus: string | undefined;
  for (;;) {
    if (isHistoryLong() && !run.isCancelled) return continueAsNew<typeof deliverChange>({ change, rounds: run.rounds });
    const isRoundDue = run.rounds.nextAt <= workflowNow();
    const step = await ask(run, isRoundDue);
    if (step === undefined) throw ApplicationFailure.nonRetryable("its plans were pruned", NEEDS_ATTENTION);
    if (step.status !== shownStatus) upsertSearchAttributes({ TenurePlan: [change], TenurePhase: [step.status] });
    shownStatus = step.status;
    show(run, step);
    if (step.isOver && (step.status === "cancelled" || !isWoken(run))) return end(run, step);

    await perform(run, step);
    run.rounds = roundsAfter(run.rounds, step, isRoundDue);
    show(run, step);
    if (step.comparisons.length === 0) await rest(run, step);
  }
}

function ask(run: ChangeRun, isRoundDue: boolean): Promise<ChangeStep | undefined> {
  const { after = "", askedAt } = run.rounds;
  run.isWoken = false;
  return changeControl.advanceChange({
    change: run.change,
    after: isRoundDue ? after : undefined,
    answeredSince: askedAt,
    isCancelled: run.isCancelled || undefined,
  });
}

/** Read through a call, because a handler sets it while the caller awaits. */
function isWoken(run: ChangeRun): boolean {
  return run.isWoken;
}

async function perform(run: ChangeRun, { comparisons, attempts, attemptCount }: ChangeStep): Promise<void> {
  if (attemptCount === 0) run.failed.clear();
  for (const comparison of comparisons) await compareState(comparison);
  await inWindows(attempts, ATTEMPTS_AT_ONCE, async (attempt) => {
    const isDone = run.isCancelled || (await tryToPlan(attempt));
    if (isDone) run.failed.delete(attempt.key);
    else run.failed.add(attempt.key);
    // A new plan is news, also before the server's signal comes.
    if (isDone) run.isWoken = true;
  });
}

/** A new attempt starts a round at once. The pause doubles with each round in which none was added. */
function roundsAfter(rounds: Rounds, { attemptCount, after, askedAt }: ChangeStep, wasDue: boolean): Rounds {
  const known = { attemptCount, askedAt };
  if (attemptCount === 0 || (!wasDue && attemptCount > rounds.attemptCount)) return { ...NO_ROUNDS, ...known };
  if (!wasDue || after !== undefined) return { ...rounds, ...known, after };
  const pauseMs = Math.min(PAUSE_MS.first * 2 ** rounds.count, PAUSE_MS.longest);
  return { ...known, count: rounds.count + 1, nextAt: workflowNow() + pauseMs };
}

/** Returns on news, for the next round, or at the step's deadline. */
async function rest(run: ChangeRun, { attemptCount, waitMs = Infinity }: ChangeStep): Promise<void> {
  const untilRound = attemptCount === 0 ? Infinity : run.rounds.nextAt - workflowNow();
  const ms = Math.min(untilRound, waitMs);
  if (ms <= 0) return;
  if (ms === Infinity) await condition(() => run.isWoken);
  else await condition(() => run.isWoken, ms, named(ms === untilRound ? "wait for the next attempt" : "wait"));
}

function show(run: ChangeRun, step: ChangeStep): void {
  const nextAttempt = step.attemptCount > 0 && run.rounds.nextAt > workflowNow() ? run.rounds.nextAt : undefined;
  setCurrentDetails(changeDetails(run.change, step, { failed: run.failed, nextAttempt }));
}

/** Temporal's list shows how the change ended. */
async function end(run: ChangeRun, { status, reason = status }: ChangeStep): Promise<void> {
  if (status === "applied") return;
  if (status !== "cancelled") throw ApplicationFailure.nonRetryable(shortText(reason), NEEDS_ATTENTION);
  // A workflow can end as cancelled only on request. The server has sent that with this step.
  await condition(() => run.isCancelled);
  throw new CancelledFailure(shortText(reason));
}

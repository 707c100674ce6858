/** Carries out the decision to abort. Ends with a journalled outcome, or throws and is called again. */
import { refusalsLine } from "../../../plan/apply/compensation.ts";
import { differencesLine } from "../../../plan/apply/differences.ts";
import type { ProviderError } from "../../../providers/error.ts";
import { foreignEdits } from "./candidate.ts";
import { compensate, compensationOf } from "./compensate.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { finish, keepPending } from "./outcome.ts";
import { awaitLateCommit, cancelPending } from "./pending-commit.ts";
import { StepError, asRefusal, failureKind } from "./step-error.ts";
import { type WriteSession, tryLocks, withWriteSession } from "./write-session.ts";

export function undoDevice(attempt: DeviceAttempt): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    const refusal = attempt.job.timerLeftMs > 0 ? await cancelIfPossible(session) : undefined;
    await tryLocks(session, async (lockRefusal) => {
      const running = await session.readRunning();
      if (await isUndone(attempt, running)) return finishUndone(session, running, lockRefusal);
      if (willRollBack(attempt))
        throw new StepError("busy", `the commit is still pending${refusal === undefined ? "" : `: ${refusal}`}`);
      if (lockRefusal === undefined) return compensateAndFinish(session);
      throw new StepError(
        "busy",
        `cannot compensate: ${(await foreignEdits(session, running)) ?? attempt.describe(lockRefusal)}`,
      );
    });
  });
}

/** Only a commit with an id can be cancelled from another session. */
async function cancelIfPossible(session: WriteSession): Promise<string | undefined> {
  const { attempt } = session;
  // A device that refuses the read must still get its cancel.
  const running = await session.readRunning().catch(asRefusal);
  if ("tree" in running && (await attempt.held(running)) !== "previous") await keepPending(attempt, running);
  return attempt.progress.commitClass === "two-phase" ? cancelPending(session) : undefined;
}

/** Is the device's own rollback the way to undo the change? */
function isGuarded({ progress }: DeviceAttempt): boolean {
  return progress.commitClass !== "direct" && progress.state !== "confirmed" && progress.confirm !== "unanswered";
}

/** A device may acknowledge a cancel before it has rolled back, or without doing so. */
function willRollBack(attempt: DeviceAttempt): boolean {
  return isGuarded(attempt) && attempt.job.timerLeftMs > 0;
}

async function isUndone(attempt: DeviceAttempt, running: Snapshot): Promise<boolean> {
  const { progress, job } = attempt;
  if (progress.state === "intended") return true;
  const held = await attempt.held(running);
  // After a compensation, an overwritten secret may remain that no read shows.
  if (held === "previous") return progress.compensations === undefined;
  return held === "either" && isGuarded(attempt) && (progress.cancelled === true || job.timerLeftMs === 0);
}

async function finishUndone(
  session: WriteSession,
  running: Snapshot,
  lockRefusal: ProviderError | undefined,
): Promise<void> {
  const { attempt } = session;
  const { commit, commits, failure } = attempt.progress;
  const foreign = await foreignEdits(session, running);
  const isUnanswered = commits > 0 && (commit === "unanswered" || commit === "timed-out");
  if (isUnanswered) {
    awaitLateCommit(session);
    // The lock may be held by the session that sent the commit.
    if (lockRefusal !== undefined && foreign === undefined) throw lockRefusal;
  }
  if (foreign !== undefined) attempt.warn(`${foreign}; they were not discarded`);
  const isUncommitted = commits === 0 || (commit === "rejected" && commits === 1);
  const count = commits > 1 ? `The commit was sent ${commits} times` : undefined;
  await finish(attempt, { kind: isUncommitted ? "not-applied" : "rolled-back", running, says: [failure, count] });
}

async function compensateAndFinish(session: WriteSession): Promise<void> {
  const { attempt } = session;
  const rejection = await compensate(session).then(
    () => undefined,
    (error: unknown) => {
      if (failureKind(error) !== "failed") throw error;
      return attempt.describe(error);
    },
  );
  const running = await session.readRunning();
  await foreignEdits(session, running);
  const { operations: left, refused } = await compensationOf(attempt, running);
  const problems = [
    ...(refused.length === 0 ? [] : [`Not undone: ${refusalsLine(refused)}`]),
    ...(left.length === 0 ? [] : [`Compensation failed: ${rejection ?? differencesLine(left)}`]),
  ];
  const kind = problems.length === 0 ? "compensated" : "compensation-refused";
  await finish(attempt, { kind, running, mismatches: left, says: [attempt.progress.failure, ...problems] });
}

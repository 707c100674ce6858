/** Carries out the decision to abort. Ends with a journalled outcome, or throws and is called again. */
import type { FinalVerdict } from "../../../plan/apply/verdict.ts";
import type { ProviderError } from "../../../providers/error.ts";
import { foreignEdits } from "./candidate.ts";
import { compensate } from "./compensate.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { verdictOn } from "./evidence.ts";
import { finish, keepPending } from "./outcome.ts";
import { awaitLateCommit, cancelPending } from "./pending-commit.ts";
import { StepError, asRefusal, failureKind } from "./step-error.ts";
import { StoppedDaemonsError, readAfterWrite, undoOtherDaemons } from "./stopped-daemons.ts";
import { type WriteSession, tryLocks, withWriteSession } from "./write-session.ts";

export function undoDevice(attempt: DeviceAttempt): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    const refusal = attempt.job.timerLeftMs > 0 ? await cancelIfPossible(session) : undefined;
    await tryLocks(session, async (lockRefusal) => {
      const running = await readAfterWrite(session).catch((error: unknown) => {
        if (error instanceof StoppedDaemonsError) return undoOtherDaemons(session, error);
        throw error;
      });
      const verdict = await verdictOn(attempt, running);
      if (verdict.kind === "pending")
        throw new StepError("busy", `the commit is still pending${refusal === undefined ? "" : `: ${refusal}`}`);
      if (verdict.kind !== "compensate") return finishUndo(session, { verdict, running, lockRefusal });
      if (lockRefusal === undefined) return compensateAndFinish(session, running);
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
  if ("tree" in running && (await attempt.held(running)) !== "previous" && !attempt.progress.compensations)
    await keepPending(attempt, running);
  return attempt.progress.commitClass === "two-phase" ? cancelPending(session) : undefined;
}

interface Undone {
  readonly verdict: FinalVerdict;
  readonly running: Snapshot;
  readonly lockRefusal?: ProviderError | undefined;
}

async function finishUndo(session: WriteSession, { verdict, running, lockRefusal }: Undone): Promise<void> {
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
  const count = commits > 1 ? `The commit was sent ${commits} times` : undefined;
  await finish(attempt, { ...verdict, running, says: [failure, count, ...verdict.says] });
}

export async function compensateAndFinish(session: WriteSession, before: Snapshot): Promise<void> {
  const { attempt } = session;
  const rejection = await compensate(session, before).then(
    () => undefined,
    (error: unknown) => {
      if (failureKind(error) !== "failed") throw error;
      return attempt.describe(error);
    },
  );
  const running = await session.readRunning();
  const verdict = await verdictOn(attempt, running, { rejection });
  if (!("says" in verdict)) throw new StepError("busy", "the change is not undone yet");
  await finishUndo(session, { verdict, running });
}

/**
 * Resolves a device whose writes are no longer on record. It ends the plan's own pending commit and reads the result.
 * It never compensates: a later plan, which is lost too, may have asked for what the device holds.
 */
import { judgeAfterLoss } from "../../../plan/apply/judge-after-loss.ts";
import { foreignEdits } from "./candidate.ts";
import { MAX_COMMITS } from "./commit-change.ts";
import type { DeviceAttempt } from "./device-attempt.ts";
import { finish, keepPending } from "./outcome.ts";
import { awaitLateCommit } from "./pending-commit.ts";
import { saveAfterChange } from "./save.ts";
import { StepError, asRefusal, hasErrorTag } from "./step-error.ts";
import { type WriteSession, lockTargets, tryLocks, withReadSession, withWriteSession } from "./write-session.ts";
import { confirmPending } from "./confirm-device.ts";

const MAY_BE_UNSAVED = "the record of its save is lost; if the change is to stay, run tenure device save";

export function readAfterLoss(attempt: DeviceAttempt): Promise<void> {
  const isConfirmed = attempt.job.decision === "confirm";
  if (attempt.progress.operations === 0)
    return withReadSession(attempt, async ({ readRunning }) => {
      const kind = isConfirmed ? "applied" : "not-applied";
      await finish(attempt, { kind, says: ["nothing to write"], running: await readRunning() });
    });
  return withWriteSession(attempt, async (session) => {
    const hasNoTimer = attempt.job.timerLeftMs === 0 || (await endPendingCommit(session, isConfirmed));
    const { verdict, running } = await tryLocks(session, async (refusal) => {
      const live = await session.readRunning();
      const foreign = await foreignEdits(session, live);
      // The lock may belong to a pending commit, or to a session that is still writing.
      if (refusal !== undefined && (foreign === undefined || attempt.job.timerLeftMs > 0)) throw refusal;
      const held = await attempt.held(live);
      if (held !== "planned") awaitLateCommit(session);
      if (held !== "previous" && !hasNoTimer) throw new StepError("busy", "a commit may still be pending");
      const wasPending = attempt.progress.commit === "effective";
      const isDirect = attempt.progress.commitClass === "direct";
      return { verdict: judgeAfterLoss(attempt.base, { live, isConfirmed, wasPending, isDirect }), running: live };
    });
    if (verdict.kind === "applied" && isConfirmed)
      await attempt.report({ saving: await saveAfterChange(session, running) });
    else if (verdict.kind === "applied") attempt.warn(MAY_BE_UNSAVED);
    await finish(attempt, { ...verdict, running });
  });
}

/** Confirms it if that decision is on record, and cancels it otherwise. False: the device's timer may still run. */
async function endPendingCommit(session: WriteSession, isConfirmed: boolean): Promise<boolean> {
  const { attempt, writer } = session;
  const { commitClass, device, lost } = attempt.progress;
  const running = await session.readRunning();
  if ((await attempt.held(running)) === "previous") return false;
  await keepPending(attempt, running);
  // A self-guarded commit is confirmed before the decision.
  if (commitClass !== "two-phase") return isConfirmed;
  if (isConfirmed)
    return tryLocks(session, (refusal) => confirmPending(session, refusal), "candidate").then(() => true);
  const cancel = writer.confirmedCommit?.cancel;
  if (cancel === undefined || lost?.writer === undefined) return false;
  // Many servers answer a cancel with nothing pending only with `operation-failed`. The caller then needs the running
  // lock, which RFC 6241, 7.5, denies during a confirmed commit.
  const mayLockTell = lockTargets(session).includes("running") && attempt.progress.pendingBlocksLock !== false;
  let isDefinite = true;
  for (let commit = 1; commit <= MAX_COMMITS; commit += 1) {
    await attempt.fence("undo");
    const reply = await cancel(`${lost.writer}/${device}/${String(commit)}`).catch(asRefusal);
    if (!("kind" in reply)) isDefinite &&= mayLockTell && hasErrorTag(reply, ["operation-failed"]);
    // The rollback may take a moment, so only a read of the previous state ends the wait.
    else if (reply.kind === "done") return attempt.report({ cancelled: true }).then(() => false);
  }
  return isDefinite && attempt.progress.cancelled !== true;
}

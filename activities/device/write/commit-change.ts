/** The write sequence of each commit class, up to the decision. */
import type { CommitClass } from "../../../plan/device/write-rules.ts";
import { type ProviderError, ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import type { Change } from "../../../providers/write.ts";
import { compensate } from "./compensate.ts";
import type { DeviceAttempt } from "./device-attempt.ts";
import { awaitLateCommit, cancelPending, pendingId, sendConfirm } from "./pending-commit.ts";
import { withStagedChange } from "./preflight.ts";
import { StepError, failureKind, isTimeout } from "./step-error.ts";
import { verifyBeside, verifyRead } from "./verify.ts";
import { type WriteSession, lockTargets, withWriteSession } from "./write-session.ts";

const MAX_COMMITS = 2;

/** The steps after the commit, in the session that sent it and under its locks. */
const AFTER_COMMIT: Readonly<Record<CommitClass, (session: WriteSession) => Promise<void>>> = {
  // All two-phase devices are verified later. Where a lock-out is likely, this session can still end it at once.
  "two-phase": async (session) => {
    if (session.attempt.base.operations.some(({ impact }) => impact === "management-path"))
      await undoingOnError(session, cancelPending, () => verifyBeside(session));
  },
  "self-guarded": (session) =>
    undoingOnError(session, cancelPending, async () => {
      await verifyBeside(session);
      const reply = await sendConfirm(session);
      if (reply.kind !== "done") throw new StepError("failed", reply.message);
    }),
  direct: (session) => undoingOnError(session, compensate, () => verifyBeside(session)),
};

export async function writeDevice(attempt: DeviceAttempt): Promise<void> {
  const { state, commitClass, commit, failure } = attempt.progress;
  if (state === "confirmed" || (commitClass === "two-phase" && commit === "effective")) return;
  // The change itself may have ended the session, and the device rolled back because of that. It is not repeated.
  if (state !== "intended" && commitClass === "self-guarded")
    throw new StepError(
      "failed",
      `the session was lost before the commit was confirmed${failure === undefined ? "" : `: ${failure}`}`,
    );
  await withWriteSession(attempt, async (session) => {
    if (state !== "intended" && (await tookEffect(session))) return;
    await withStagedChange(session, async (change) => {
      await sendCommit(session, change);
      await AFTER_COMMIT[commitClass](session);
    });
  });
}

/** Reads back a commit of an earlier attempt. False: it did not take effect and may be repeated. */
async function tookEffect(session: WriteSession): Promise<boolean> {
  const { attempt } = session;
  const { commit, commits, failure = "the commit was not answered" } = attempt.progress;
  const running = await session.readRunning();
  const held = await attempt.held(running);
  if (held === "planned" || commit === "effective") {
    await verifyRead(attempt, running, "unlocked");
    return true;
  }
  if (held !== "previous") throw new StepError("failed", failure);
  awaitLateCommit(session);
  if (commit !== "unanswered" || commits >= MAX_COMMITS) throw new StepError("failed", failure);
  await cancelPending(session);
  return false;
}

async function sendCommit(session: WriteSession, change: Change): Promise<void> {
  const { attempt, writer } = session;
  await attempt.fence("commit");
  const seconds = Math.ceil(attempt.job.timing.confirmWindowMs / 1000);
  const timer = attempt.progress.commitClass === "direct" ? undefined : { seconds, id: pendingId(attempt) };
  try {
    const reply = await writer.commit(change, timer);
    attempt.noteWarnings(reply);
    if (lockTargets(session).length === 0 && reply.conditional !== true)
      attempt.warn("unguarded: written without a lock or entity-tag; the device was read right before the write");
  } catch (error) {
    if (isProviderError(error)) await recordFailedCommit(session, error);
    throw error;
  }
  await attempt.report({ commit: "effective" });
}

async function recordFailedCommit(session: WriteSession, error: ProviderError): Promise<void> {
  const { attempt } = session;
  if (error.code === ProviderErrorCode.OutcomeUnknown) {
    if (isTimeout(error)) await attempt.report({ commit: "timed-out" });
    else if (error.reports.length > 0) await attempt.report({ commit: "rejected" });
    return;
  }
  if (!error.retryable && error.code !== ProviderErrorCode.Cancelled) {
    await attempt.report({ commit: "rejected" });
    if (!(await isUnchangedAfterRejection(session).catch(() => false))) return;
  }
  const commits = attempt.progress.commits - 1;
  await attempt.report({ commits, state: commits === 0 ? "intended" : "sent" });
}

/** Some devices start the timer of a commit that they reject, and some apply a part of it. */
async function isUnchangedAfterRejection(session: WriteSession): Promise<boolean> {
  await cancelPending(session);
  const held = await session.attempt.held(await session.readRunning());
  return held === "previous" || held === "either";
}

/** After a lock-out, the open session is the only way to undo the change. The abort checks the result from a new login. */
async function undoingOnError(
  session: WriteSession,
  undo: (session: WriteSession) => Promise<unknown>,
  work: () => Promise<void>,
): Promise<void> {
  try {
    await work();
  } catch (error) {
    await undo(session).catch(() => undefined);
    throw new StepError(failureKind(error) === "expired" ? "expired" : "failed", session.attempt.describe(error));
  }
}

/** Sends the commit of a change and journals what the device's answers prove. */
import { UNGUARDED_WRITE, lacksLocks } from "../../../plan/text/device-limits.ts";
import type { DeviceFacts } from "../../../contract/transaction-record.ts";
import { isProvable } from "../../../plan/apply/judge-outcome.ts";
import { differencesFromBefore } from "../../../plan/apply/side-effects.ts";
import { verifyExpected } from "../../../plan/apply/verify-change.ts";
import { type PartAnswer, type WriteEnd, authorshipRuns } from "../../../plan/apply/write-answers.ts";
import { type ProviderError, ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import type { Change } from "../../../providers/write.ts";
import { commandJournal } from "./cli-journal.ts";
import { compensate } from "./compensate.ts";
import type { DeviceAttempt } from "./device-attempt.ts";
import { freshAnswer } from "./fresh-answer.ts";
import { cancelPending, pendingId } from "./pending-commit.ts";
import { StepError, hasErrorTag, isTimeout } from "./step-error.ts";
import { firstReadFacts } from "./verify.ts";
import { type WriteSession, lockTargets } from "./write-session.ts";

/** Returns if the device accepted the change or shows it, with its answers to deletes that found nothing. */
export async function sendCommit(session: WriteSession, change: Change): Promise<readonly string[]> {
  const { attempt, writer } = session;
  await attempt.fence("commit");
  const seconds = Math.ceil(attempt.job.timing.confirmWindowMs / 1000);
  const onStart = (commitId: string): Promise<void> => freshAnswer(() => attempt.report({ commitId }));
  const timer = attempt.progress.commitClass === "direct" ? undefined : { seconds, id: pendingId(attempt), onStart };
  const parts: PartAnswer[] = [];
  const onProgress = commandJournal(attempt, (commands) => attempt.report({ commands }));
  try {
    const reply = await writer.commit({ ...change, onProgress, onAnswer: (part) => parts.push(part) }, timer);
    attempt.noteWarnings(reply);
    const isUnguarded = lockTargets(session).length === 0 && reply.conditional !== true;
    if (isUnguarded && !lacksLocks(attempt.device.provider)) attempt.warn(UNGUARDED_WRITE);
  } catch (error) {
    if (!isProviderError(error)) throw error;
    await afterFailedCommit(session, error, parts);
    warnOfIgnoredError(attempt, attempt.describe(error));
    // The error was journalled with the rejection, and is now only a warning.
    await attempt.report({ commit: "effective", failure: "", ...answerFacts(attempt, [], "accepted") });
    return [];
  }
  await attempt.report({ commit: "effective", ...answerFacts(attempt, parts, "accepted") });
  return parts.flatMap(({ message }) => message ?? []);
}

export function warnOfIgnoredError(attempt: DeviceAttempt, error: string): void {
  attempt.warn(
    `the device answered with an error, but shows the change, which may be stored and not in effect: ${error}`,
  );
}

function answerFacts(
  { base, progress }: DeviceAttempt,
  parts: readonly PartAnswer[],
  end: WriteEnd,
): Pick<DeviceFacts, "authorship"> {
  return progress.commits === 1 ? { authorship: authorshipRuns(base.operations, parts, end) } : {};
}

/** Returns only if a `direct` device shows the whole change despite an error that left its outcome open. */
async function afterFailedCommit(
  session: WriteSession,
  error: ProviderError,
  parts: readonly PartAnswer[],
): Promise<void> {
  const { attempt } = session;
  const { commitClass, commits } = attempt.progress;
  const isOpen = error.code === ProviderErrorCode.OutcomeUnknown;
  if (isOpen && (isTimeout(error) || error.reports.length === 0)) {
    const commit = isTimeout(error) ? "timed-out" : "unanswered";
    await attempt.report({ commit, ...answerFacts(attempt, parts, "unanswered") });
    throw error;
  }
  if (error.retryable || error.code === ProviderErrorCode.Cancelled) throw await uncounted(attempt, error);

  const isConflict = commitClass === "direct" && commits === 1 && (await wasPreempted(session, error));
  const facts = answerFacts(attempt, parts, isConflict ? (isOpen ? "partial-conflict" : "conflict") : "refused");
  const failure = isConflict
    ? new StepError("stale", `another client changed the device first: ${attempt.describe(error)}`)
    : error;
  await attempt.report({ commit: "rejected", failure: attempt.describe(failure), ...facts });
  if (facts.authorship?.every(({ kind }) => kind === "unwritten")) throw await uncounted(attempt, failure);
  if (!isOpen && (await isUnchangedAfterRejection(session).catch(() => false))) throw await uncounted(attempt, failure);
  if (commitClass !== "direct") throw failure;

  // A part of the change may block new logins, so this session may be the only way to undo it.
  const running = await session.readRunning().catch(() => undefined);
  if (running === undefined) throw failure;
  // The journal keeps no answers of a repeated commit, but a secret that it refused is not written either.
  const answers = authorshipRuns(attempt.base.operations, parts, "refused");
  const isShown = (await attempt.held(running)) === "planned" && isProvable(attempt.base, answers);
  if (isOpen && !isConflict && isShown && verifyExpected(attempt.base, running).mismatches.length === 0) return;
  // Without a lock, the cause of the error may be another client's edit, which this read would show as ours.
  // On a CLI device, only this read shows the lines that the write erased.
  if (lockTargets(session).length > 0 || attempt.base.section.cli !== undefined)
    await attempt.report(await firstReadFacts(attempt, running));
  await compensate(session, running).catch((cause: unknown) => {
    attempt.warn(
      `a part of the change took effect and may block management access; its undo in the open session failed: ${attempt.describe(cause)}`,
    );
  });
  throw failure instanceof StepError ? failure : new StepError("failed", attempt.describe(error));
}

/** With such an error-app-tag, or on an unchanged device, these errors mean a violated constraint (RFC 7950, 15). */
async function wasPreempted(session: WriteSession, error: ProviderError): Promise<boolean> {
  const { attempt, readRunning } = session;
  // Some devices let their CLI ignore a lock, so `data-exists` counts under one too.
  if (lockTargets(session).length > 0 && hasErrorTag(error, ["data-missing"])) return false;
  if (!hasErrorTag(error, ["data-exists", "data-missing", "ALREADY_EXISTS"])) return false;
  if (error.reports.some(({ appTag }) => appTag === "instance-required" || appTag === "missing-choice")) return false;
  const running = await readRunning().catch(() => undefined);
  if (running === undefined) return true;
  // The outcome compares this read with desired state, so that the device is no longer called in sync.
  await attempt.report({ seen: await attempt.keep(running) });
  return differencesFromBefore(attempt.base, running).length > 0;
}

/** The latest commit changed nothing. Returns the error to throw. */
async function uncounted(attempt: DeviceAttempt, error: Error): Promise<Error> {
  const commits = attempt.progress.commits - 1;
  await attempt.report(commits === 0 ? { commits, state: "intended", authorship: [] } : { commits, state: "sent" });
  return error;
}

/** Some devices start the timer of a commit that they reject, and some apply a part of it. */
async function isUnchangedAfterRejection(session: WriteSession): Promise<boolean> {
  const { attempt } = session;
  const isDirect = attempt.progress.commitClass === "direct";
  try {
    const running = await session.readRunning();
    const held = await attempt.held(running);
    // Any other difference of a `direct` device is named in its outcome.
    if (held === "previous" || held === "either")
      return !isDirect || differencesFromBefore(attempt.base, running).length === 0;
    if (!isDirect) await attempt.report({ seen: await attempt.keep(running) });
    return false;
  } finally {
    await cancelPending(session);
  }
}

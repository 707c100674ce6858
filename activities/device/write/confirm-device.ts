/** Carries out the decision to confirm. Ends with a journalled outcome, or throws and is called again. */
import { isUndoingRest } from "../../../contract/transaction-record.ts";
import { isPartlyRolledBack } from "../../../plan/apply/judge-outcome.ts";
import type { FinalVerdict } from "../../../plan/apply/verdict.ts";
import { isLesson } from "../../../plan/device/device-memory.ts";
import type { ProviderError } from "../../../providers/error.ts";
import { learnedFromWrite } from "../../../server/inventory/devices/behaviour/learned-behaviour.ts";
import {
  unconfirmedSecretsText,
  withoutAcknowledgement,
} from "../../../server/inventory/devices/behaviour/unconfirmed-secrets.ts";
import { foreignEdits } from "./candidate.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { verdictOn } from "./evidence.ts";
import { finish, keepPending } from "./outcome.ts";
import { lockShowsNonePending, sendConfirm } from "./pending-commit.ts";
import { saveAfterChange, warnIfUnsaved } from "./save.ts";
import { StepError } from "./step-error.ts";
import { compensateAndFinish } from "./undo-device.ts";
import { type WriteSession, tryLocks, withWriteSession } from "./write-session.ts";

export function confirmDevice(attempt: DeviceAttempt): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    if (attempt.job.timerLeftMs > 0 && !isUndoingRest(attempt.progress))
      await tryLocks(session, (refusal) => confirmPending(session, refusal), "candidate");
    await readBack(session);
  });
}

/** Returns only if the commit is confirmed or the change is gone. */
export async function confirmPending(session: WriteSession, lockRefusal: ProviderError | undefined): Promise<void> {
  const { attempt } = session;
  const running = await session.readRunning();
  if ((await attempt.held(running)) === "previous") return;
  // The confirming commit also commits the candidate.
  const foreign = await foreignEdits(session, running);
  const holder = lockRefusal === undefined || isInUse(lockRefusal) ? undefined : attempt.describe(lockRefusal);
  const obstacle = foreign === undefined ? holder : `${foreign}. Discard them on the device`;
  const mayBeConfirmed = attempt.progress.confirm === "unanswered";
  const reply = obstacle === undefined ? await sendConfirm(session) : ({ kind: "refused", message: obstacle } as const);
  if (reply.kind === "done") return;
  if (reply.kind === "not-pending" && isPartlyRolledBack(attempt.base, running)) return;
  if (mayBeConfirmed && (reply.kind === "not-pending" || (await lockShowsNonePending(session)))) return;
  await keepPending(attempt, running);
  throw new StepError("busy", `not confirmed: ${reply.message}`);
}

/** Some servers grant no lock at all while a commit is pending. Any other refusal may mean an edit that we cannot see. */
function isInUse({ reports }: ProviderError): boolean {
  return reports.some(({ tag }) => tag === "in-use");
}

async function readBack(session: WriteSession): Promise<void> {
  const { attempt } = session;
  const running = await session.readRunning();
  if (attempt.progress.state !== "confirmed" && isPartlyRolledBack(attempt.base, running))
    await attempt.report({ cancelled: true, failure: "the device rolled back before Tenure could confirm" });
  if (isUndoingRest(attempt.progress)) return compensateAndFinish(session, running);
  const verdict = await verdictOn(attempt, running);
  if (!("says" in verdict)) throw new StepError("busy", "the commit is still pending");
  if (verdict.kind === "applied") return finishApplied(session, running, verdict);
  const { trouble } = attempt.progress;
  const isGone = verdict.kind !== "unknown";
  if (isGone) await tryLocks(session, () => foreignEdits(session, running));
  const cause = isGone && trouble ? `Last error: ${trouble}` : undefined;
  await finish(attempt, { ...verdict, running, says: [...verdict.says, cause] });
}

async function finishApplied(session: WriteSession, running: Snapshot, verdict: FinalVerdict): Promise<void> {
  const { attempt } = session;
  const saving = await saveAfterChange(session, running);
  if (saving.kind === "failed" && attempt.progress.saving === undefined) {
    // The cause may be a reboot, which loses the change too. If the session is gone, the next attempt reads back first.
    await attempt.report({ state: "confirmed", saving });
    if ((await attempt.held(await session.readRunning())) === "previous") return readBack(session);
  }
  if (attempt.progress.login === "before")
    attempt.warn("the next credentials no longer work, so Tenure keeps the earlier ones");
  warnIfUnsaved(attempt, saving);
  await attempt.report({ state: "confirmed", saving });
  const shown = learnedFromWrite(attempt.base, running.tree);
  const lesson = attempt.progress.secretsUnconfirmed === true ? withoutAcknowledgement(attempt.base, shown) : shown;
  // Through the transaction journal, because recording it needs the graph.
  const [learned] = isLesson(lesson) ? await attempt.services.owner.putDocuments([JSON.stringify(lesson)]) : [];
  if (learned !== undefined) await attempt.report({ learned });
  const doubt = unconfirmedSecretsText(attempt.device.name, lesson.unconfirmedSecrets);
  await finish(attempt, { ...verdict, running, says: [...verdict.says, doubt] });
}

/** Carries out the decision to confirm. Ends with a journalled outcome, or throws and is called again. */
import { differencesLine } from "../../../plan/apply/differences.ts";
import { verifyExpected } from "../../../plan/apply/verify-change.ts";
import { isLesson } from "../../../plan/device/device-memory.ts";
import type { Operation } from "../../../plan/operation.ts";
import type { ProviderError } from "../../../providers/error.ts";
import { lessonOfWrite } from "../../lessons.ts";
import { foreignEdits } from "./candidate.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { finish, keepPending } from "./outcome.ts";
import { sendConfirm } from "./pending-commit.ts";
import { saveAfterChange } from "./save.ts";
import { StepError } from "./step-error.ts";
import { type WriteSession, tryLocks, withWriteSession } from "./write-session.ts";

export function confirmDevice(attempt: DeviceAttempt): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    if (attempt.job.timerLeftMs > 0)
      await tryLocks(session, (refusal) => confirmPending(session, refusal), "candidate");
    await readBack(session);
  });
}

/** Returns only if the commit is confirmed or the change is gone. */
async function confirmPending(session: WriteSession, lockRefusal: ProviderError | undefined): Promise<void> {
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
  if (mayBeConfirmed && (reply.kind === "not-pending" || (await lockShowsNonePending(session)))) return;
  await keepPending(attempt, running);
  throw new StepError("busy", `not confirmed: ${reply.message}`);
}

/** Some servers grant no lock at all while a commit is pending. Any other refusal may mean an edit that we cannot see. */
function isInUse({ reports }: ProviderError): boolean {
  return reports.some(({ tag }) => tag === "in-use");
}

async function lockShowsNonePending(session: WriteSession): Promise<boolean> {
  if (session.attempt.progress.pendingBlocksLock !== true) return false;
  return tryLocks(session, (refusal) => Promise.resolve(refusal === undefined), "running");
}

/** `<ok/>` proves nothing: some servers answer it after they have rolled back. */
async function readBack(session: WriteSession): Promise<void> {
  const { attempt } = session;
  const { base, progress, job, device } = attempt;
  const running = await session.readRunning();
  const held = await attempt.held(running);
  const { mismatches } = verifyExpected(base, running);
  const isUnproven = held === "either" && progress.state !== "confirmed" && job.timerLeftMs === 0;
  if (held === "previous" || (isUnproven && progress.confirm !== "unanswered")) {
    await tryLocks(session, () => foreignEdits(session, running));
    const cause =
      job.progress.state === "confirmed"
        ? "lost the change, perhaps in a reboot,"
        : "rolled back before Tenure could confirm,";
    const says = [
      `${device.name} ${cause} and has its previous configuration`,
      progress.trouble && `Last error: ${progress.trouble}`,
    ];
    await finish(attempt, { kind: "rolled-back", running, says });
  } else if (isUnproven) {
    await finish(attempt, {
      kind: "unknown",
      running,
      says: ["the confirm was not answered, and a read cannot show which secret is in effect"],
    });
  } else if (held === "neither") {
    const says = [
      `${device.name} matches neither the plan nor its previous configuration: ${differencesLine(mismatches)}`,
    ];
    await finish(attempt, { kind: "unknown", running, mismatches, says });
  } else {
    await finishApplied(session, running, mismatches);
  }
}

async function finishApplied(
  session: WriteSession,
  running: Snapshot,
  mismatches: readonly Operation[],
): Promise<void> {
  const { attempt } = session;
  const saving = await saveAfterChange(session);
  if (saving.kind === "failed" && attempt.progress.saving === undefined) {
    // The cause may be a reboot, which loses the change too. If the session is gone, the next attempt reads back first.
    await attempt.report({ state: "confirmed", saving });
    if ((await attempt.held(await session.readRunning())) === "previous") return readBack(session);
  }
  if (saving.kind !== "saved") attempt.warn(saving.message);
  await attempt.report({ state: "confirmed", saving });
  const lesson = lessonOfWrite(attempt.base, running.tree);
  if (isLesson(lesson)) await attempt.services.owner.teach(attempt.device.id, lesson);
  const says =
    mismatches.length === 0
      ? []
      : [`out-of-band change to ${differencesLine(mismatches)}; kept, and reported as drift`];
  await finish(attempt, { kind: "applied", running, mismatches, says });
}

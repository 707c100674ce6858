/** Preflight: everything that can be checked without a commit. A write repeats it under the locks that it commits with. */
import { changesSince, rebased } from "../../../plan/apply/verify-change.ts";
import { unmanagedStaleness } from "../../../plan/device/scope/unmanaged-guard.ts";
import { COMMIT_CLASSES, isSequenceApproved } from "../../../plan/device/write-sequence.ts";
import { type Change, commitClassOf, isOtherCommandsError } from "../../../providers/write.ts";
import { staleReasons } from "../../../server/delivery/plans/staleness/device-changes.ts";
import { refuseOtherModules } from "../device-documents.ts";
import { checkStaged, discardOwn, discardingOnError, foreignEdits, stage } from "./candidate.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { refuseNewSessionRisk } from "./session-check.ts";
import { hasOtherUnmanaged } from "./other-unmanaged.ts";
import { StepError } from "./step-error.ts";
import {
  type ReadSession,
  type WriteSession,
  lockTargets,
  tryLocks,
  withReadSession,
  withWriteSession,
} from "./write-session.ts";
import { fewReasons, reasonsLine } from "../../../plan/review/reason.ts";

export function preflight(attempt: DeviceAttempt): Promise<void> {
  if (attempt.progress.operations > 0)
    return withWriteSession(attempt, (session) =>
      withStagedChange(session, () => discardOwn(session, { rehearsed: true })),
    );
  // Only a write session shows whether the device saves each commit by itself.
  return attempt.progress.savesOnly
    ? withWriteSession(attempt, readUnchanged)
    : withReadSession(attempt, readUnchanged);
}

async function readUnchanged({ attempt, connection, readRunning }: ReadSession): Promise<void> {
  refuseOtherModules(attempt.device, connection);
  const running = await readRunning();
  await refuseStale(attempt, running);
  await attempt.report({ seen: await attempt.keep(running) });
}

/** Locks the device, refuses a stale plan, stages the change, and calls `next` while the locks are held. */
export async function withStagedChange(session: WriteSession, next: (change: Change) => Promise<void>): Promise<void> {
  const { attempt, writer, connection } = session;
  refuseOtherModules(attempt.device, connection);
  refuseLowerClass(session);
  refuseOtherCredentials(attempt);
  refuseUnapprovedSequence(session);
  await tryLocks(session, async (refusal) => {
    if (refusal?.retryable === false) throw refusal;
    const running = await session.readRunning();
    // A modified candidate is one reason for a refused lock, and the edit may be our own.
    const foreign = await foreignEdits(session, running);
    if (refusal !== undefined)
      throw foreign === undefined ? refusal : new StepError("busy", `${refusal.message}; ${foreign}`);
    await refuseStale(attempt, running);
    if (foreign !== undefined) throw new StepError("stale", `${foreign}; nothing was discarded, nothing sent`);
    await rebase(attempt, running);
    await refuseNewSessionRisk(session);
    const change = await approvedChange(attempt, running);
    if (writer.candidate !== undefined) await attempt.fence("edit");
    await discardingOnError(session, async () => {
      await stageApproved(session, change);
      if (!repeatsRehearsal(session)) await checkStaged(session, attempt.base);
      await next(change);
    });
  });
}

/**
 * Preflight has read the result of this edit on this configuration. Should it differ now, the verification fails and
 * the device rolls back.
 */
function repeatsRehearsal(session: WriteSession): boolean {
  const { rehearsed, before, commits, commitClass } = session.attempt.progress;
  const isSameEdit = rehearsed === true && before === undefined && commits === 0;
  return isSameEdit && commitClass === "two-phase" && lockTargets(session).includes("candidate");
}

function refuseLowerClass({ attempt: { progress, base, job }, writer }: WriteSession): void {
  const offered = commitClassOf(writer, base.profile);
  if (COMMIT_CLASSES.indexOf(offered) <= COMMIT_CLASSES.indexOf(progress.commitClass)) return;
  throw new StepError(
    "stale",
    `the plan was approved for commit class ${progress.commitClass}, but the device is ${offered}. Run: tenure plan refresh ${job.plan}`,
  );
}

function refuseOtherCredentials({ approved, device, job }: DeviceAttempt): void {
  const planned = approved.section.credentials?.before ?? device.credentials;
  if (planned === device.credentials) return;
  throw new StepError(
    "stale",
    `the plan replaces the credentials ${planned}, but the device now has ${device.credentials}. Run: tenure plan refresh ${job.plan}`,
  );
}

function refuseUnapprovedSequence({ attempt: { base, job }, writer }: WriteSession): void {
  // Plans of earlier versions state gNMI's two Sets only in their profile.
  const implied = base.profile.options?.["setFirst"] === undefined ? undefined : "ordered";
  if (isSequenceApproved(writer.sequence, base.section.write?.sequence ?? implied)) return;
  const how = writer.sequence === "ordered" ? "its change as several requests" : "its deletes as a separate commit";
  throw new StepError("stale", `the plan was not approved for sending ${how}. Run: tenure plan refresh ${job.plan}`);
}

/** A section without a list of commands allows none. */
async function approvedChange(attempt: DeviceAttempt, running: Snapshot): Promise<Change> {
  const change = await attempt.change(attempt.base.operations, running);
  const { commands = [], written } = attempt.approved.section.cli ?? {};
  return { ...change, commands, written };
}

async function stageApproved(session: WriteSession, change: Change): Promise<void> {
  try {
    await stage(session, change);
  } catch (error) {
    if (!isOtherCommandsError(error)) throw error;
    throw new StepError("stale", `${error.message}. Run: tenure plan refresh ${session.attempt.job.plan}`);
  }
}

async function refuseStale(attempt: DeviceAttempt, running: Snapshot): Promise<void> {
  const { approved: base, device, job } = attempt;
  const reasons = [
    ...staleReasons({ ...running, base, device, unrelated: job.unrelated }),
    ...fewReasons(unmanagedStaleness(base, running.read).map(({ message }) => ({ code: "stale", message }))),
  ];
  if (reasons.length === 0) return;
  await attempt.report({ seen: await attempt.keep(running) });
  throw new StepError("stale", reasonsLine(reasons), reasons[0]?.code);
}

/**
 * Unrelated changes that the plan allows become part of the state to verify against, and to return to. A read with
 * other unmanaged nodes is kept too, so that the write is not taken for their cause.
 */
async function rebase(attempt: DeviceAttempt, running: Snapshot): Promise<void> {
  const { base, approved, job } = attempt;
  const hasChanged = job.unrelated !== "refuse" && changesSince(base, base.planned, running).length > 0;
  if (!hasChanged && !(await hasOtherUnmanaged(attempt, running))) return;
  await attempt.report({ before: await attempt.keep(running) });
  if (hasChanged) attempt.base = rebased(approved, running.tree);
}

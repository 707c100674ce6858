/** Undoes a committed change by writing its inverse. */
import { type Compensation, planCompensation } from "../../../plan/apply/compensation.ts";
import { rebased } from "../../../plan/apply/verify-change.ts";
import { discardingOnError, foreignEdits, stage } from "./candidate.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { StepError } from "./step-error.ts";
import type { WriteSession } from "./write-session.ts";

/** A device that keeps the change through this many inverse writes gets no more. */
const MAX_COMPENSATIONS = 4;

export async function compensationOf(attempt: DeviceAttempt, live: Snapshot): Promise<Compensation> {
  const made = new Set(attempt.progress.madeUnmanaged);
  const unmanaged = { deleted: attempt.deletedUnmanaged, live: live.unmanaged.filter((path) => !made.has(path)) };
  return planCompensation(attempt.base, { live, unmanaged, written: await attempt.observed(attempt.progress.written) });
}

/** Needs the locks. Safe to repeat: the inverse is derived from a new read each time. */
export async function compensate(session: WriteSession): Promise<void> {
  const { attempt, writer } = session;
  const { compensations = 0 } = attempt.progress;
  const running = await session.readRunning();
  const { operations } = await compensationOf(attempt, running);
  if (operations.length === 0) return;
  if (compensations >= MAX_COMPENSATIONS)
    throw new StepError("failed", `${compensations} attempts to undo the change had no effect`);
  const foreign = await foreignEdits(session, running);
  if (foreign !== undefined) throw new StepError("busy", `cannot compensate while ${foreign}`);
  const change = await attempt.change(operations, running);
  await attempt.fence("undo");
  await attempt.report({ compensations, commit: "effective" });
  await discardingOnError(session, async () => {
    await stage(session, change, rebased({ ...attempt.base, operations }, running.tree));
    await attempt.report({ compensations: compensations + 1 });
    attempt.noteWarnings(await writer.commit(change));
  });
}

/** Undoes a committed change by writing its inverse. */
import { rebased } from "../../../plan/apply/verify-change.ts";
import type { Operation } from "../../../plan/operation.ts";
import { discardingOnError, foreignEdits, stage } from "./candidate.ts";
import type { Snapshot } from "./device-attempt.ts";
import { verdictOn } from "./evidence.ts";
import { awaitLateCommit } from "./pending-commit.ts";
import { StepError, hasErrorTag } from "./step-error.ts";
import type { WriteSession } from "./write-session.ts";

/** A device that keeps the change through this many inverse writes gets no more. */
const MAX_COMPENSATIONS = 4;

/** Needs the locks and a read under them. Safe to repeat: the inverse is derived from a new read each time. */
export async function compensate(session: WriteSession, running: Snapshot): Promise<void> {
  const { attempt } = session;
  const verdict = await verdictOn(attempt, running);
  if (verdict.kind !== "compensate") return;
  const { operations, unseen } = verdict;
  // An unanswered commit has arrived only if the device shows all of it.
  if (unseen.length === 0) await attempt.report({ commit: "effective" });
  if (operations.length > 0) await writeInverse(session, operations, running);
  if (unseen.length === 0) return;
  awaitLateCommit(session);
  // A separate request, so that a device that refuses it still gets the rest undone.
  await writeInverse(session, unseen, operations.length === 0 ? running : await session.readRunning()).catch(
    (error: unknown) => {
      if (!hasErrorTag(error, ["data-missing", "NOT_FOUND"])) throw error;
    },
  );
  await attempt.report({ unseenUndone: true });
}

async function writeInverse(session: WriteSession, operations: readonly Operation[], running: Snapshot): Promise<void> {
  const { attempt, writer } = session;
  const { compensations = 0 } = attempt.progress;
  if (compensations >= MAX_COMPENSATIONS)
    throw new StepError("failed", `${compensations} attempts to undo the change had no effect`);
  const foreign = await foreignEdits(session, running);
  if (foreign !== undefined) throw new StepError("busy", `cannot compensate while ${foreign}`);
  const change = await attempt.change(operations, running);
  await attempt.fence("undo");
  if (compensations === 0) await attempt.report({ compensations, seen: await attempt.keep(running) });
  await discardingOnError(session, async () => {
    await stage(session, change, rebased({ ...attempt.base, operations }, running.tree));
    await attempt.report({ compensations: compensations + 1 });
    attempt.noteWarnings(await writer.commit(change));
  });
}

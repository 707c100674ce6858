/** Undoes a committed change by writing its inverse. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { rebased } from "../../../plan/apply/verify-change.ts";
import type { Operation } from "../../../plan/operation.ts";
import { checkStaged, discardingOnError, foreignEdits, stage } from "./candidate.ts";
import { undoLines } from "./cli-undo.ts";
import type { Snapshot } from "./device-attempt.ts";
import { verdictOn } from "./evidence.ts";
import { freshAnswer } from "./fresh-answer.ts";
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
  // A rejection stays in the journal: after a crash, it is the only sign that a secret was refused.
  const wasRejected = attempt.progress.commit === "rejected";
  // Unless the device shows all of an unanswered commit, a part of it may still be on its way.
  if (!wasRejected && (await attempt.held(running)) === "planned") await attempt.report({ commit: "effective" });
  const dialect = dialectOf(attempt.base.schema);
  if (dialect !== undefined) return undoLines(session, dialect, running);
  if (operations.length > 0) await countedInverse(session, operations, running);
  if (unseen.length === 0) return;
  awaitLateCommit(session);
  // A separate request, so that a device that refuses it still gets the rest undone.
  const read = operations.length === 0 ? running : await session.readRunning();
  const isDone = await countedInverse(session, unseen, read).then(() => true, ifMissing);
  // One missing node fails an atomic request whole.
  if (!isDone && unseen.length > 1)
    for (const each of unseen) await writeInverse(session, [each], await session.readRunning()).catch(ifMissing);
  await attempt.report({ unseenUndone: true });
}

function ifMissing(error: unknown): false {
  if (hasErrorTag(error, ["data-missing", "NOT_FOUND"])) return false;
  throw error;
}

async function countedInverse(
  session: WriteSession,
  operations: readonly Operation[],
  running: Snapshot,
): Promise<void> {
  const { attempt } = session;
  const { compensations = 0 } = attempt.progress;
  if (compensations >= MAX_COMPENSATIONS)
    throw new StepError("failed", `${compensations} attempts to undo the change had no effect`);
  await writeInverse(session, operations, running, compensations + 1);
}

/** `count` is journalled as the number of inverse writes before this one leaves. */
async function writeInverse(
  session: WriteSession,
  operations: readonly Operation[],
  running: Snapshot,
  count?: number,
): Promise<void> {
  const { attempt, writer } = session;
  const foreign = await foreignEdits(session, running);
  if (foreign !== undefined) throw new StepError("busy", `cannot compensate while ${foreign}`);
  const change = await attempt.change(operations, running);
  await attempt.fence("undo");
  if (count === 1) {
    const seen = await attempt.keep(running);
    await freshAnswer(() => attempt.report({ compensations: 0, seen }));
  }
  await discardingOnError(session, async () => {
    await stage(session, change);
    await checkStaged(session, rebased({ ...attempt.base, operations }, running.tree));
    await freshAnswer(() => attempt.report(count === undefined ? {} : { compensations: count }));
    attempt.noteWarnings(await writer.commit(change));
  });
}

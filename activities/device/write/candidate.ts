/** The shared candidate: other people's uncommitted edits are never discarded or committed. */
import type { DeviceFacts } from "../../../contract/transaction-record.ts";
import { differencesLine } from "../../../plan/apply/differences.ts";
import {
  type PlannedChange,
  changesSince,
  isOwnCandidate,
  touchedMismatches,
} from "../../../plan/apply/verify-change.ts";
import { firstForeignNode } from "../../../plan/apply/foreign-nodes.ts";
import type { Change } from "../../../providers/write.ts";
import { FencedError, type Snapshot } from "./device-attempt.ts";
import { StepError } from "./step-error.ts";
import { type WriteSession, lockTargets } from "./write-session.ts";

/**
 * Discards what an earlier session of this transaction left in the candidate. Returns a description of anybody else's
 * edits, which stay. Undefined: the candidate equals running, or there is none.
 */
export async function foreignEdits(session: WriteSession, running: Snapshot): Promise<string | undefined> {
  const { attempt, writer } = session;
  if (writer.candidate === undefined) return undefined;
  const { base, progress } = attempt;
  const candidate = attempt.snapshot(await writer.candidate.read(base.schema));
  const edits = changesSince(base, running.tree, candidate);
  const known = new Set([...running.unmanaged, ...attempt.deletedUnmanaged]);
  const ownPaths = [...base.section.operations.map(({ path }) => path), ...attempt.deletedUnmanaged];
  const written = new Set(progress.edited === true ? ownPaths : []);
  const unmanaged =
    candidate.unmanaged.find((path) => !known.has(path)) ??
    firstForeignNode(running.read, candidate.read, { quirks: base.profile.quirks, written });
  if (edits.length === 0 && unmanaged === undefined) return undefined;
  if (progress.edited === true && unmanaged === undefined) {
    const seen = await Promise.all([attempt.observed(progress.written), attempt.observed(progress.seen)]);
    const own = [...seen, progress.compensations === undefined ? undefined : base.planned].filter(
      (tree) => tree !== undefined,
    );
    if (isOwnCandidate(base, { candidate, running: running.tree, own })) {
      await requireCandidate(session);
      await writer.candidate.discard();
      return undefined;
    }
  }
  return `the candidate holds uncommitted changes from another session or an earlier plan: ${unmanaged ?? differencesLine(edits)}`;
}

/** Edits and validates the candidate. Needs the locks and a clean candidate. */
export async function stage({ attempt, writer }: WriteSession, change: Change): Promise<void> {
  const { candidate } = writer;
  if (candidate === undefined) {
    await writer.check?.(change);
    return;
  }
  attempt.noteWarnings(await candidate.edit(change));
  attempt.noteWarnings(await candidate.validate());
}

/** Throws unless the edited candidate holds the expected state. */
export async function checkStaged(
  { attempt, writer: { candidate } }: WriteSession,
  planned: PlannedChange,
): Promise<void> {
  if (candidate === undefined) return;
  const mismatches = touchedMismatches(planned, attempt.snapshot(await candidate.read(attempt.base.schema)));
  if (mismatches.length > 0)
    throw new StepError(
      "failed",
      `the candidate differs from the plan after the edit, so it was not committed: ${differencesLine(mismatches)}`,
    );
}

/** Needs the locks, held since the candidate was found clean. */
export async function discardOwn(session: WriteSession, facts: Pick<DeviceFacts, "rehearsed"> = {}): Promise<void> {
  const { attempt, writer } = session;
  if (writer.candidate === undefined) return;
  await requireCandidate(session);
  await writer.candidate.discard();
  if (attempt.progress.state === "intended") await attempt.report({ ...facts, edited: false });
}

/** Runs work that edits the candidate. If the discard after a failure fails too, the next session repeats it. */
export async function discardingOnError(session: WriteSession, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    await discardOwn(session).catch(() => undefined);
    throw error;
  }
}

/** Where the candidate is never locked, it may hold the edit of an attempt that has replaced this one. */
async function requireCandidate(session: WriteSession): Promise<void> {
  if (lockTargets(session).includes("candidate")) return;
  await session.attempt.requireClaim().catch((error: unknown) => {
    // While the server is down, our edit must not stay for somebody else to commit.
    if (error instanceof FencedError) throw error;
  });
}

/** A router whose daemon stops during a write cannot be read whole, but its other daemons can still be restored. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { differencesLine } from "../../../plan/apply/differences.ts";
import { differencesFromBefore } from "../../../plan/apply/side-effects.ts";
import { ProviderErrorCode, isProviderError } from "../../../providers/error.ts";
import { canReadPartly } from "../../../providers/read.ts";
import { undoLines } from "./cli-undo.ts";
import type { Snapshot } from "./device-attempt.ts";
import { StepError } from "./step-error.ts";
import type { ReadSession, WriteSession } from "./write-session.ts";

export class StoppedDaemonsError extends StepError {
  /** Without the lines of those daemons. */
  readonly running: Snapshot;

  constructor(running: Snapshot) {
    super("failed", `${running.read.stopped?.join(", ") ?? ""} stopped during the change`);
    this.running = running;
  }
}

/** A whole read after a write. Throws StoppedDaemonsError if that is why there is none. */
export async function readAfterWrite(session: ReadSession): Promise<Snapshot> {
  try {
    return await session.readRunning();
  } catch (error) {
    const isIncomplete = isProviderError(error) && error.code === ProviderErrorCode.ProtocolError;
    const wasSent = session.attempt.progress.state !== "intended";
    const running = isIncomplete && wasSent ? await readPartly(session).catch(() => undefined) : undefined;
    throw running?.read.stopped === undefined ? error : new StoppedDaemonsError(running);
  }
}

async function readPartly({ attempt, connection, readRunning }: ReadSession): Promise<Snapshot> {
  return canReadPartly(connection) ? attempt.snapshot(await connection.readPartly(attempt.base.schema)) : readRunning();
}

/** Always throws, because only a whole read gives an outcome. A later attempt undoes the rest once the daemons run. */
export async function undoOtherDaemons(
  session: WriteSession,
  { message, running }: StoppedDaemonsError,
): Promise<never> {
  const { attempt } = session;
  const { failure = "" } = attempt.progress;
  if (!failure.startsWith(message)) await attempt.report({ failure: [message, failure].filter(Boolean).join(": ") });
  const dialect = dialectOf(attempt.base.schema);
  const readRunning = (): Promise<Snapshot> => readPartly(session);
  if (dialect !== undefined) await undoLines({ ...session, readRunning }, dialect, running);
  const now = await readRunning();
  const left = differencesFromBefore(attempt.base, now);
  const state =
    left.length === 0
      ? "The lines of the running daemons are restored"
      : `Tenure undid what it could in the running daemons. Not restored: ${differencesLine(left, now.tree)}`;
  throw new StepError("busy", `${state}. Start ${running.read.stopped?.join(" and ") ?? ""} to complete the undo`);
}

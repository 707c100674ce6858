/** Undoes a write to a CLI device. After a refused command it reads again, and goes on without that command. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { allowedUndo, commandKey } from "../../../plan/apply/cli/allowed-undo.ts";
import { commandEffects } from "../../../plan/apply/cli/command-effects.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { isProviderError } from "../../../providers/error.ts";
import type { CommandProgress } from "../../../providers/write.ts";
import { commandJournal, owedByUndo } from "./cli-journal.ts";
import type { Snapshot } from "./device-attempt.ts";
import { verdictOn } from "./evidence.ts";
import { StepError } from "./step-error.ts";
import type { WriteSession } from "./write-session.ts";

/** Visits to configuration mode, over all sessions. Each costs a read. */
const MAX_VISITS = 100;

/** A later read shows what had to stay. */
export async function undoLines(session: WriteSession, dialect: Dialect, first: Snapshot): Promise<void> {
  const { attempt } = session;
  const refused = [...refusedTwice(attempt.progress.undoRefusals ?? [])];
  let running = first;
  while ((attempt.progress.undos ?? []).length < MAX_VISITS) {
    const refusal = await visit(session, { dialect, running, refused });
    if (refusal === undefined) return;
    if (refused.includes(refusal))
      throw new StepError("failed", "the undo stopped because the device refused to exit a configuration mode");
    refused.push(refusal);
    await attempt.report({ undoRefusals: [...(attempt.progress.undoRefusals ?? []), refusal] });
    running = await session.readRunning();
  }
  throw new StepError("failed", `the undo failed after ${MAX_VISITS} attempts`);
}

/** A later session tries a refused command once more. A command that asks a question ends each session that sends it. */
function refusedTwice(keys: readonly string[]): readonly string[] {
  return keys.filter((key, at) => keys.indexOf(key) < at);
}

interface Visit {
  readonly dialect: Dialect;
  readonly running: Snapshot;
  readonly refused: readonly string[];
}

/** Returns the key of the command at which it stopped. */
async function visit(
  { attempt, writer }: WriteSession,
  { dialect, running, refused }: Visit,
): Promise<string | undefined> {
  const verdict = await verdictOn(attempt, running);
  const { operations = [], spared = [] } = verdict.kind === "compensate" ? verdict : {};
  const undo = { refused, spared, owed: await owedByUndo(attempt), stopped: running.read.stopped };
  const target = applyOperations(running.tree, operations);
  const commands = allowedUndo(dialect, running.tree, target, undo);
  if (commands.length === 0) return undefined;
  const change = { ...(await attempt.change(operations, running)), undo };
  await attempt.fence("undo");
  await writer.check?.(change);
  const { undos = [], compensations = 0 } = attempt.progress;
  const before = await attempt.keep(running);
  const effects = await attempt.services.documents.put(
    JSON.stringify(commandEffects(commands, [running.tree, target], new Set(spared))),
  );
  const journal = commandJournal(attempt, (record) =>
    attempt.report({ compensations: compensations + 1, undos: [...undos, { ...record, before, effects }] }),
  );
  let failed: number | undefined;
  const onProgress = (progress: CommandProgress): Promise<void> => {
    failed = progress.failed;
    return journal(progress);
  };
  try {
    attempt.noteWarnings(await writer.commit({ ...change, onProgress }));
    return undefined;
  } catch (error) {
    const command = commands[failed ?? -1];
    if (command === undefined || !isProviderError(error) || error.reports.length === 0) throw error;
    attempt.warn(`in the undo, ${error.message}`);
    return commandKey(command);
  }
}

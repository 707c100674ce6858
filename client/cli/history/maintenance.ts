/** Prune, check, backup and restore. */
import { randomUUID } from "node:crypto";
import { resolve } from "node:path";
import type { Command } from "commander";
import type { BackupView, PruneView } from "../../../contract/api/history/maintenance.ts";
import type { PruneRequest } from "../../../contract/api/history/requests.ts";
import { RECENT_DAYS } from "../../../contract/api/protocol.ts";
import { backupKeyLines } from "../../../runtime/secrets/recovery-key.ts";
import { KEY_REMEDY } from "../../../runtime/secrets/secret-keys.ts";
import { CliError } from "../../cli-error.ts";
import { refuseRemote, remoteOrigins } from "../../remote/server-access.ts";
import { ExitCode } from "../exit-code.ts";
import { keepTokensOption } from "../system/accept-loss.ts";
import { jsonFlag, runOnJournal, runProgram } from "../system/programs.ts";
import { type CliRun, type CommandCall, addCommand, argument, option } from "../command.ts";
import { isConfirmed } from "../plans/new-plan.ts";
import type { Session } from "../session.ts";
import { waitForRun } from "../wait.ts";
import { table } from "../output/table.ts";
import { timeText } from "../output/value-text.ts";

interface PruneOptions {
  readonly before: string;
  readonly preview?: true;
  readonly key?: string;
  readonly yes?: true;
  readonly backup: boolean;
}

/** `history` is a command too, and must be added first. */
export function addHistoryPrune(program: Command, cli: CliRun): void {
  const history = program.commands.find((command) => command.name() === "history");
  if (history === undefined) throw new Error("`history` is added before `history prune`");
  // Both take --json: options after `prune` belong to it.
  program.enablePositionalOptions();
  history.enablePositionalOptions();
  addCommand<PruneOptions>(history, cli, {
    usage: "prune",
    summary:
      "Delete history older than a time, in whole days. Current state, open plans and the history that unfinished changes need are kept. Pruned revisions cannot be shown or restored.",
    examples: ["tenure history prune --before -400d --preview", "tenure history prune --before -400d"],
    options: [
      option(
        "--before <time>",
        "delete history before this time, e.g. -400d or '2025-01-31 12:00'",
      ).makeOptionMandatory(),
      option("--preview", "show the effect without deleting anything"),
      option("--yes", `do not ask. Without a terminal, it is needed to delete history of the last ${RECENT_DAYS} days`),
      option("--no-backup", "do not make the configured backup first"),
      option("--key <key>", "idempotency key: a repeat with the same key deletes nothing more"),
    ],
    run: prune,
  });
}

async function prune({ session, options }: CommandCall<PruneOptions>): Promise<ExitCode> {
  const { before, key = randomUUID(), yes } = options;
  const mode = options.preview === true ? "preview" : "prune";
  const asks = mode === "prune" && yes !== true && session.terminal.ask !== undefined && session.form === "text";
  if (asks) {
    session.remark(pruneText(await runPrune(session, { before, key, mode: "preview" }), "preview"));
    if (!(await isConfirmed(session, "Delete this history? That cannot be undone."))) {
      session.remark("Nothing was deleted.");
      return ExitCode.ok;
    }
  }
  const recent = asks || yes === true ? "delete" : undefined;
  const report = await runPrune(session, { before, key, mode, recent, backup: options.backup ? undefined : "skip" });
  session.result(report, () => pruneText(report, mode));
  return ExitCode.ok;
}

async function runPrune(session: Session, body: PruneRequest): Promise<PruneView> {
  const { run } = await session.api.call("POST /v1/history/prune", { body });
  return waitForRun(session, "prune", run, body.mode === "preview" ? "scanning history" : "pruning history");
}

function pruneText(
  {
    alreadyThere,
    backup,
    dropped,
    prunedAt,
    oldestKept,
    oldestKeptCountsAs,
    documents,
    heldPlans = [],
    keptFor = [],
  }: PruneView,
  mode: "prune" | "preview",
) {
  const lines = backup === undefined ? [] : [backup];
  const outcome = mode === "preview" ? "would be deleted" : "deleted";
  if (alreadyThere) lines.push("already pruned with this key");
  if (dropped === undefined) {
    lines.push(`no part of the journal ${keptFor.length === 0 ? "is old enough" : "can be deleted"}`);
  } else {
    const { first, last, revisions, bytes } = dropped;
    lines.push(`records ${first} to ${last} ${outcome}: ${revisions} revisions, ${bytes} bytes`);
  }
  if (oldestKept !== undefined) lines.push(`the oldest remaining segment ends ${timeText(oldestKept)}`);
  if (oldestKeptCountsAs !== undefined)
    lines.push(
      `the clock may have been set forward since, so only a --before later than ${oldestKeptCountsAs} deletes it`,
    );
  lines.push(`${documents.count} unreferenced documents, ${documents.bytes} bytes, ${outcome}`);
  if (prunedAt !== undefined)
    lines.push(`history begins with revision ${prunedAt.revision} (${timeText(prunedAt.time)})`);
  for (const { plan, revision } of keptFor)
    lines.push(
      `plan ${plan} is unfinished, so revision ${revision} and later ones are kept. To finish or undo it, see: tenure plan show ${plan}`,
    );
  for (const plan of heldPlans)
    lines.push(
      `plan ${plan} has a scheduled change, so it and later plans are kept. To release it, run: tenure plan lift ${plan}`,
    );
  return lines.join("\n");
}

export function addCheck(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "check",
    summary: "Check the graph's invariants and compare it with the journal.",
    examples: ["tenure check"],
    run: async ({ session }) => {
      const { findings } = await session.api.call("GET /v1/check");
      const rows = findings.map(({ code, place }) => [code, place]);
      session.result({ findings }, () => table(["finding", "place"], rows, "all invariants hold"));
      if (findings.length === 0) return ExitCode.ok;
      throw new CliError({
        code: "check-failed",
        message: `integrity checks failed: ${findings.length}`,
        remedy: findings.some(({ code }) => code === "key-missing")
          ? KEY_REMEDY
          : findings.some(({ code }) => code.startsWith("document-"))
            ? "copy the named documents from a backup's documents directory first; the graph cannot be rebuilt without them"
            : "stop Tenure and run: tenure graph rebuild",
      });
    },
  });
}

export function addBackup(program: Command, cli: CliRun): void {
  addCommand<{ readonly json?: true }>(program, cli, {
    usage: "backup <dir>",
    summary:
      "Copy the journal, documents, settings and encrypted secrets into an empty directory while the server runs. The secrets key is included if a recovery key is set. Temporal's history is not.",
    examples: ["tenure backup /backups/2030-01-31"],
    run: async ({ session, args, options }) => {
      const isRemote = remoteOrigins(session.terminal.environment) !== undefined;
      const folder = isRemote ? argument(args, 0) : resolve(argument(args, 0));
      let run: string;
      try {
        ({ run } = await session.api.call("POST /v1/backups", { body: { folder } }));
      } catch (error) {
        // No server holds the data directory, so the backup program can open it.
        if (isRemote || !(error instanceof CliError) || error.body.code !== "not-running") throw error;
        return runOnJournal(session, "write-backup", [folder, ...jsonFlag(options)]);
      }
      const view = await waitForRun(session, "backup", run, "copying");
      session.result(view, () => backupText(view));
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly recoveryKey?: string; readonly json?: true; readonly keepTokens?: true }>(program, cli, {
    usage: "restore <dir>",
    summary:
      "Verify a backup and restore it into a new data directory, with all personal tokens revoked. The server must be stopped.",
    options: [
      keepTokensOption(),
      option("--recovery-key <file>", "also restore the secrets key, which this key decrypts"),
    ],
    examples: ["TENURE_HOME=/srv/tenure tenure restore /backups/2030-01-31"],
    run: ({ session, args, options }) => {
      refuseRemote(session.terminal.environment);
      const flags = [...jsonFlag(options), ...(options.keepTokens ? ["--keep-tokens"] : [])];
      const paths = [argument(args, 0), options.recoveryKey ?? []].flat().map((each) => resolve(each));
      return runProgram("restore-backup", [...paths, ...flags]);
    },
  });
}

function backupText({ folder, records, revision, documents, secretKeys, hasKeys }: BackupView): string {
  const lines = [
    `${folder} holds records ${records.first} to ${records.last}, up to revision ${revision}, and ${documents.count} documents`,
  ];
  return [...lines, ...backupKeyLines({ secretKeys, hasKeys })].join("\n");
}

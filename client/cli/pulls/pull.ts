/** `tenure pull`, and `tenure load --into`. */
import type { Command } from "commander";
import type { PullRequest, PulledFiles } from "../../../contract/api/pulls/routes.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { CliError } from "../../cli-error.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { hasDrift } from "../services/discover.ts";
import type { Session } from "../session.ts";
import { waitForRun } from "../wait.ts";
import { type PullReport, fileLines, nextStep, notPulledLines, pullLines } from "./pull-text.ts";
import { readDirectory, writeFiles } from "./pulled-directory.ts";

interface PullOptions {
  readonly preview?: true;
  readonly origin?: string;
}

export function addPull(program: Command, cli: CliRun): void {
  addCommand<PullOptions>(program, cli, {
    usage: "pull <dir>",
    summary:
      "Edit the files of a directory so that they state desired state, with its loads, console edits and accepted drift. " +
      "Keeps comments and edits that are not applied yet. Exits with 3 if the files still differ.",
    examples: ["tenure pull network/", "tenure pull network/ --preview"],
    options: [
      option("--preview", "only list the documents that would change"),
      option("--origin <name>", "the name under which the directory is put (default: that of its services)"),
    ],
    run: async ({ session, args, options }) => {
      const directory = argument(args, 0);
      const body = { ...(await readDirectory(session, directory)), origin: options.origin, isPreview: options.preview };
      const pulled = await askServer(session, body);
      const drifted = await driftedAmong(session, pulled.devices);
      const isWritten = options.preview !== true;
      if (isWritten) await writeFiles(directory, body, pulled.files);
      const report = reportOf(pulled, { directory, isWritten, drifted });
      session.result(report, () => pullLines(report));
      const differs = pulled.notPulled.length > 0 || (!isWritten && pulled.files.length > 0);
      return differs ? ExitCode.drift : ExitCode.ok;
    },
  });
}

/** Writes the whole change or nothing. */
export async function loadInto(
  session: Session,
  load: NonNullable<PullRequest["load"]>,
  { into: directory, preview }: { readonly into: string; readonly preview?: true | undefined },
): Promise<ExitCode> {
  const body = { ...(await readDirectory(session, directory)), load };
  const pulled = await askServer(session, body);
  const report = reportOf(pulled, { directory, isWritten: preview !== true, drifted: [] });
  for (const warning of pulled.warnings) session.remark(`Warning: ${warning}`);
  if (pulled.notPulled.length > 0)
    throw new CliError({
      code: "not-statable",
      message: `the files of ${directory} cannot state this change. No file was changed`,
      diagnostics: notPulledLines(report).map((message) => ({
        code: "not-statable",
        severity: "error",
        message,
        places: [],
      })),
      // A pull would have the same conflict, after the device has changed.
      remedy: pulled.notPulled.some(({ reason }) => reason === "conflict")
        ? "edit the files yourself"
        : "edit the files yourself, or load without --into and then run tenure pull",
    });
  if (report.isWritten) await writeFiles(directory, body, pulled.files);
  session.result(report, () => [...fileLines(report), loadSummary(report)]);
  return ExitCode.ok;
}

async function askServer(session: Session, body: PullRequest): Promise<PulledFiles> {
  const { run } = await session.api.call("POST /v1/pulls", { body });
  const { files } = await waitForRun(session, "pull", run, "pulling");
  return session.api.call("GET /v1/pulls/:files", { params: { files } });
}

function loadSummary(report: PullReport): string {
  const count = counted(report.files.length, "file");
  if (report.files.length === 0) return "No file needs an edit: desired state or the files already have this change.";
  return report.isWritten ? `Changed ${count}, and no device. ${nextStep(report)}` : `This would change ${count}.`;
}

function reportOf(pulled: PulledFiles, facts: Pick<PullReport, "directory" | "isWritten" | "drifted">): PullReport {
  return { ...pulled, ...facts, files: pulled.files.map(({ path, documents }) => ({ path, documents })) };
}

async function driftedAmong({ api }: Session, names: readonly string[]): Promise<readonly string[]> {
  const pulled = new Set(names);
  const devices = await api.call("GET /v1/devices");
  return devices.flatMap((each) => (pulled.has(each.name) && hasDrift(each) ? each.name : []));
}

import type { Command } from "commander";
import { groupBy } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, addCommand, argument, option, repeated } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import type { DeviceChoice } from "./export-devices.ts";
import type { ExportReport } from "./export-files.ts";
import { exportToGit } from "./export-git.ts";
import { exportPlan } from "./export-plan.ts";
import { exportRunning } from "./export-running.ts";
import { exportWithSecrets } from "./export-secrets.ts";

interface ExportOptions {
  readonly running?: true;
  readonly plan?: string;
  readonly git?: true;
  readonly secrets?: true;
  readonly devices?: string;
  readonly acceptGuessedSecrets?: readonly string[];
}

export function addExport(program: Command, cli: CliRun): void {
  addCommand<ExportOptions>(program, cli, {
    usage: "export <dir>",
    summary:
      "Write one configuration file for each device, with masked secrets by default. No device is contacted. " +
      "Exit code 1: a device was left out, or its last read failed or is too old.",
    examples: [
      "tenure export backups --running --git",
      "tenure export configs --running --devices site=ams",
      "tenure export snapshot/configs --plan p-7k2m4xqa",
    ],
    options: [
      option("--running", "the running configurations as last read").conflicts("plan"),
      option("--git", "make a commit for each version that the repository in DIR lacks").conflicts("plan"),
      option("--plan <plan>", "the configurations that are expected after this plan"),
      option("--secrets", "loadable text with secrets, of desired state or with --running (admin; audited)").conflicts([
        "git",
        "plan",
      ]),
      option("--devices <selector>", "only these devices (default: all)"),
      repeated(
        "--accept-guessed-secrets <selector>",
        "export these devices too, and let agents read them, although their profile may miss a secret (audited; a Git repository remembers it)",
      ),
    ],
    run: async ({ session, args, options }) => {
      const folder = argument(args, 0);
      if (options.running === undefined && options.plan === undefined && options.secrets === undefined)
        throw usageError("give --running or --plan PLAN, or --secrets for desired state");
      const report = await exportTo(session, folder, options);
      session.result({ directory: folder, ...report }, () => [summaryLine(folder, report)]);
      const { problems, warnings = [] } = report;
      for (const same of groupBy([...problems, ...warnings], ({ reason }) => reason))
        session.remark(`Warning: ${deviceRanges(same.map(({ device }) => device))}: ${same[0].reason}`);
      return problems.length > 0 || report.files.length === 0 ? ExitCode.failed : ExitCode.ok;
    },
  });
}

async function exportTo(session: Session, folder: string, options: ExportOptions): Promise<ExportReport> {
  const { plan, git, devices, acceptGuessedSecrets = [] } = options;
  const choice: DeviceChoice = {
    isSelected: devices === undefined ? () => true : await nameTest(session, [devices]),
    isAccepted: await nameTest(session, acceptGuessedSecrets),
  };
  if (options.secrets) return exportWithSecrets(session, folder, options.running ? "running" : "desired", choice);
  if (plan !== undefined) return exportPlan(session, folder, plan, choice);
  return git === true ? exportToGit(session, folder, choice) : exportRunning(session, folder, choice);
}

async function nameTest({ api }: Session, selectors: readonly string[]): Promise<(name: string) => boolean> {
  const names = new Set<string>();
  for (const selector of selectors)
    for (const { name } of await api.call("GET /v1/devices", { query: { selector } })) names.add(name);
  return (name) => names.has(name);
}

function summaryLine(folder: string, { files, commits }: ExportReport): string {
  const made = commits === undefined ? "" : `, ${counted(commits, "new commit")}`;
  return `Exported ${counted(files.length, "device")} to ${folder}${made}.`;
}

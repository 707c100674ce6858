/** `tenure source`. */
import type { Command } from "commander";
import type { SyncReport } from "../../../contract/api/sources/views.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { type CliRun, type CommandCall, addCommand, argument, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import type { Session } from "../session.ts";
import { waitForRun } from "../wait.ts";
import { detailText, sourceRow, syncText } from "./source-text.ts";

interface SyncOptions {
  readonly preview?: true;
  readonly confirm?: string;
}

export function addSource(program: Command, cli: CliRun): void {
  const source = program.command("source").description("Sync devices, labels and variables from NetBox");

  addCommand<SyncOptions>(source, cli, {
    usage: "sync [name]",
    summary:
      "Read a source, update the inventory, and open one plan for the services that became outdated. The name is needed if there are several.",
    examples: ["tenure source sync --preview", "tenure source sync netbox"],
    options: [
      option("--preview", "show the changes; change nothing and contact no device"),
      option("--confirm <code>", "accept the drop in rows, held match or held labels that an earlier sync reported"),
    ],
    run: sync,
  });

  addCommand(source, cli, {
    usage: "list",
    summary: "List the sources of config.yaml with their last sync.",
    examples: ["tenure source list"],
    run: async ({ session }) => {
      const sources = await session.api.call("GET /v1/sources");
      const columns = ["name", "url", "devices", "last success", "plan", "error"];
      session.result(sources, () => table(columns, sources.map(sourceRow), "No sources."));
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly snapshot?: true }>(source, cli, {
    usage: "show [name]",
    summary: "Show a source, its last sync and the devices that need attention.",
    examples: ["tenure source show netbox", "tenure source show netbox --snapshot"],
    options: [option("--snapshot", "print the last complete read as JSON")],
    run: async ({ session, args, options }) => {
      const params = { source: await nameOf(session, args) };
      if (options.snapshot) {
        const snapshot = await session.api.call("GET /v1/sources/:source/snapshot", { params });
        session.result(snapshot, () => JSON.stringify(snapshot, undefined, 2).split("\n"));
      } else {
        const detail = await session.api.call("GET /v1/sources/:source", { params });
        session.result(detail, () => detailText(detail));
      }
      return ExitCode.ok;
    },
  });
}

async function sync({ session, args, options: { preview, confirm } }: CommandCall<SyncOptions>): Promise<ExitCode> {
  const source = await nameOf(session, args);
  const { run } = await session.api.call("POST /v1/sources/:source/sync", {
    params: { source },
    body: { preview, confirm },
  });
  const report: SyncReport = await waitForRun(session, "sync", run, `syncing ${source}`);
  session.result(report, () => syncText(report));
  const hasFailed =
    report.devices.some(({ action }) => action === "failed") || report.notes.some(({ kind }) => kind === "failed");
  return report.planError !== undefined || hasFailed ? ExitCode.failed : ExitCode.ok;
}

async function nameOf(session: Session, args: CommandCall<object>["args"]): Promise<string> {
  if (args.length > 0) return argument(args, 0);
  const names = (await session.api.call("GET /v1/sources")).map(({ name }) => name);
  if (names.length > 1) throw usageError(`name one of the sources: ${names.join(", ")}`);
  if (names[0] !== undefined) return names[0];
  throw new CliError({
    code: "unknown-source",
    message: "there are no sources",
    remedy: "add one under sources in config.yaml, and restart the Tenure server",
  });
}

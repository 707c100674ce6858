/** Verbs that are programs of their own: they are started by path and share this terminal. */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { SITE_NAME, SITE_NAME_FORM } from "../../../contract/temporal/task-queue.ts";
import { DEPOSED_EXIT_CODE } from "../../../runtime/deposed.ts";
import { isClone, packageRoot } from "../../../runtime/package-root.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { refuseRemote } from "../../remote/server-access.ts";
import { addAcceptLoss } from "./accept-loss.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand, choice, repeated } from "../command.ts";
import { addResumeServer } from "./resume-server.ts";
import { addAcceptClock } from "./accept-clock.ts";

export function addUp(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "up",
    summary: "Start Temporal (if none is configured), the workers, the API and the console. Ctrl-C stops them.",
    examples: ["tenure up", "TENURE_HOME=/srv/tenure tenure up", "TEMPORAL_ADDRESS=127.0.0.1:7233 tenure up"],
    run: () => runProgram("up", []),
  });
}

export function addWorker(program: Command, cli: CliRun): void {
  addCommand<{ readonly role: string; readonly site?: readonly string[] }>(program, cli, {
    usage: "worker",
    summary: "Run one worker against a Temporal server that runs elsewhere.",
    examples: ["tenure worker --role devices", "tenure worker --role devices --site ams", "tenure worker --role all"],
    options: [
      choice("--role <role>", "the task queues to serve", [
        "graph",
        "devices",
        "workflows",
        "all",
      ]).makeOptionMandatory(),
      repeated("--site <name>", "serve the devices pinned to this site; repeatable (default: devices without a site)"),
    ],
    run: ({ options: { role, site = [] } }) => {
      if (site.length > 0 && role !== "devices") throw usageError("--site requires --role devices");
      if (!site.every((name) => SITE_NAME.test(name))) throw usageError(`--site takes ${SITE_NAME_FORM}`);
      return runProgram("main", ["--role", role, ...site.map((name) => `--site=${name}`)]);
    },
  });
}

export function addStorePrograms(program: Command, cli: CliRun): void {
  const journal = program.command("journal").description("Verify the journal");
  addCommand<{ readonly json?: true }>(journal, cli, {
    usage: "verify",
    summary:
      "Verify every journal record and the snapshot, and compare the graph with them. The server must be stopped.",
    examples: ["tenure journal verify"],
    run: ({ session, options }) => runOnJournal(session, "verify-journal", jsonFlag(options)),
  });

  const graph = program.command("graph").description("Rebuild the graph");
  addCommand<{ readonly json?: true }>(graph, cli, {
    usage: "rebuild",
    summary: "Rebuild the graph database from the journal. The server must be stopped.",
    examples: ["tenure graph rebuild"],
    run: ({ session, options }) => runOnJournal(session, "rebuild-graph", jsonFlag(options)),
  });

  const store = program
    .command("store")
    .description("Move the data into PostgreSQL, accept a loss, or resume after a restore");
  addAcceptLoss(store, cli);
  addAcceptClock(store, cli);
  addResumeServer(store, cli);
  addCommand<{ readonly json?: true }>(store, cli, {
    usage: "move",
    summary: "Move the data directory into an empty PostgreSQL database, and verify it. The server must be stopped.",
    examples: ["TENURE_POSTGRES_URL=postgres://tenure@db.example.net/tenure tenure store move"],
    run: ({ session, options }) => runOnJournal(session, "move-store", jsonFlag(options)),
  });
}

/** Passes the command's flag on to its program. */
export function jsonFlag(options: { readonly json?: true }): readonly string[] {
  return options.json === true ? ["--json"] : [];
}

/** A missing data directory is reported, not created: `TENURE_HOME` is most likely wrong. */
export async function runOnJournal(
  { dataFolder, terminal }: Session,
  name: string,
  args: readonly string[],
): Promise<ExitCode> {
  refuseRemote(terminal.environment);
  if (!existsSync(dataPaths(dataFolder).journal)) {
    throw new CliError({
      code: "not-found",
      message: `there is no journal in data directory ${dataFolder}`,
      remedy: "set TENURE_HOME to a data directory",
    });
  }
  return runProgram(name, args);
}

/** Runs `worker/<name>` of the build and ends as it ends. Signals from the terminal reach it by themselves. */
export async function runProgram(name: string, args: readonly string[]): Promise<ExitCode> {
  const file = join(packageRoot, "dist", "worker", `${name}.js`);
  if (!existsSync(file)) {
    const remedy = isClone()
      ? "build it: npm run build"
      : "install Tenure's package; the CLI from a server lacks this program";
    throw new CliError({ code: "not-built", message: `${file} is missing`, remedy });
  }
  for (;;) {
    const { code, wasStopped } = await runOnce(file, args);
    if (code !== DEPOSED_EXIT_CODE) return code === ExitCode.ok || code === ExitCode.usage ? code : ExitCode.failed;
    if (wasStopped) return ExitCode.ok;
  }
}

/** V8 would put the nodes of every device into the old generation once those of one have survived. Forks inherit it. */
const NO_PRETENURING = "--no-allocation-site-pretenuring";

async function runOnce(file: string, args: readonly string[]): Promise<{ code: number | null; wasStopped: boolean }> {
  // The channel carries nothing; that it closes tells the program that this process is gone, however it ended.
  const child = spawn(process.execPath, [NO_PRETENURING, file, ...args], {
    stdio: ["inherit", "inherit", "inherit", "ipc"],
  });
  // Ctrl-C reaches both, a signal to this process alone only this one: it is passed on either way, and this one waits
  // until the other has put everything away.
  let wasStopped = false;
  const forward = (): void => {
    wasStopped = true;
    child.kill("SIGTERM");
  };
  process.on("SIGINT", forward);
  process.on("SIGTERM", forward);
  try {
    return await new Promise((resolve, reject) => {
      child.once("error", reject);
      child.once("exit", (code) => {
        resolve({ code, wasStopped });
      });
    });
  } finally {
    process.off("SIGINT", forward);
    process.off("SIGTERM", forward);
  }
}

/**
 * `tenure up`: Temporal (when none is configured), the worker and the API on this machine, until Ctrl-C. The worker is
 * a process of its own: when it dies it is started again, and everything that was under way goes on.
 */
import { fork, type ChildProcess } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { SEARCH_ATTRIBUTES } from "../contract/temporal/task-queue.ts";
import { type TenureConfig, readConfig } from "./settings/config.ts";
import { DEPOSED_EXIT_CODE } from "../runtime/deposed.ts";
import { modulePath } from "../runtime/package-root.ts";
import { defaultDataFolder } from "../runtime/paths.ts";
import { type DevServer, startDevServer } from "../runtime/temporal/dev-server.ts";
import { checkNamespace } from "../runtime/temporal/namespace.ts";
import { obtainProgram } from "../runtime/temporal/install/obtain-program.ts";
import { TEMPORAL_CLI } from "../runtime/temporal/install/programs.ts";
import { serveReadOnlyUi } from "../runtime/temporal/read-only-ui.ts";
import { devServerFile, temporalSettings } from "../runtime/temporal/settings.ts";
import { withClient } from "../runtime/temporal/with-client.ts";
import { welcomeLines } from "./process/welcome.ts";
import { print } from "../runtime/output.ts";

const dataFolder = defaultDataFolder();
const MAX_RESTARTS_A_MINUTE = 5;
/** Sessions and activities of a worker get seconds to end; see `shutdownGraceTime`. */
const STOP_TIMEOUT_MS = 30_000;
/** Exit codes of worker/main.ts after which another start cannot help. */
const FATAL_EXIT_CODES: ReadonlySet<number | null> = new Set([2, 3]);

function say(line: string): void {
  print.err(`${line}\n`);
}

interface Temporal {
  readonly address: string;
  readonly ui: string | undefined;
  readonly server: DevServer | undefined;
}

async function startTemporal(config: TenureConfig): Promise<Temporal> {
  const configured = temporalSettings(dataFolder, config.temporal);
  if (configured !== undefined) {
    await withClient(configured, checkNamespace);
    return { address: configured.address, ui: configured.ui, server: undefined };
  }
  const server = await startDevServer({
    program: await obtainProgram(TEMPORAL_CLI, {
      signal: stopping.signal,
      report: (line) => {
        say(`tenure: ${line}`);
      },
    }),
    storage: { kind: "file", path: devServerFile(dataFolder) },
    searchAttributes: SEARCH_ATTRIBUTES,
  });
  return { address: server.address, ui: await serveReadOnlyUi(server.uiUrl), server };
}

function startWorker(temporal: Temporal): ChildProcess {
  return fork(modulePath("worker/main"), ["--role", "all"], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
    env: {
      // Database calls and fsyncs share this pool; the default of 4 makes each wait for the other.
      UV_THREADPOOL_SIZE: "16",
      ...process.env,
      TENURE_HOME: dataFolder,
      TENURE_TEMPORAL_ADDRESS: temporal.server?.address,
      ...(temporal.ui === undefined ? {} : { TENURE_TEMPORAL_UI: temporal.ui }),
    },
  });
}

/** Shared with the signal handlers. */
const stopping = new AbortController();
const state = { wasReady: false };
let worker: ChildProcess | undefined;

/** Keeps one worker running; resolves with the exit code when it ended for good. */
async function superviseWorker(temporal: Temporal, config: TenureConfig): Promise<number> {
  const starts: number[] = [];
  for (;;) {
    const now = performance.now();
    starts.push(now);
    while ((starts[0] ?? now) < now - 60_000) starts.shift();
    if (starts.length > MAX_RESTARTS_A_MINUTE) {
      say("tenure: the worker keeps exiting; see its messages above");
      return 1;
    }
    if (isStopping()) return 0;
    const child = startWorker(temporal);
    worker = child;
    child.on("message", (message) => {
      const api = typeof message === "object" && "api" in message ? String(message.api) : "";
      if (typeof message === "object" && "standby" in message) {
        say(`tenure: standing by until this server can lead; API ${api}`);
        return;
      }
      state.wasReady = true;
      void welcomeLines(dataFolder, config).then((lines) => {
        for (const line of [...lines, `ready; API ${api}, data folder ${dataFolder}`]) say(`tenure: ${line}`);
      });
    });
    const code = await new Promise<number | null>((resolve) => child.once("exit", resolve));
    if (isStopping()) return 0;
    if (code === DEPOSED_EXIT_CODE) {
      starts.pop();
      continue;
    }
    if (FATAL_EXIT_CODES.has(code) || (code === 1 && !state.wasReady)) return 1;
    say(`tenure: the worker exited (${code === null ? "killed" : `exit ${String(code)}`}); restarting it`);
  }
}

function isStopping(): boolean {
  return stopping.signal.aborted;
}

function stop(): void {
  stopping.abort();
  const asked = worker;
  asked?.kill("SIGTERM");
  // Whatever it acknowledged is on the disk, so this loses nothing.
  const timer = setTimeout(() => {
    say("tenure: the worker did not stop in time; killing it");
    asked?.kill("SIGKILL");
  }, STOP_TIMEOUT_MS).unref();
  asked?.once("exit", () => {
    clearTimeout(timer);
  });
}

function stopOn(signal: NodeJS.Signals): void {
  process.on(signal, () => {
    if (isStopping()) return;
    say("tenure: stopping");
    stop();
  });
}

try {
  stopOn("SIGINT");
  stopOn("SIGTERM");
  // Started by a program that is gone: nobody would stop us any more.
  if (process.send !== undefined) process.on("disconnect", stop);
  await mkdir(dataFolder, { recursive: true, mode: 0o700 });
  const config = await readConfig(dataFolder);
  const temporal = await startTemporal(config);
  say(`tenure: Temporal at ${temporal.address}${temporal.ui === undefined ? "" : `, its web UI at ${temporal.ui}`}`);
  void temporal.server?.exited.then(() => {
    if (isStopping()) return;
    say("tenure: the Temporal server exited; stopping. Interrupted work resumes at the next `tenure up`");
    stop();
  });
  const code = await superviseWorker(temporal, config);
  stopping.abort();
  await temporal.server?.stop();
  process.exit(code);
} catch (error) {
  say(`tenure: ${error instanceof Error ? error.message : String(error)}`);
  process.exit(1);
}

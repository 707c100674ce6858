import { execFile } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { claimData, type DataClaim } from "./data-record.ts";
import { findFreePorts } from "./free-ports.ts";
import { probeTemporal } from "./probe-temporal.ts";
import { TemporalServerError } from "./temporal-server-error.ts";
import { startTiedProcess, type TiedProcess } from "./tied-process.ts";

/**
 * Temporal's own development server as a child process, on loopback only. Used by `tenure up`
 * and the demo with a data file, by tests in memory.
 *
 * Life: it ends with us (see tied-process.ts), also after SIGKILL. With a data file, running workflows survive any
 * end and go on when a server starts on the same file; a server that has not ended yet is ended first.
 */

/** The types that Temporal knows for search attributes, as the server spells them. */
export type SearchAttributeTypeName = "Keyword" | "KeywordList" | "Text" | "Int" | "Double" | "Bool" | "Datetime";

export type DevServerStorage = { readonly kind: "memory" } | { readonly kind: "file"; readonly path: string };

export interface StartDevServerOptions {
  /** Path of the `temporal` program. */
  readonly program: string;
  /** Where histories are kept; folders of a file are created. */
  readonly storage: DevServerStorage;
  /** Registered before anything can start: a workflow that sets an unregistered one hangs. */
  readonly searchAttributes?: Readonly<Record<string, SearchAttributeTypeName>>;
  /** A fixed port, for an address that stays; default: a free one. */
  readonly port?: number;
  /** How long it may take to become healthy; default 30 s, normally under one. */
  readonly limitMs?: number;
  /** Receives the server's own log (warnings and errors). */
  readonly onOutput?: (text: string) => void;
}

export interface DevServer {
  /** HOST:PORT for clients and workers. */
  readonly address: string;
  readonly namespace: "default";
  /** `http://HOST:PORT` of the web UI. */
  readonly uiUrl: string;
  readonly pid: number;
  /** Settles when the server has ended, for any reason. */
  readonly exited: Promise<unknown>;
  /** Ends the server and returns when it has ended, so that ports and data file are free. May be called again. */
  stop(): Promise<void>;
}

const host = "127.0.0.1";
const namespace = "default";

/** Saves forwarding between partitions. Not for a data file, whose other partitions may still hold tasks. */
const ONE_PARTITION: readonly string[] = ["Read", "Write"].flatMap((side) => [
  "--dynamic-config-value",
  `matching.numTaskqueue${side}Partitions=1`,
]);

/** A commit is one append and one fsync. SQLite's default also creates, syncs and deletes a journal file for each. */
const WRITE_AHEAD_LOG: readonly string[] = ["journal_mode=WAL", "synchronous=FULL"].flatMap((pragma) => [
  "--sqlite-pragma",
  pragma,
]);

/**
 * The server has one history shard, which by default looks for new tasks 20 times a second. A small plan takes about
 * 50 tasks, one after the other, so it would spend most of its time waiting for that.
 */
const PROMPT_TASKS: readonly string[] = ["--dynamic-config-value", "history.transferProcessorMaxPollRPS=100"];

function storageFlags(storage: StartDevServerOptions["storage"]): readonly string[] {
  if (storage.kind === "memory") return ONE_PARTITION;
  return ["--db-filename", storage.path, ...WRITE_AHEAD_LOG, ...PROMPT_TASKS];
}

/**
 * Starts a server and returns when it answers, the namespace `default` exists and all search attributes are registered.
 *
 * Rejects with a TemporalServerError: `data-in-use`, or `start-failed` with what the server said last. Nothing is left
 * running then.
 */
export async function startDevServer(options: StartDevServerOptions): Promise<DevServer> {
  const { storage } = options;
  if (storage.kind === "memory") return startOnce(options, undefined);
  await mkdir(dirname(storage.path), { recursive: true, mode: 0o700 });
  const claim = await claimData(storage.path);
  try {
    return await startOnce(options, claim);
  } catch (error) {
    await claim.release();
    throw error;
  }
}

/** A free port may be taken before the server binds it; with free choice of ports that is no reason to fail. */
async function startOnce(options: StartDevServerOptions, claim: DataClaim | undefined): Promise<DevServer> {
  for (let attempt = 1; ; attempt += 1) {
    const outcome = await tryStart(options, claim);
    if (outcome.kind === "started") return outcome.server;
    if (attempt < 3 && /address already in use/i.test(outcome.lastOutput)) continue;
    throw new TemporalServerError(
      "start-failed",
      `The Temporal server ${options.program} did not become healthy: ${outcome.reason}.` +
        (outcome.lastOutput === "" ? "" : ` Its last output:\n${outcome.lastOutput}`),
    );
  }
}

type Outcome =
  | { readonly kind: "started"; readonly server: DevServer }
  | { readonly kind: "failed"; readonly reason: string; readonly lastOutput: string };

async function tryStart(options: StartDevServerOptions, claim: DataClaim | undefined): Promise<Outcome> {
  const [grpc = 0, uiPort = 0, http = 0, metrics = 0] = await findFreePorts(4);
  const port = options.port ?? grpc;
  const attributes = Object.entries(options.searchAttributes ?? {});
  const args = [
    ...["server", "start-dev", "--ip", host, "--port", String(port), "--ui-port", String(uiPort)],
    ...["--http-port", String(http), "--metrics-port", String(metrics)],
    ...(await optionalFlags(options.program)),
    ...["--log-level", "warn", "--namespace", namespace],
    ...attributes.flatMap(([name, type]) => ["--search-attribute", `${name}=${type}`]),
    ...storageFlags(options.storage),
  ];
  const child = await startTiedProcess(
    options.program,
    args,
    options.onOutput === undefined ? {} : { onOutput: options.onOutput },
  );
  await claim?.recordServer(child.pid);
  const address = `${host}:${port}`;
  const failure = await waitUntilHealthy(child, address, {
    limitMs: options.limitMs ?? 30_000,
    searchAttributes: attributes.map(([name]) => name),
  });
  if (failure !== undefined) {
    await child.stop();
    return { kind: "failed", reason: failure, lastOutput: child.lastOutput() };
  }
  const exited = child.exited.then(() => claim?.release());
  return {
    kind: "started",
    server: {
      address,
      namespace,
      uiUrl: `http://${host}:${uiPort}`,
      pid: child.pid,
      exited,
      stop: async () => {
        await child.stop();
        await exited;
      },
    },
  };
}

/** Versions that lack this flag refuse to start with it. */
function optionalFlags(program: string): Promise<readonly string[]> {
  return new Promise((resolve) => {
    execFile(program, ["server", "start-dev", "--help"], { timeout: 10_000 }, (_error, help) => {
      resolve(["--ui-disable-news-fetch"].filter((flag) => help.includes(flag)));
    });
  });
}

/** Returns why the server is not healthy in time, undefined when it is. */
async function waitUntilHealthy(
  child: TiedProcess,
  address: string,
  { limitMs, searchAttributes }: { readonly limitMs: number; readonly searchAttributes: readonly string[] },
): Promise<string | undefined> {
  const deadline = Date.now() + limitMs;
  let ended: string | undefined;
  void child.exited.then((end) => {
    ended = end.kind === "exit" ? `it exited with code ${end.code}` : `it was terminated by ${end.signal}`;
  });
  let last = "no attempt was made";
  while (Date.now() < deadline) {
    try {
      await probeTemporal(address, { limitMs: 2000, namespace, searchAttributes });
      // The program says so itself when its port was taken; then another server answered us.
      return ended;
    } catch (error) {
      last = error instanceof Error ? error.message : String(error);
    }
    if (ended !== undefined) return ended;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  return `no answer within ${limitMs / 1000} s (${last})`;
}

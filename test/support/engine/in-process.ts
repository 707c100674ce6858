/** The roles `graph` and `devices` in this process, on an engine. The SDK's factories are redirected for its address only. */
import { mkdirSync } from "node:fs";
import { Client, Connection, type ConnectionOptions } from "@temporalio/client";
import { CancelledFailure } from "@temporalio/common";
import { Worker, type WorkerOptions } from "@temporalio/worker";
import type { Level, Logger } from "pino";
import { Registry } from "prom-client";
import { type FileOperations, realFiles } from "../../../graph/disk/files.ts";
import { createLogger } from "../../../runtime/logging.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { deviceWorkers } from "../../../worker/roles/devices.ts";
import type { Closer, RoleContext } from "../../../worker/roles/role-context.ts";
import { localLink } from "../../../worker/roles/server-link.ts";
import { startServer } from "../../../worker/roles/server.ts";
import { readConfig } from "../../../worker/settings/config.ts";
import { dataConverterPaths } from "../../../worker/temporal/data-converter.ts";
import type { WorkerProcess } from "../pipeline-process.ts";
import type { ActivityWorker } from "./activity.ts";
import { connectionTo } from "./connection.ts";
import { Engine } from "./engine.ts";

/** The server puts it in links. Nothing is there. */
export const UI_URL = "http://temporal.invalid";

const engines = new Map<string | undefined, Engine>();
let started = 0;

const real = { lazy: Connection.lazy.bind(Connection), connect: Connection.connect.bind(Connection) };
const connectionAt = (options?: ConnectionOptions): Connection | undefined => {
  const engine = engines.get(options?.address);
  return engine && connectionTo(engine);
};
Connection.lazy = (options) => connectionAt(options) ?? real.lazy(options);
Connection.connect = async (options) => connectionAt(options) ?? real.connect(options);

const createWorker = Worker.create.bind(Worker);
Worker.create = async (options) =>
  options.connection instanceof Engine ? ({ options } as unknown as Worker) : createWorker(options);

const noSync = (): Promise<void> => Promise.resolve();

/** This process does not lose power. */
const UNSYNCED_FILES: FileOperations = {
  ...realFiles,
  openForWriting: async (path) => ({ ...(await realFiles.openForWriting(path)), sync: noSync }),
  makeFolder: async (folder) => void mkdirSync(folder, { recursive: true, mode: 0o700 }),
  syncFolder: noSync,
};

export interface RunningEngine {
  readonly engine: Engine;
  readonly address: string;
  /** Rejects if a workflow task has failed. */
  stop(): Promise<void>;
}

export function startEngine(): RunningEngine {
  const engine = new Engine();
  started += 1;
  const address = `engine-${started}.invalid:7233`;
  engines.set(address, engine);
  return {
    engine,
    address,
    stop() {
      engine.stop();
      engines.delete(address);
      return engine.failures.length > 0 ? Promise.reject(new Error(engine.failures.join("\n"))) : Promise.resolve();
    },
  };
}

/** It can be shut down and started again, but not killed. */
export async function startInProcess(dataFolder: string, { engine, address }: RunningEngine): Promise<WorkerProcess> {
  const { logger, errors } = keptLog();
  const config = await readConfig(dataFolder);
  const registry = createRegistry();
  registry.enableOnly(config.providers);
  const closers: Closer[] = [];
  const closeAll = async (): Promise<string> => {
    for (const close of closers.splice(0).reverse()) await close();
    return "exit 0";
  };
  const monitor = { metrics: new Registry(), checks: new Map(), alerts: new Set() };
  const base = { connection: engine as never };
  const context: RoleContext = {
    dataFolder,
    config,
    temporal: { address, ui: UI_URL },
    registry,
    logger,
    monitor,
    base,
    closers,
  };
  try {
    const server = await startServer(context, UNSYNCED_FILES);
    const devices = await deviceWorkers(context, { ...server, link: localLink(dataFolder), sites: [] });
    for (const { options } of [...devices, await server.createWorker()]) closers.push(serve(engine, options, context));
    await server.ready;
  } catch (error) {
    await closeAll();
    throw error;
  }
  let end: (how: Promise<string>) => void;
  const ended = new Promise<string>((resolve) => (end = resolve));
  const needsProcess = (): never => {
    throw new Error('This needs a worker process. Start the world with engine: "temporal".');
  };
  return {
    get pid() {
      return needsProcess();
    },
    ended,
    arm: needsProcess,
    appends: needsProcess,
    kill: needsProcess,
    shutDown() {
      end(closeAll());
      return ended;
    },
    errors,
  };
}

function serve(
  engine: Engine,
  { taskQueue, activities }: Pick<WorkerOptions, "taskQueue" | "activities">,
  { logger }: RoleContext,
): Closer {
  const worker = { activities, context: workerContext(engine, logger), attempts: new Map() } as ActivityWorker;
  engine.workers.set(taskQueue, worker);
  return () => {
    engine.workers.delete(taskQueue);
    for (const attempt of worker.attempts.keys()) attempt.abort(new CancelledFailure("WORKER_SHUTDOWN"));
    return Promise.allSettled(worker.attempts.values());
  };
}

function keptLog(): { logger: Logger; errors: () => string } {
  let errors = "";
  const logger = createLogger({ name: "worker all", level: "warn", write: (line) => (errors += line) });
  return { logger, errors: () => errors };
}

function workerContext(engine: Engine, logger: Logger): object {
  const log = (level: Level) => (message: string, fields?: object) => logger[level](fields ?? {}, message);
  return {
    client: new Client({ connection: connectionTo(engine), dataConverter: dataConverterPaths }),
    log: { debug: log("debug"), info: log("info"), warn: log("warn"), error: log("error") },
  };
}

/** Starts the roles of one worker process: `graph` (the Tenure server), `devices`, `workflows`, or `all` three. */
import { DefaultLogger, NativeConnection, Runtime, type Worker } from "@temporalio/worker";
import type { Logger } from "pino";
import type { PayloadKey } from "../contract/temporal/payload-key.ts";
import type { FileOperations } from "../graph/disk/files.ts";
import type { ProviderRegistry } from "../providers/registry.ts";
import { createLogger } from "../runtime/logging.ts";
import { checkNamespace } from "../runtime/temporal/namespace.ts";
import { encryptCalls } from "../runtime/temporal/payloads/client-calls.ts";
import { PayloadCodec } from "../runtime/temporal/payloads/payload-codec.ts";
import type { TemporalSettings } from "../runtime/temporal/settings.ts";
import { withClient } from "../runtime/temporal/with-client.ts";
import { readConfig } from "./settings/config.ts";
import { postgresSettings } from "./settings/postgres-settings.ts";
import { type StandbyOptions, becomeLeader } from "./standby/become-leader.ts";
import { LEADER_POLLS } from "./standby/leader-polls.ts";
import { dataConverterPaths } from "./temporal/data-converter.ts";
import { encryptTasks } from "./temporal/payloads/encrypt-tasks.ts";
import { activityMetrics } from "./monitoring/activity-metrics.ts";
import { createMonitor, serveMonitor } from "./monitoring/monitor.ts";
import { startBackupHeartbeats } from "./process/backup-heartbeats.ts";
import { createRegistry } from "./providers.ts";
import { deviceWorkers } from "./roles/devices.ts";
import type { Closer, RoleContext } from "./roles/role-context.ts";
import {
  type JoinedSettings,
  type ServerLink,
  joinServer,
  localLink,
  remoteLink,
  watchServer,
} from "./roles/server-link.ts";
import { startServer } from "./roles/server.ts";
import { workflowWorker } from "./roles/workflows.ts";
import { deviceThreadCount } from "./threads/device-threads.ts";
import { isFailedAttempt } from "../contract/temporal/failed-attempt.ts";

export const ROLES = ["graph", "devices", "workflows", "all"] as const;
export type Role = (typeof ROLES)[number];

export interface RunWorkerOptions {
  readonly role: Role;
  readonly dataFolder: string;
  readonly temporal: TemporalSettings;
  /** The sites whose devices it serves. Default: the devices without a site. */
  readonly sites?: readonly string[];
  /** Crash tests replace the file operations of the store. */
  readonly files?: FileOperations;
  /** Default: the providers of this build. */
  readonly registry?: ProviderRegistry;
  readonly standby?: StandbyOptions;
}

export interface RunningWorker {
  /** Ends when the worker was shut down, or rejects when it failed. Everything it opened is closed then. */
  readonly ended: Promise<void>;
  /** Address of the API, where this role serves it. */
  readonly api: string | undefined;
  shutdown(): void;
}

const READINESS_TIMEOUT_MS = 3000;

/**
 * Starts one worker process's work. Rejects, with everything closed again, when a part cannot start. It returns when the
 * server's graph is open; the API and the Temporal workers run before that. A standby starts none of its roles until it leads.
 */
export async function runWorker(options: RunWorkerOptions): Promise<RunningWorker> {
  const { role, sites = [] } = options;
  const closers: Closer[] = [];
  const workers: Worker[] = [];
  const has = (wanted: Role): boolean => role === "all" || role === wanted;
  try {
    const opened = await openContext(options, closers);
    closers.push(await serveMonitor(opened.monitor, opened.logger));
    const postgres = has("graph") ? postgresSettings(opened.config) : undefined;
    const context = postgres === undefined ? opened : { ...opened, base: { ...opened.base, ...LEADER_POLLS } };
    const term = postgres && (await becomeLeader(context, postgres, options.standby));
    context.monitor.checks.set("workers", () => {
      if (workers.length === 0 || workers.some((worker) => worker.getState() !== "RUNNING"))
        throw new Error("the process is starting or stopping");
    });
    const server = has("graph") ? await startServer(context, options.files, term) : undefined;
    const link = (server === undefined ? remoteLink() : undefined) ?? localLink(options.dataFolder);
    const settings = server ?? (await serverSettings(context, link));
    // A thread has only the providers of this build.
    const threads = options.registry === undefined ? deviceThreadCount() : 0;
    const confirmLead = term && ((): Promise<void> => term.claim.confirm());
    if (has("devices"))
      workers.push(...(await deviceWorkers(context, { ...settings, link, sites, threads, confirmLead })));
    if (has("workflows")) workers.push(await workflowWorker(context, settings.scope));
    if (server !== undefined) workers.push(await server.createWorker());
    const codec = new PayloadCodec(settings.payloadKey);
    for (const worker of workers) encryptTasks(worker, codec);
    // Activities signal their workflows through it.
    encryptCalls(context.base.connection.workflowService, codec);
    const queues = workers.map((worker) => worker.options.taskQueue);
    const ended = runAll(workers, server === undefined ? link : undefined, settings.payloadKey).finally(() =>
      closeAll(closers),
    );
    const shutdown = (): void => {
      for (const worker of workers) if (worker.getState() === "RUNNING") worker.shutdown();
    };
    await Promise.race([server?.ready, ended]).catch(async (error: unknown) => {
      shutdown();
      await ended.catch(() => undefined);
      throw error;
    });
    context.logger.info({ role, api: server?.api, temporal: options.temporal.address, queues }, "worker runs");
    return { api: server?.api, ended, shutdown };
  } catch (error) {
    await closeAll(closers);
    throw error;
  }
}

async function openContext(options: RunWorkerOptions, closers: Closer[]): Promise<RoleContext> {
  const { role, dataFolder, temporal, registry = createRegistry() } = options;
  const { address, namespace = "default", security } = temporal;
  const logger = createLogger({ name: `worker ${role}` });
  installRuntimeOnce(logger);
  const config = await readConfig(dataFolder);
  registry.enableOnly(config.providers);
  if (temporal.shared === true) await withClient(temporal, checkNamespace);
  const connection = await NativeConnection.connect({ address, ...security });
  closers.push(() => connection.close());
  const monitor = createMonitor(role);
  monitor.checks.set("temporal", () =>
    withClient(temporal, (client) => client.workflowService.describeNamespace({ namespace }), READINESS_TIMEOUT_MS),
  );
  const heartbeats = role === "workflows" ? undefined : startBackupHeartbeats(temporal, logger);
  if (heartbeats !== undefined) closers.push(heartbeats.close);
  const base: RoleContext["base"] = {
    connection,
    namespace,
    dataConverter: dataConverterPaths,
    interceptors: { activity: [activityMetrics(monitor.metrics), ...(heartbeats ? [heartbeats.interceptor] : [])] },
    // By default the SDK holds heartbeats back for 80% of their time-out, which leaves a busy worker no margin.
    maxHeartbeatThrottleInterval: "1s",
  };
  return { dataFolder, config, temporal, registry, logger, monitor, base, closers };
}

async function serverSettings(context: RoleContext, link: ServerLink): Promise<JoinedSettings> {
  const settings = await joinServer(context, link);
  context.registry.enableOnly(settings.providers ?? context.config.providers);
  return settings;
}

/** `link`: to the server, if it is another process. The workers stop when it has another build or payload key. */
async function runAll(workers: readonly Worker[], link: ServerLink | undefined, payloadKey: PayloadKey): Promise<void> {
  const stopped = new AbortController();
  const runs = workers.map((worker) => worker.run());
  try {
    await Promise.race([
      Promise.all(runs),
      ...(link === undefined ? [] : [watchServer(link, payloadKey, stopped.signal)]),
    ]);
  } finally {
    stopped.abort();
    for (const worker of workers) if (worker.getState() === "RUNNING") worker.shutdown();
    await Promise.allSettled(runs);
  }
}

async function closeAll(closers: Closer[]): Promise<void> {
  for (const close of closers.splice(0).reverse()) await close();
}

let installed = false;

/** The SDK logs this for every worker that has only one kind of task, as all of ours do. */
const EXPECTED = /^No (workflows|activities|Nexus services) registered/;

/** One Temporal runtime a process; signals are ours to handle, so that the store closes after the workers. */
function installRuntimeOnce(logger: Logger): void {
  if (installed) return;
  installed = true;
  const forward = new DefaultLogger("WARN", ({ level, message, meta }) => {
    if (EXPECTED.test(message)) return;
    // The message of an error is not enumerable, so JSON leaves it out.
    const error: unknown = meta?.["error"];
    // It holds a result, which the workflow handles and the plan reports.
    if (isFailedAttempt(error)) return;
    const fields = { temporal: meta, ...(error instanceof Error && { error: error.message }) };
    if (level === "ERROR") logger.error(fields, message);
    else logger.warn(fields, message);
  });
  Runtime.install({ shutdownSignals: [], logger: forward });
}

/**
 * The composition root: which providers exist, which activities a role offers, what they are made of. The role `graph`
 * owns the data folder and serves the API; `devices` speaks to devices; `workflows` runs the pipeline. `all` is the
 * three in one process, with the same code paths: devices ask the owner over its API even then.
 */
import { DefaultLogger, NativeConnection, Runtime, Worker, type WorkerOptions } from "@temporalio/worker";
import type { Logger } from "pino";
import { createDeviceActivities } from "../activities/device/device-activities.ts";
import { profilesDocument } from "../activities/device-knowledge.ts";
import { createGraphActivities } from "../activities/control/graph-activities.ts";
import { type GraphActivityOptions, GraphContext } from "../activities/control/graph-context.ts";
import { createLockActivities } from "../activities/control/lock-activities.ts";
import { type ServedApi, serveApi } from "../api/create-api.ts";
import { TaskQueue } from "../contract/task-queue.ts";
import type { FileOperations } from "../graph/files.ts";
import { type GraphStore, openStore } from "../graph/store.ts";
import type { ProviderRegistry } from "../providers/registry.ts";
import { readApiAccess } from "../runtime/api-access.ts";
import { createLogger } from "../runtime/logging.ts";
import { ownerClient } from "../runtime/owner-client.ts";
import { dataPaths } from "../runtime/paths.ts";
import { type SecretBox, openSecretBox } from "../runtime/secrets.ts";
import { connectTemporal } from "../runtime/temporal-client.ts";
import type { TemporalPort } from "../runtime/temporal-port.ts";
import { checkBasis } from "../services/ownership/basis.ts";
import { workflowBundlePath } from "./build-workflow-bundle.ts";
import { type TenureConfig, readConfig, readConfiguredApproval, readConfiguredPolicy, timingOf } from "./config.ts";
import { dataConverterPaths } from "./data-converter.ts";
import { readGivenProfiles } from "./device-profiles.ts";
import { createRegistry } from "./providers.ts";
import { endAtStandstill } from "./end-at-standstill.ts";
import { superviseRecovery } from "./recovery-supervisor.ts";

export const ROLES = ["graph", "devices", "workflows", "all"] as const;
export type Role = (typeof ROLES)[number];

export interface RunWorkerOptions {
  readonly role: Role;
  readonly dataFolder: string;
  readonly temporal: { readonly address: string; readonly ui: string | undefined };
  /** File operations of the store; a test of crashes watches and ends them. */
  readonly files?: FileOperations;
  /** Default: the providers of this build. */
  readonly registry?: ProviderRegistry;
}

export interface RunningWorker {
  /** Ends when the worker was shut down, or rejects when it failed. Everything it opened is closed then. */
  readonly ended: Promise<void>;
  /** Address of the API, where this role serves it. */
  readonly api: string | undefined;
  shutdown(): void;
}

type Closer = () => Promise<unknown>;
type Base = Pick<WorkerOptions, "connection" | "namespace" | "dataConverter" | "maxHeartbeatThrottleInterval">;

/** Starts one worker process's work. Rejects, with everything closed again, when a part cannot start. */
export async function runWorker(options: RunWorkerOptions): Promise<RunningWorker> {
  const { role, dataFolder } = options;
  const logger = createLogger({ name: `worker ${role}` });
  installRuntimeOnce(logger);
  /** Undone in reverse order. */
  const closers: Closer[] = [];
  try {
    const config = await readConfig(dataFolder);
    const validationPolicy = await readConfiguredPolicy(dataFolder, config);
    const approval = await readConfiguredApproval(dataFolder, config);
    const { address, ui } = options.temporal;
    const temporal = await connectTemporal({
      address,
      ui,
      namespace: config.temporal.namespace,
      ...dataConverterPaths,
    });
    closers.push(() => temporal.close());
    const connection = await NativeConnection.connect({ address });
    closers.push(() => connection.close());
    const base: Base = {
      connection,
      namespace: config.temporal.namespace,
      dataConverter: dataConverterPaths,
      // By default the SDK holds heartbeats back for 80% of their time-out, which leaves a busy worker no margin.
      maxHeartbeatThrottleInterval: "1s",
    };
    const registry = options.registry ?? createRegistry();
    registry.enableOnly(config.providers);
    const has = (wanted: Exclude<Role, "all">): boolean => role === "all" || role === wanted;
    const workers: Worker[] = [];
    let api: ServedApi | undefined;
    if (has("graph")) {
      const profiles = await readGivenProfiles(dataFolder, config, registry);
      const store = await openOwnedStore(dataFolder, logger, options.files);
      closers.push(() => store.close());
      const openSecrets = (): Promise<SecretBox> => openSecretBox(dataPaths(dataFolder).secretKeys);
      const graph = { store, registry, profiles, approval, validationPolicy, openSecrets };
      closers.push(
        await superviseRecovery({ context: new GraphContext(graph), temporal, logger, timing: timingOf(config) }),
      );
      const served = await serveApi({
        store,
        temporal,
        logger,
        port: config.api.port,
        timing: timingOf(config),
        transactionLimit: config.transaction.maxDevices,
        profiles: profilesDocument(profiles),
      });
      closers.push(() => served.close());
      api = served;
      workers.push(await controlWorker(base, { graph, temporal, config }));
    }
    if (has("devices")) workers.push(...(await deviceWorkers(base, registry, dataFolder, logger)));
    if (has("workflows")) workers.push(await workflowWorker(base));
    logger.info({ role, api: api?.address, temporal: address }, "worker runs");
    return {
      api: api?.address,
      ended: runAll(workers).finally(() => closeAll(closers)),
      shutdown: () => {
        for (const worker of workers) if (worker.getState() === "RUNNING") worker.shutdown();
      },
    };
  } catch (error) {
    await closeAll(closers);
    throw error;
  }
}

async function openOwnedStore(
  dataFolder: string,
  logger: Logger,
  files: FileOperations | undefined,
): Promise<GraphStore> {
  const store = await openStore({
    dataFolder,
    ...(files === undefined ? {} : { files }),
    checkBasis,
    report: (event) => {
      logger.warn({ event }, "the graph was repaired");
    },
    standstill: endAtStandstill((message) => {
      logger.fatal(message);
    }),
  });
  logger.info({ opening: store.opening }, "the journal is open");
  return store;
}

interface Control {
  readonly graph: GraphActivityOptions;
  readonly temporal: TemporalPort;
  readonly config: TenureConfig;
}

function controlWorker(base: Base, { graph, temporal, config }: Control): Promise<Worker> {
  const { store } = graph;
  return Worker.create({
    ...base,
    taskQueue: TaskQueue.control,
    activities: {
      ...createGraphActivities(graph),
      ...createLockActivities({
        store,
        isClosed: async (id) => (await temporal.state(id))?.kind !== "running",
        reapEveryMs: config.locks.reapEvery * 1000,
      }),
    },
    // Each wait for locks takes a slot; a decision must never queue behind them.
    maxConcurrentActivityTaskExecutions: 2000,
    shutdownGraceTime: "1s",
  });
}

async function deviceWorkers(
  base: Base,
  registry: ProviderRegistry,
  dataFolder: string,
  logger: Logger,
): Promise<readonly Worker[]> {
  const secrets = await openSecretBox(dataPaths(dataFolder).secretKeys);
  if (secrets.key === "made") {
    logger.info({ keyId: secrets.keyId }, "made a key for configuration secrets in the data folder; backups omit it");
  }
  const owner = ownerClient(() => readApiAccess(dataFolder));
  const activities = createDeviceActivities({ registry, secrets, owner });
  const options = { ...base, activities, maxConcurrentActivityTaskExecutions: 200, shutdownGraceTime: "5s" } as const;
  return Promise.all(
    [TaskQueue.devices, TaskQueue.writes].map((taskQueue) => Worker.create({ ...options, taskQueue })),
  );
}

function workflowWorker(base: Base): Promise<Worker> {
  return Worker.create({
    ...base,
    taskQueue: TaskQueue.workflows,
    workflowBundle: { codePath: workflowBundlePath },
    // After a crash the next worker takes over within seconds instead of ten.
    stickyQueueScheduleToStartTimeout: "1s",
    // A transaction that another version began fails instead of hanging, and recovery finishes it from the journal.
    workflowFailureErrorTypes: {
      "*": [],
      applyTransaction: ["NondeterminismError"],
      recoverTransaction: ["NondeterminismError"],
    },
  });
}

async function runAll(workers: readonly Worker[]): Promise<void> {
  const runs = workers.map((worker) => worker.run());
  try {
    await Promise.all(runs);
  } finally {
    for (const worker of workers) if (worker.getState() === "RUNNING") worker.shutdown();
    await Promise.allSettled(runs);
  }
}

async function closeAll(closers: Closer[]): Promise<void> {
  for (const close of closers.splice(0).reverse()) await close();
}

let installed = false;

/** Said at every start of a worker that has one kind of task only; ours all do. */
const EXPECTED = /^No (workflows|activities|Nexus services) registered/;

/** One Temporal runtime a process; signals are ours to handle, so that the store closes after the workers. */
function installRuntimeOnce(logger: Logger): void {
  if (installed) return;
  installed = true;
  const forward = new DefaultLogger("WARN", ({ level, message, meta }) => {
    if (EXPECTED.test(message)) return;
    if (level === "ERROR") logger.error({ temporal: meta }, message);
    else logger.warn({ temporal: meta }, message);
  });
  Runtime.install({ shutdownSignals: [], logger: forward });
}

/**
 * The whole product on loopback for one test: simulated devices, a data directory, the server and its workflows. The test
 * acts through the API only, as the command line does.
 */
import { mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type RawApi, rawApi } from "./raw-api.ts";
import type { ChangeOptions } from "../../contract/api/changes/requests.ts";
import type { CreatePlanRequest } from "../../contract/api/plans/requests.ts";
import type { DecisionAnswer, PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import type { StartedRun, StartedSubmission } from "../../contract/api/common.ts";
import type { StatusView } from "../../contract/api/system/views.ts";
import type { SubmissionView } from "../../contract/api/changes/views.ts";
import type { StartedDevice } from "../../contract/api/devices/views.ts";
import { FINAL_PLAN_STATES, type PlanState } from "../../contract/plan-state.ts";
import { SEARCH_ATTRIBUTES } from "../../contract/temporal/task-queue.ts";
import type { CheckDriftResult, DriftOutcome, ImportDevicesResult } from "../../contract/workflows/observation.ts";
import type { AddDeviceResult } from "../../contract/workflows/inventory.ts";
import type { YangSource } from "../../model/yang/compile-yang.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { type DevServer, type StartDevServerOptions, startDevServer } from "../../runtime/temporal/dev-server.ts";
import { resolveTemporalProgram } from "../../runtime/temporal/resolve-temporal.ts";
import { type Simulator, type SimulatorOptions, startSimulator } from "../../simulator/simulator.ts";
import { eventually as ask } from "./eventually.ts";
import { type WorkerProcess, startWorkerProcess } from "./pipeline-process.ts";
import { writeExactPolicy } from "./exact-approvals.ts";

export interface WorldDevice extends Partial<Omit<SimulatorOptions, "name" | "users">> {
  readonly name: string;
}

export interface WorldOptions {
  /** Names, or simulator options beside the name; by default the demo's modules and two Ethernet ports, eth0 and eth1. */
  readonly devices: readonly (string | WorldDevice)[];
  /** Seconds; see `transaction` in `worker/settings/config.ts`. Default 60 and 10. */
  readonly transaction?: {
    readonly confirmWindow: number;
    readonly reserve?: number;
    readonly heartbeatTimeout?: number;
  };
  /** Further settings of `config.yaml`. */
  readonly config?: Readonly<Record<string, unknown>>;
  /**
   * `in-process`, the default: everything runs in this process, without Temporal (`engine/`). `temporal`: a Temporal server, and the
   * worker as a process that can be killed.
   */
  readonly engine?: "in-process" | "temporal";
  /** In process: a transaction tries an unreachable device again at once, instead of after 1, 2 and 4 seconds. */
  readonly skipsPauses?: boolean;
  /** `file` lets `restartTemporal` keep the workflows. Default: memory. */
  readonly temporalStorage?: "memory" | "file";
  /** The worker process logs at its default level, and `errors()` has all of it. */
  readonly keepsLog?: boolean;
  /** `graph`: the test starts the other workers itself. */
  readonly role?: "graph" | "all";
  /** Tenure plans nothing again, so a plan that ends stale or partial is the end of its change. */
  readonly exactApprovals?: boolean;
  /** Who acts. */
  readonly actor?: string;
}

/** Calls that wait do so until their limit, also over a restart of the worker; each rejects when the answer is a failure. */
export interface World {
  readonly folder: string;
  readonly temporal: Pick<DevServer, "address" | "uiUrl"> & { readonly pid?: number };
  readonly api: RawApi;
  /** The device of that name. */
  device(name: string): Simulator;
  readonly devices: readonly Simulator[];
  /** The present life of the worker process. */
  worker(): WorkerProcess;
  /** Starts the worker again after it was killed. */
  restart(): Promise<void>;
  /** Stops the Temporal server, runs `meanwhile`, and starts it again at the same address. */
  restartTemporal(meanwhile: () => unknown): Promise<void>;
  /** In process, returns when no workflow has work to do, or after a second. It saves the pauses of a long poll. */
  idle(): Promise<void>;
  /** In process, for a test that has moved the clock. */
  fireDueTimers(): void;
  /** Adds devices (all when none is named) and returns when their first contact is recorded. */
  addDevices(names?: readonly string[]): Promise<readonly AddDeviceResult[]>;
  importDevices(names?: readonly string[]): Promise<ImportDevicesResult>;
  /** Submits service files. */
  startPut(yaml: string, options?: Partial<ChangeOptions>): Promise<StartedSubmission>;
  /** The plan of a submission, waiting for its approval. Rejects when the submission failed or only compiled. */
  planOf(started: StartedSubmission): Promise<PlanSummary>;
  put(yaml: string, options?: Partial<ChangeOptions>): Promise<PlanSummary>;
  removeService(name: string, options?: Partial<ChangeOptions>): Promise<PlanSummary>;
  createPlan(request: CreatePlanRequest): Promise<PlanSummary>;
  approve(plan: Pick<PlanSummary, "plan" | "digest">): Promise<DecisionAnswer>;
  /** The plan once it is in one of these states; default: any final one. */
  waitForPlan(plan: string, options?: WaitOptions): Promise<PlanDetail>;
  /** Approves and waits for the end. */
  apply(plan: Pick<PlanSummary, "plan" | "digest">, options?: WaitOptions): Promise<PlanDetail>;
  drift(names?: readonly string[]): Promise<readonly DriftOutcome[]>;
  run<T>(started: StartedRun): Promise<T>;
  status(): Promise<StatusView>;
  /** Ends everything and removes the folder; may be called again. */
  stop(): Promise<void>;
}

export interface WaitOptions {
  readonly states?: ReadonlySet<PlanState>;
  readonly limitMs?: number;
}

/** Who may log in to the devices. */
export const USER = { name: "admin", password: "only on loopback" };
/** A credentials reference that gives `USER`, where the environment has `CREDENTIALS_ENV`. */
export const CREDENTIALS = "env:TENURE_TEST_DEVICE";
export const CREDENTIALS_ENV = { TENURE_TEST_DEVICE_USERNAME: USER.name, TENURE_TEST_DEVICE_PASSWORD: USER.password };

const DEFAULT_CONFIG = `<interfaces xmlns="urn:tenure:demo:interfaces">${["eth0", "eth1"]
  .map((name) => `<interface><name>${name}</name><type>ethernet</type></interface>`)
  .join("")}</interfaces>`;

/** Starts a world; nothing is added to it yet. Rejects, with everything ended again, when a part does not start. */
export async function startWorld(options: WorldOptions): Promise<World> {
  /** Undone in reverse order. */
  const closers: (() => Promise<unknown>)[] = [];
  const stop = async (): Promise<void> => {
    const errors: unknown[] = [];
    for (const close of closers.splice(0).reverse()) await close().catch((error: unknown) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  };
  try {
    return await assemble(options, closers, stop);
  } catch (error) {
    await stop();
    throw error;
  }
}

async function assemble(
  options: WorldOptions,
  closers: (() => Promise<unknown>)[],
  stop: () => Promise<void>,
): Promise<World> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-world-"));
  closers.push(() => rm(folder, { recursive: true, force: true }));
  const { transaction = { confirmWindow: 60, reserve: 10 }, config = {} } = options;
  // Tests count the requests of devices.
  const drift = { every: "off" };
  // JSON is YAML.
  await writeFile(dataPaths(folder).configFile, JSON.stringify({ transaction, drift, ...config }));
  if (options.exactApprovals === true) writeExactPolicy(folder);
  const modules = await demoModules();
  const devices = await Promise.all(
    options.devices.map((each) =>
      startSimulator({
        modules,
        initialConfigXml: DEFAULT_CONFIG,
        ...(typeof each === "string" ? { name: each } : each),
        users: [USER],
      }),
    ),
  );
  for (const device of devices) closers.push(() => device.stop());
  const host = await (options.engine === "temporal" ? onTemporal(folder, options) : inProcess(folder, options));
  closers.push(host.stop);
  const { start, idle } = host;
  let worker = await start();
  closers.push(() => worker.shutDown());
  /** What did not come in time may stand explained in the worker's log. */
  const eventually: typeof ask = (what, question, limits) =>
    ask(what, question, limits).catch((error: unknown): never => {
      throw new Error(`${messageOf(error)}\nthe worker said:\n${worker.errors()}`, { cause: error });
    });
  const api = rawApi({ dataFolder: folder, actor: options.actor ?? "alice" });

  const device = (name: string): Simulator => {
    const found = devices.find((each) => each.name === name);
    if (found === undefined) throw new RangeError(`the world has no device ${name}`);
    return found;
  };
  const run = <T>(started: StartedRun): Promise<T> => runResult<T>({ api, eventually, idle }, started);
  const planOf = (started: StartedSubmission): Promise<PlanSummary> => plannedBy({ api, eventually, idle }, started);
  const startPut: World["startPut"] = (text, more = {}) =>
    api.post("/services", { mode: "plan", files: [{ name: "services.yaml", text }], ...more });
  const approve: World["approve"] = ({ plan, digest }) => api.post(`/plans/${plan}/approve`, { digest });
  const waitForPlan: World["waitForPlan"] = (plan, { states = FINAL_PLAN_STATES, limitMs } = {}) => {
    const inState = async (): Promise<PlanDetail | undefined> => {
      if (states === FINAL_PLAN_STATES) await idle();
      const detail = await api.get<PlanDetail>(`/plans/${plan}`);
      if (states.has(detail.state)) return detail;
      // Returns when the state changes. Polling a plan costs more than applying it.
      await api.get(`/plans/${plan}/progress`, { after: detail.state, wait: 5 });
      return undefined;
    };
    return eventually(`plan ${plan} in state ${[...states].join("|")}`, inState, { limitMs });
  };

  return {
    folder,
    temporal: host.temporal,
    idle,
    api,
    devices,
    device,
    run,
    planOf,
    startPut,
    approve,
    waitForPlan,
    stop,
    worker: () => worker,
    restart: async () => {
      await worker.ended;
      worker = await start();
    },
    restartTemporal: host.restartTemporal,
    fireDueTimers: host.fireDueTimers,
    addDevices: async (names = devices.map((each) => each.name)) =>
      Promise.all(
        names.map(async (name) => {
          const address = `127.0.0.1:${String(device(name).port)}`;
          const settings = { name, address, credentials: CREDENTIALS, hostKey: { kind: "accept-new" } };
          return run<AddDeviceResult>(await api.post<StartedDevice>("/devices", settings));
        }),
      ),
    importDevices: async (names) =>
      run<ImportDevicesResult>(
        await api.post<StartedRun>("/imports", {
          mode: "record",
          empty: "refuse",
          desired: "overwrite",
          ...(names === undefined ? {} : { devices: names }),
        }),
      ),
    put: async (text, more) => planOf(await startPut(text, more)),
    removeService: async (name, more = {}) =>
      planOf(await api.post<StartedSubmission>(`/services/${name}/removal`, { mode: "plan", ...more })),
    createPlan: async (request) => planOf(await api.post<StartedSubmission>("/plans", request)),
    apply: async (plan, options) => {
      await approve(plan);
      return waitForPlan(plan.plan, options);
    },
    drift: async (names) =>
      (
        await run<CheckDriftResult>(
          await api.post<StartedRun>("/drift-checks", names === undefined ? {} : { devices: names }),
        )
      ).outcomes,
    status: () => api.get<StatusView>("/status"),
  };
}

/** Where the workflows and the worker run. */
interface Host extends Pick<World, "temporal" | "restartTemporal" | "idle" | "fireDueTimers" | "stop"> {
  readonly start: () => Promise<WorkerProcess>;
}

async function onTemporal(folder: string, { temporalStorage, role, keepsLog }: WorldOptions): Promise<Host> {
  let temporalLog = "";
  const server: StartDevServerOptions = {
    onOutput: (text) => {
      temporalLog = (temporalLog + text).slice(-4000);
    },
    program: resolveTemporalProgram().path,
    storage:
      temporalStorage === "file" ? { kind: "file", path: join(folder, "temporal", "temporal.db") } : { kind: "memory" },
    searchAttributes: SEARCH_ATTRIBUTES,
  };
  let temporal = await startDevServer(server);
  return {
    temporal,
    start: () =>
      startWorkerProcess({
        folder,
        role,
        keepsLog,
        temporal: temporal.address,
        env: { ...CREDENTIALS_ENV, TENURE_TEMPORAL_UI: temporal.uiUrl },
      }).catch((error: unknown): never => {
        throw new Error(`${messageOf(error)}\nTemporal said:\n${temporalLog}`, { cause: error });
      }),
    restartTemporal: async (meanwhile) => {
      await temporal.stop();
      await meanwhile();
      temporal = await startDevServer({ ...server, port: Number(temporal.address.split(":")[1]) });
    },
    idle: () => Promise.resolve(),
    fireDueTimers: () => {
      throw new Error("The timers of a Temporal server follow its own clock.");
    },
    stop: () => temporal.stop(),
  };
}

async function inProcess(folder: string, { skipsPauses = false }: WorldOptions): Promise<Host> {
  // Loading the server takes a second, which the other worlds do not need.
  const { UI_URL, startEngine, startInProcess } = await import("./engine/in-process.ts");
  const running = startEngine();
  const needsServer = (): never => {
    throw new Error('This needs a Temporal server. Start the world with engine: "temporal".');
  };
  running.engine.skipsPauses = skipsPauses;
  Object.assign(process.env, CREDENTIALS_ENV);
  return {
    temporal: {
      uiUrl: UI_URL,
      get address() {
        return needsServer();
      },
    },
    start: () => startInProcess(folder, running),
    restartTemporal: needsServer,
    idle: () => running.engine.idle(1000),
    fireDueTimers: () => running.engine.fireDueTimers(),
    stop: () => running.stop(),
  };
}

interface Asking {
  readonly api: RawApi;
  readonly eventually: typeof ask;
  readonly idle: World["idle"];
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

async function runResult<T>({ api, eventually, idle }: Asking, { run }: StartedRun): Promise<T> {
  const [kind = "", ...rest] = run.split("/");
  await idle();
  const ended = await eventually(`run ${run}`, async () => {
    const view = await api.get<RunView<T>>(`/runs/${kind}/${encodeURIComponent(rest.join("/"))}`, { wait: 10 });
    return view.kind === "running" ? undefined : view;
  });
  if (ended.kind === "completed") return ended.result;
  throw new Error(`run ${run} failed: ${ended.error.code}: ${ended.error.message}`);
}

async function plannedBy({ api, eventually, idle }: Asking, { submission }: StartedSubmission): Promise<PlanSummary> {
  await idle();
  const view = await eventually(`the plan of ${submission}`, async () => {
    const answer = await api.get<SubmissionView>(`/submissions/${submission}`, { wait: 10 });
    return answer.kind === "running" ? undefined : answer;
  });
  if (view.kind === "planned") return view.plan;
  throw new Error(
    view.kind === "failed" ? `${view.error.code}: ${view.error.message}` : "the submission only compiled",
  );
}

let demo: Promise<readonly YangSource[]> | undefined;

/** The modules of `examples/yang`. */
export function demoModules(): Promise<readonly YangSource[]> {
  demo ??= readDemoModules();
  return demo;
}

async function readDemoModules(): Promise<readonly YangSource[]> {
  const folder = new URL("../../examples/yang/", import.meta.url);
  const names = (await readdir(folder)).filter((name) => name.endsWith(".yang"));
  return Promise.all(names.map(async (name) => ({ name, text: await readFile(new URL(name, folder), "utf8") })));
}

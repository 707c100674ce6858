/** Runs cells of the fault matrix in this process: the product's workflows and activities, without Temporal. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { asyncLocalStorage } from "@temporalio/activity";
import { createGraphActivities, createLockActivities } from "../../activities/control/graph-activities.ts";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import { createApi } from "../../api/create-api.ts";
import { treeFromItems } from "../../codec/items.ts";
import { ACTOR_HEADER } from "../../contract/api/protocol.ts";
import { headOf } from "../../contract/list.ts";
import { Message } from "../../contract/messages.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { RolloutInput } from "../../contract/workflows/fleet.ts";
import type { ApplyTransactionInput } from "../../contract/workflows/transaction.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { type GraphStore, openStore } from "../../graph/store.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { createLogger } from "../../runtime/logging.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { type SecretBox, openSecretBox } from "../../runtime/secrets/secrets.ts";
import { checkBasis } from "../../services/ownership/basis.ts";
import { generateTlsIdentity } from "../../simulator/protocols/certificates.ts";
import { generateHostKey } from "../../simulator/protocols/netconf/ssh-server.ts";
import { type Simulator, type SimulatorOptions, configXml, startSimulator } from "../../simulator/simulator.ts";
import { createRegistry } from "../../worker/providers.ts";
import { superviseRecovery } from "../../server/delivery/transactions/recovery-supervisor.ts";
import { inProcessClient } from "../../server/operations/workers/worker-service.ts";
import * as workflows from "../../workflows/index.ts";
import { deviceTransaction } from "../../workflows/transaction/apply-transaction.ts";
import { type Cell, kindsOf, timeoutsOf } from "../faults/cell.ts";
import { LEAF_CHANGE, MODULES, linkXml, planRequest } from "../faults/changes.ts";
import type { DeviceKind } from "../faults/device-kinds.ts";
import type { Evidence } from "../faults/invariants.ts";
import { type Tenure, Trial } from "../faults/trial.ts";
import { eventually } from "../support/eventually.ts";
import { CREDENTIALS, USER } from "../support/pipeline-world.ts";
import { valueOf } from "../support/results.ts";
import { type Branch, CachedStore, branchOf } from "./branch-store.ts";
import { Engine, frozen } from "./engine.ts";
import { ServerOutage } from "./server-outage.ts";
import { inVirtualTime } from "./virtual-time.ts";
import { Tasks } from "../../server/base/tasks.ts";
import { type RequestContext, requestContext } from "../../server/inventory/request-context.ts";
import { never } from "./workflow-stand-in.ts";
import { sessionAlerts } from "../../server/delivery/transactions/session-alerts.ts";
import { withFailedAttempts } from "../../activities/failed-attempts.ts";

const TIMING = { confirmWindowMs: 60_000, reserveMs: 12_000 };
const TOKEN = "harness";
const SCHEMA = valueOf(compileYang(MODULES, { implement: "all", features: "all" }));
const IDENTITY = { users: [USER], hostKey: generateHostKey(), tls: generateTlsIdentity(USER.name) };
const registry = createRegistry();
const logger = createLogger({ name: "harness", level: "error", write: () => undefined });

/** An approved plan whose transactions have not started. */
interface Approved {
  readonly plan: string;
  readonly names: readonly [string, string];
  readonly ids: readonly string[];
  readonly transactions: readonly ApplyTransactionInput[];
  /** Runs the transactions of a per-device plan. */
  readonly rollout: RolloutInput | undefined;
  readonly base: CachedStore;
}

/** Faults of Tenure itself. */
export interface Interruptions {
  readonly killWorker: () => void;
  readonly freezeWorker: () => void;
  readonly alerts: () => ReturnType<typeof sessionAlerts>;
  readonly terminate: () => void;
  readonly outage: ServerOutage;
}

export type Story = (trial: Trial, interruptions: Interruptions) => Promise<Evidence>;

export class Harness {
  readonly #store: GraphStore;
  readonly #secrets: SecretBox;
  readonly #planner = new Engine();
  readonly #api: ReturnType<typeof createApi>;
  readonly #plans = new Map<string, Promise<Approved>>();
  /** They keep their ports, since the inventory refuses an address twice. */
  readonly #planned: Simulator[] = [];
  readonly #started: (ApplyTransactionInput | RolloutInput)[] = [];

  static async start(): Promise<Harness> {
    const noSync = (): Promise<void> => Promise.resolve();
    const openForWriting: typeof realFiles.openForWriting = async (path) => ({
      ...(await realFiles.openForWriting(path)),
      sync: noSync,
    });
    const files = { ...realFiles, openForWriting, syncFolder: noSync };
    const store = await openStore({
      dataFolder: mkdtempSync(join(tmpdir(), "tenure-safety-")),
      reserveBytes: 0,
      checkBasis,
      files,
    });
    return new Harness(store, await openSecretBox(store.paths.secretKeys));
  }

  private constructor(store: GraphStore, secrets: SecretBox) {
    this.#store = store;
    this.#secrets = secrets;
    this.#api = createApi({ context: this.#equip(this.#planner, store), logger, token: TOKEN });
    this.#planner.workflows = {
      ...workflows,
      applyTransaction: (input: ApplyTransactionInput) => new Promise(() => this.#started.push(input)),
      rollOut: (input: RolloutInput) => new Promise(() => this.#started.push(input)),
    };
  }

  async stop(): Promise<void> {
    this.#planner.stop();
    await Promise.all(this.#planned.map((device) => device.stop()));
    await this.#api.close();
    await this.#store.close();
    rmSync(this.#store.paths.folder, { recursive: true, force: true });
  }

  /** One cell at a time: the clock is global. */
  async run(cell: Cell, story: Story = (trial) => trial.run()): Promise<Evidence> {
    const approved = await this.#approved(cell);
    const engine = new Engine();
    const load = { isBusy: () => approved.base.queries > 0, isWaiting: () => engine.attempts.size > 0 };
    const { change = LEAF_CHANGE, quirks = [] } = cell.scenario;
    const kinds = kindsOf(cell);
    // The fake clock stands still between requests, and the invariants need their order.
    let requests = 0;
    const start = (index: 0 | 1): Promise<Simulator> =>
      startDevice(approved.names[index], kinds[index], {
        initialConfigXml: linkXml(change.before),
        quirks: index === 0 ? quirks : [],
        logClock: () => Date.now() + (requests += 1),
      });
    const devices = [await start(0), await start(1)] as const;
    const settings = devices.map((device, index) => {
      const port = Number(kinds[index]!.settings(device).address.split(":")[1]);
      return [device.name, { port, ...(index === 0 ? timeoutsOf(cell.kind, cell.scenario) : {}) }] as const;
    });
    try {
      return await inVirtualTime(load, async () => {
        const branch = await branchOf(approved.base.store, Object.fromEntries(settings));
        const outage = new ServerOutage();
        const context = this.#equip(engine, branch.store, outage);
        engine.states.set(workflowId.planAndApply(approved.plan), { kind: "running" });
        const stopRecovery = await superviseRecovery({ ...context, context });
        const tenure = tenureOf(approved, branch, engine);
        const own = workflowId[approved.rollout ? "rollOut" : "applyTransaction"](approved.plan);
        try {
          return await story(new Trial({ tenure, cell, kinds, devices, plan: approved.plan }), {
            killWorker: () => engine.killAttempts(),
            freezeWorker: () => engine.freezeAttempts(),
            alerts: () => sessionAlerts(branch.store.transactions),
            terminate: () => engine.drop(own),
            outage,
          });
        } finally {
          engine.stop();
          await stopRecovery();
          assert.deepEqual(engine.failures, []);
        }
      });
    } finally {
      await Promise.all(devices.map((device) => device.stop()));
    }
  }

  #equip(engine: Engine, store: GraphStore, outage = new ServerOutage()): RequestContext {
    const options = { store, registry, approval: { author: "may-approve" } } as const;
    const context = requestContext(options, { temporal: engine, tasks: new Tasks(logger), timing: TIMING });
    const server = outage.wrap(inProcessClient(context));
    engine.workflows = workflows;
    engine.activities = {
      ...createGraphActivities(context),
      ...createLockActivities({ store, isClosed: () => Promise.resolve(false) }),
      ...withFailedAttempts(
        createDeviceActivities({
          registry,
          secrets: this.#secrets,
          // No transaction may depend on running history.
          owner: mortal({ ...server, recordRead: () => Promise.reject(new Error("not recorded")) }),
        }),
      ),
    };
    return context;
  }

  #approved(cell: Cell): Promise<Approved> {
    const { change, checks } = cell.scenario;
    const key = JSON.stringify([kindsOf(cell).map(({ name }) => name), cell.policy, change, checks]);
    if (!this.#plans.has(key)) this.#plans.set(key, this.#plan(`c${this.#plans.size}`, cell));
    return this.#plans.get(key)!;
  }

  /** Adds and imports two devices, plans their change and approves it, on the real store. */
  async #plan(name: string, cell: Cell): Promise<Approved> {
    const names = [`${name}-a`, `${name}-b`] as const;
    const request = planRequest(name, cell, names);
    const devices: Simulator[] = [];
    for (const [index, kind] of kindsOf(cell).entries()) {
      const device = await startDevice(names[index]!, kind, { initialConfigXml: request.imported });
      devices.push(device);
      this.#planned.push(device);
      await this.#complete("/devices", { name: device.name, credentials: CREDENTIALS, ...kind.settings(device) });
    }
    await this.#complete("/imports", { mode: "record", empty: "refuse", devices: names });
    for (const device of devices) device.edit(request.drift);
    const { plan } = await this.#post<{ plan: string }>(request.route, request.body);
    const { digest } = await this.#until(async () => {
      const view = await this.#store.plan(plan);
      return view?.state === "waiting" ? view.plan : undefined;
    });
    await this.#planner.send(workflowId.planAndApply(plan), Message.approve, {
      digest,
      approver: "b",
      hold: "start",
    });
    const input = await this.#until(() => this.#started.pop());
    const rollout = "schedule" in input ? input : undefined;
    const transactions =
      "schedule" in input ? headOf(input.schedule.queue).map((each) => deviceTransaction(input.common, each)) : [input];
    const records = await Promise.all(
      transactions.flatMap((each) => each.devices).map(({ device }) => this.#store.device(device)),
    );
    const ids = names.map((each) => records.find((record) => record?.name === each)!.id);
    return { plan, names, ids, transactions, rollout, base: new CachedStore(this.#store) };
  }

  async #until<T>(ask: () => Promise<T | undefined> | T | undefined): Promise<T> {
    const { failures } = this.#planner;
    const answer = await eventually("planning", () => (failures.length > 0 ? null : ask()), { pauseMs: 10 });
    assert.deepEqual(failures.splice(0), []);
    return answer!;
  }

  async #post<T>(route: string, payload: object): Promise<T> {
    const headers = { authorization: `Bearer ${TOKEN}`, [ACTOR_HEADER]: "alice" };
    const answer = await this.#api.inject({ method: "POST", url: `/v1${route}`, headers, payload });
    assert.ok(answer.statusCode < 300, answer.body);
    return answer.json();
  }

  async #complete(route: string, payload: object): Promise<void> {
    await this.#planner.result((await this.#post<{ run: string }>(route, payload)).run);
  }
}

function startDevice(name: string, kind: DeviceKind, options: Partial<SimulatorOptions>): Promise<Simulator> {
  return startSimulator({ name, modules: MODULES, schema: SCHEMA, ...IDENTITY, ...kind.simulator, ...options });
}

/** A killed attempt no longer reaches the server. */
function mortal(owner: ServerClient): ServerClient {
  const calls = Object.entries(owner).map(([name, call]: [string, (...args: unknown[]) => Promise<unknown>]) => [
    name,
    (...args: unknown[]) => {
      const context = asyncLocalStorage.getStore();
      if (context !== undefined && frozen.has(context)) return never();
      return context?.cancellationSignal.aborted ? Promise.reject(new Error("killed")) : call(...args);
    },
  ]);
  return Object.fromEntries(calls) as ServerClient;
}

function tenureOf({ plan, names, ids, transactions, rollout }: Approved, branch: Branch, engine: Engine): Tenure {
  const { store } = branch;
  const records = () => transactions.map(({ transaction }) => store.transactions.find(transaction));
  return {
    approve() {
      const workflow = rollout ? "rollOut" : "applyTransaction";
      void engine.execute(
        workflow,
        workflowId[workflow](plan),
        { ...(rollout ?? transactions[0]), caption: { title: plan, author: "operator1" } },
        workflowId.planAndApply(plan),
      );
      return Promise.resolve();
    },
    progress: () =>
      Promise.resolve({
        hasEnded: records().every((record) => record?.concluded === true),
        revision: records()[0]?.revision,
        outcomes: [...branch.outcomes.values()].map(({ device, outcome }) => ({
          ...outcome,
          device,
          name: names[ids.indexOf(device)]!,
        })),
      }),
    async device(name) {
      const id = ids[names.indexOf(name)]!;
      const items = [...(await store.desiredDevice(id))!.items.values()].map(({ item }) => item);
      return {
        commitClass: records().find((record) => record?.devices[id])?.devices[id]?.commitClass,
        inSync: branch.isInSync(id),
        desired: configXml(valueOf(treeFromItems(SCHEMA, items))),
      };
    },
  };
}

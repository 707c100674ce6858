/** The real server, store and workflows with four simulated devices. Each sequence starts from a copy of one data directory. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CliError } from "../../client/cli-error.ts";
import type { SubmissionView } from "../../contract/api/changes/views.ts";
import type { StartedRun, StartedSubmission } from "../../contract/api/common.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { SyncReport } from "../../contract/api/sources/views.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import type { StatusView } from "../../contract/api/system/views.ts";
import { FINAL_PLAN_STATES } from "../../contract/plan-state.ts";
import { type Simulator, startSimulator } from "../../simulator/simulator.ts";
import { linkXml } from "../faults/changes.ts";
import { type DeviceKind, TWO_PHASE } from "../faults/device-kinds.ts";
import { type RunningEngine, startEngine, startInProcess } from "../support/engine/in-process.ts";
import { eventually } from "../support/eventually.ts";
import { type Netbox, startNetbox } from "../support/netbox/one-device.ts";
import type { WorkerProcess } from "../support/pipeline-process.ts";
import { CREDENTIALS, CREDENTIALS_ENV } from "../support/pipeline-world.ts";
import { type RawApi, rawApi } from "../support/raw-api.ts";
import { shiftClock } from "../support/shifted-clock.ts";
import { Account } from "./account.ts";
import { CliDevice, OTHER_DIALECT, PROFILE, ROTATION_ENV } from "./cli-device.ts";
import { DEFINITION, MODULES, POLICY, POOL, documentFor, instanceDocument } from "./documents.ts";
import { FIRST_PUT } from "./files.ts";
import { Network } from "./network.ts";
import { contentFor } from "./notation.ts";
import { CLI, DEVICES, type Instance, SYNCED } from "./reference.ts";
import { filesOf } from "./requests.ts";
import type { Table } from "./tables.ts";
import { Watchers } from "./watchers.ts";
import { restoreBackup } from "../../graph/backup/restore-backup.ts";
import { realFiles } from "../../graph/disk/files.ts";

/** Without TLS, whose handshakes would cost more than the plans. */
const RESTCONF: DeviceKind = {
  name: "restconf",
  commitClass: "direct",
  features: ["restconf", "atomic"],
  simulator: { restconf: { security: "plaintext" } },
  settings: ({ ports }) => ({
    provider: "restconf",
    address: `127.0.0.1:${ports.restconf}`,
    tls: { mode: "plaintext" },
  }),
};

export const KINDS: Table<DeviceKind> = { core: TWO_PHASE, e1: RESTCONF, e2: RESTCONF };

const REPLACE = ' xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="replace"';
const PROFILE_FILE = join("profiles", "lab.json");
const AUTHOR = "author";
/** A workflow whose next timer is due sooner only pauses. */
const PAUSE_MS = 60_000;
/** A task needs one run to see that its attempt has failed, and acts in the next. */
const QUIET_RUNS = 3;
const MAX_RUNS = 100;

/** What the devices and the store have at the start of each sequence. */
export interface Beginning {
  readonly running: Table<string>;
  readonly instances: readonly Instance[];
}

/** Withholds a device's reply to its next write. */
export interface Gate {
  /** False if the plan ends without that write. */
  readonly stops: (plan: string) => Promise<boolean>;
  readonly open: () => void;
}

export class Product {
  /** The YANG devices. */
  readonly devices: Table<Simulator>;
  readonly cli: CliDevice;
  readonly account: Account;
  readonly watchers = new Watchers();
  readonly #netbox: Netbox;
  readonly #root = mkdtempSync(join(tmpdir(), "tenure-model-"));
  #folder = join(this.#root, "template");
  #server: { readonly running: RunningEngine; readonly worker: WorkerProcess } | undefined;
  #api: RawApi | undefined;
  #copies = 0;

  static async start(
    { running, instances }: Beginning = { running: new Network().running, instances: FIRST_PUT.instances },
  ): Promise<Product> {
    Object.assign(process.env, CREDENTIALS_ENV, ROTATION_ENV);
    const account = new Account();
    const devices: Record<string, Simulator> = {};
    for (const name of Object.keys(KINDS)) {
      const initialConfigXml = linkXml(contentFor(name, running));
      devices[name] = await startSimulator({
        name,
        modules: MODULES,
        users: [account],
        initialConfigXml,
        ...KINDS[name]!.simulator,
      });
    }
    const cli = await CliDevice.start(running, account);
    const product = new Product(devices, cli, account, await startNetbox(SYNCED, { v: "1" }));
    product.watchers.attach();
    await product.#makeTemplate(instances);
    return product;
  }

  private constructor(devices: Table<Simulator>, cli: CliDevice, account: Account, netbox: Netbox) {
    this.account = account;
    this.cli = cli;
    this.#netbox = netbox;
    this.devices = devices;
  }

  get api(): RawApi {
    return this.#api!;
  }

  async #makeTemplate(instances: readonly Instance[]): Promise<void> {
    this.#folder = mkdtempSync(this.#folder);
    const token = join(this.#root, "netbox-token");
    writeFileSync(token, this.#netbox.readToken, { mode: 0o600 });
    const sources = [{ name: "netbox", url: this.#netbox.url, token: `file:${token}`, policy: "per-device" }];
    // The model predicts every read of a device.
    const config = { approval: { policy: "policy.yaml" }, sources, drift: { every: "off" } };
    writeFileSync(join(this.#folder, "config.yaml"), JSON.stringify(config));
    writeFileSync(join(this.#folder, "policy.yaml"), JSON.stringify({ ...POLICY, lastingApprovals: false }));
    mkdirSync(join(this.#folder, "profiles"));
    writeFileSync(join(this.#folder, PROFILE_FILE), JSON.stringify(PROFILE));
    await this.#open();
    for (const name of DEVICES) {
      const settings = name === CLI ? this.cli.settings : KINDS[name]!.settings(this.devices[name]!);
      await this.run("/devices", { name, credentials: CREDENTIALS, ...settings });
      if (name !== SYNCED) await this.api.post(`/devices/${name}/metadata`, { variables: { v: "1" } });
    }
    await this.sync("1");
    await this.run("/imports", { mode: "record", empty: "refuse", devices: DEVICES });
    const documents = [POOL, DEFINITION, documentFor("nested", "1"), ...instances.map(instanceDocument)];
    const { directory } = FIRST_PUT;
    const first = await this.submit("/services", {
      mode: "record",
      files: filesOf(documents, directory),
      directories: [directory],
    });
    assert.equal(first.kind, "compiled", JSON.stringify(first));
    await this.run("/drift-checks", { devices: DEVICES });
    await this.#close();
    cpSync(this.#folder, join(this.#root, "template"), { recursive: true });
  }

  /** Returns to the beginning. */
  async reset({ running }: Pick<Beginning, "running">): Promise<void> {
    await this.#close();
    this.watchers.arePaused = false;
    this.setClock(0);
    this.account.restore();
    rmSync(this.#folder, { recursive: true });
    this.#folder = join(this.#root, String((this.#copies += 1)));
    cpSync(join(this.#root, "template"), this.#folder, { recursive: true });
    for (const name of DEVICES) {
      this.setDown(name, false);
      this.devices[name]?.fireTimer();
      this.configure(name, running);
    }
    await this.#open();
  }

  /** Of this process only. */
  setClock(hours: number): void {
    shiftClock(hours * 3_600_000);
  }

  /** Open plans keep their workflows. */
  async restart(meanwhile?: () => void): Promise<void> {
    const { running, worker } = this.#server!;
    await worker.shutDown();
    meanwhile?.();
    this.#server = { running, worker: await startInProcess(this.#folder, running) };
    this.#api = this.as(AUTHOR);
  }

  /** The server starts again with an empty Temporal. */
  async loseWorkflows(): Promise<void> {
    await this.#close();
    await this.#open();
  }

  /** The server starts again from a backup of its present data, with an empty Temporal. */
  async restore(): Promise<void> {
    const from = `${this.#folder}-backup`;
    await this.run("/backups", { folder: from });
    await this.#close();
    for (const name of ["journal", "graph", "locks"]) rmSync(join(this.#folder, name), { recursive: true });
    await restoreBackup({ from, dataFolder: this.#folder, files: realFiles, clock: () => new Date(), actor: AUTHOR });
    rmSync(from, { recursive: true });
    await this.#open();
  }

  /** Drops all history that nothing needs. */
  async prune(): Promise<void> {
    await this.run("/history/prune", { before: "+30s", mode: "prune", recent: "delete", key: randomUUID() });
  }

  /** Each sequence begins with exact approvals, so that Tenure makes no plan that the model did not ask for. */
  async setLastingApprovals(lastingApprovals: boolean): Promise<void> {
    const file = join(this.#folder, "policy.yaml");
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), lastingApprovals }));
    await this.api.post("/policy/reload", {});
  }

  /** In a week, whose other approvals last. */
  async withApprovals<T>({ isLasting }: { readonly isLasting: boolean }, work: () => Promise<T>): Promise<T> {
    if (isLasting) return work();
    await this.setLastingApprovals(false);
    return work().finally(() => this.setLastingApprovals(true));
  }

  /** Makes this user the only member of the group `core`. */
  async setCoreApprover(name: string): Promise<void> {
    const policy = { ...POLICY, groups: { ...POLICY.groups, core: [name] } };
    await this.restart(() => writeFileSync(join(this.#folder, "policy.yaml"), JSON.stringify(policy)));
  }

  hasRunningWorkflow(id: string): boolean {
    const execution = this.#server!.running.engine.executions.get(id);
    return execution !== undefined && execution.end === undefined;
  }

  /** Fires the timers that are due, and returns when Tenure has nothing left to do by itself at this time. */
  async settle(): Promise<void> {
    const { engine } = this.#server!.running;
    const journal = join(this.#folder, "journal");
    const progress = (): string =>
      [engine.executions.size, ...readdirSync(journal).map((file) => statSync(join(journal, file)).size)].join();
    // The workflow of a change pauses for as long as a device is down.
    const endsSoon = ({ info, deadlines }): boolean =>
      info.workflowType !== "deliverChange" && [...deadlines.values()].some(({ at }) => at < Date.now() + PAUSE_MS);
    const isPausing = (): boolean =>
      [...engine.executions.values()].some(({ end, isBusy, run }) => end === undefined && (isBusy || endsSoon(run)));
    // After a start, the tasks do nothing until the graph can be read.
    await this.api.get("/plan-count");
    engine.fireDueTimers();
    let quiet = 0;
    for (let runs = 0; quiet < QUIET_RUNS; runs += 1) {
      assert.ok(runs < MAX_RUNS, "Tenure does not stop planning");
      const before = progress();
      await this.watchers.run();
      await this.#whenIdle("the end of the workflows", async () => (isPausing() ? undefined : true));
      quiet = progress() === before ? quiet + 1 : 0;
    }
  }

  async switchDialect(): Promise<void> {
    const file = join(this.#folder, PROFILE_FILE);
    const dialect = readFileSync(file, "utf8").includes("dialect") ? undefined : OTHER_DIALECT;
    writeFileSync(file, JSON.stringify({ ...PROFILE, dialect }));
    await this.restart();
  }

  /** The device resets every connection. A closed port could be taken by another socket meanwhile. */
  setDown(device: string, isDown: boolean): void {
    if (device === CLI) return this.cli.setDown(isDown);
    const action = { kind: "drop-session", when: "before" } as const;
    const faults = ["login", "*"].map((operation, index) => ({
      id: `down-${index}`,
      operation,
      occurrence: "every" as const,
      action,
    }));
    this.devices[device]!.setFaults(isDown ? faults : []);
  }

  configure(device: string, nodes: Table<string>): void {
    if (device === CLI) this.cli.configure(nodes);
    else this.devices[device]!.edit(linkXml(contentFor(device, nodes), REPLACE));
  }

  clearLogs(): void {
    for (const device of Object.values(this.devices)) device.clearRpcs();
    this.cli.clearLog();
  }

  /** The devices that received an edit since `clearLogs`. */
  edited(): string[] {
    return DEVICES.filter((name) => (this.devices[name] ?? this.cli).edits().length > 0);
  }

  gate(name: string): Gate {
    const device = this.devices[name]!;
    device.setFaults([{ id: "gate", operation: "write", occurrence: 1, action: { kind: "hold", when: "after" } }]);
    return {
      open: () => device.setFaults([]),
      stops: (plan) =>
        eventually(`the write of ${plan} to ${name}`, async () => {
          if (device.heldBy("gate") > 0) return true;
          return (await this.#hasEnded(plan)) ? false : undefined;
        }),
    };
  }

  async #hasEnded(plan: string): Promise<boolean> {
    return FINAL_PLAN_STATES.has((await this.api.get<PlanDetail>(`/plans/${plan}`)).state);
  }

  /** Returns when the plan has ended or waits for a lock. */
  async endedOrQueued(plan: string): Promise<void> {
    await eventually(`the end of ${plan}, or its wait for a lock`, async () => {
      const { waiters } = await this.api.get<StatusView>("/status");
      const isQueued = waiters.some(({ request }) => request.request.includes(plan));
      return isQueued || (await this.#hasEnded(plan)) ? true : undefined;
    });
  }

  async stateOf(plan: string): Promise<string> {
    return (await this.#whenIdle(plan, () => this.api.get<PlanDetail>(`/plans/${plan}`))).state;
  }

  async revision(): Promise<number> {
    return (await this.api.get<{ revision: number }>("/health")).revision;
  }

  /** The journal loses what the work appends. Returns after the acceptance and its drift check. */
  async lose(work: () => Promise<unknown>): Promise<void> {
    const [journal, copy] = [join(this.#folder, "journal"), join(this.#folder, "earlier")];
    cpSync(journal, copy, { recursive: true });
    await this.api.post("/devices/e1/metadata", { variables: { lost: "1" } });
    await work();
    await this.restart(() => {
      rmSync(journal, { recursive: true });
      renameSync(copy, journal);
    });
    await this.run("/store/accept-loss", {});
  }

  async stop(): Promise<void> {
    this.watchers.detach();
    this.setClock(0);
    await this.#close().finally(() =>
      Promise.all([
        this.#netbox.close(),
        this.cli.stop(),
        ...Object.values(this.devices).map((device) => device.stop()),
      ]),
    );
    rmSync(this.#root, { recursive: true });
  }

  async #open(): Promise<void> {
    const running = startEngine();
    running.engine.skipsPauses = true;
    this.#server = { running, worker: await startInProcess(this.#folder, running) };
    this.#api = this.as(AUTHOR);
  }

  async #close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    await server?.worker.shutDown();
    await server?.running.stop();
  }

  as(actor: string): RawApi {
    return rawApi({ dataFolder: this.#folder, actor });
  }

  #whenIdle<T>(what: string, ask: () => Promise<T | undefined>): Promise<T> {
    const { engine } = this.#server!.running;
    return eventually(
      what,
      async () => {
        await engine.idle(1000);
        assert.deepEqual(engine.failures, []);
        return ask();
      },
      { pauseMs: 5 },
    );
  }

  async run<T>(route: string, body: object): Promise<T> {
    const { run } = await this.api.post<StartedRun>(route, body);
    const path = `/runs/${run.replace(/\/(.*)/u, (_, id: string) => `/${encodeURIComponent(id)}`)}`;
    const view = await this.#whenIdle(run, async () => {
      const each = await this.api.get<RunView<T>>(path);
      return each.kind === "running" ? undefined : each;
    });
    assert.ok(view.kind === "completed", JSON.stringify(view));
    return view.result;
  }

  async sync(value: string): Promise<SyncReport> {
    await this.#netbox.setContext({ v: value });
    return this.run("/sources/netbox/sync", {});
  }

  async submit(route: string, body: object): Promise<Answer> {
    const started = await this.api.post<StartedSubmission>(route, body).catch(refusalOf);
    if ("code" in started) return { kind: "failed", submission: "", plan: "", error: started };
    return this.#whenIdle(route, async () => {
      const view = await this.api.get<SubmissionView>(`/submissions/${started.submission}`);
      assert.ok(view.kind !== "failed" || view.error.code !== "Internal", JSON.stringify(view));
      return view.kind === "running" ? undefined : view;
    });
  }

  ended(plan: string): Promise<PlanDetail> {
    return this.#whenIdle(`the end of ${plan}`, async () => {
      const detail = await this.api.get<PlanDetail>(`/plans/${plan}`);
      return FINAL_PLAN_STATES.has(detail.state) ? detail : undefined;
    });
  }
}

export type Answer = Exclude<SubmissionView, { kind: "running" }>;
type Refusal = Extract<SubmissionView, { kind: "failed" }>["error"];

/** Only a refusal of the request is an answer. An internal error fails the test. */
export function refusalOf(error: unknown): Refusal {
  if (!(error instanceof CliError) || error.body.code === "internal") throw error;
  return error.body;
}

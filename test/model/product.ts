/** The real server, store and workflows with three simulated devices. Each sequence starts from a copy of one data directory. */
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CliError } from "../../client/cli-error.ts";
import type { SubmissionView } from "../../contract/api/changes/views.ts";
import type { StartedRun, StartedSubmission } from "../../contract/api/common.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { SyncReport } from "../../contract/api/sources/views.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import { FINAL_PLAN_STATES } from "../../contract/plan-state.ts";
import { type Simulator, startSimulator } from "../../simulator/simulator.ts";
import { linkXml } from "../faults/changes.ts";
import { type DeviceKind, TWO_PHASE } from "../faults/device-kinds.ts";
import { type RunningEngine, startEngine, startInProcess } from "../support/engine/in-process.ts";
import { eventually } from "../support/eventually.ts";
import { type Netbox, startNetbox } from "../support/netbox/one-device.ts";
import type { WorkerProcess } from "../support/pipeline-process.ts";
import { CREDENTIALS, CREDENTIALS_ENV, USER } from "../support/pipeline-world.ts";
import { type RawApi, rawApi } from "../support/raw-api.ts";
import { DEFINITION, MODULES, POLICY, POOL, contentFor, documentFor, instanceDocument, pathOf } from "./documents.ts";
import { type Ask, FIRST_PUT, Network } from "./network.ts";
import { DEVICES, SYNCED, type Table } from "./reference.ts";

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
const AUTHOR = "author";

const commitId = (commit: number): string => String(commit).padStart(40, "0");

function filesOf(documents: readonly object[], directory: string | undefined): object[] {
  return documents.map((document) => ({
    name: `${(document as { name: string }).name}.yaml`,
    text: JSON.stringify(document),
    directory,
  }));
}

/** The route and body that make the request. */
export function requestFor(ask: Ask): readonly [string, object] {
  switch (ask.kind) {
    case "put": {
      const { instances, documents = {}, directory, repair, commit } = ask;
      const all = [
        ...instances.map(instanceDocument),
        ...Object.entries(documents).map((each) => documentFor(...each)),
      ];
      const ancestors = Array.from({ length: commit ?? 0 }, (_, index) => commitId(index));
      const whole = directory === undefined ? {} : { directories: [directory], prune: true };
      return [
        "/services",
        { files: filesOf(all, directory), ...whole, repair, commit: commit && { id: commitId(commit), ancestors } },
      ];
    }
    case "refresh-service":
      return ["/service-refreshes", { services: ask.services }];
    case "sync":
      return ["/sources/netbox/sync", {}];
    case "decommission":
      return ["/decommissions", { devices: [ask.device] }];
    case "remove":
      return [`/services/${ask.service}/removal`, { keep: ask.keep }];
    case "edit": {
      const [device, node] = ask.place.split(" ");
      const value = node!.includes("=") ? undefined : ask.value;
      return [
        "/edits",
        {
          devices: [device],
          edit: { kind: ask.value === undefined ? "delete" : "set", path: pathOf(ask.place), value },
        },
      ];
    }
    case "rollback":
      return ["/rollbacks", { to: ask.revision }];
    case "revert":
      return [`/plans/${ask.plan.id}/revert`, {}];
    case "accept":
      return ["/plans", { devices: [ask.device], direction: "accept" }];
    case "enforce":
      return ["/plans", { devices: ask.devices, direction: "enforce" }];
  }
}

/** Undefined if an agent cannot ask for it. */
export function agentChangeFor(ask: Ask): object | undefined {
  const [, body] = requestFor(ask);
  if (ask.kind === "edit") return { kind: "edit", ...body };
  if (ask.kind === "remove" && !ask.keep) return { kind: "remove", service: ask.service };
  if (ask.kind !== "put" || ask.directory !== undefined) return undefined;
  const { files } = body as { files: readonly { text: string }[] };
  return { kind: "put", documents: files.map(({ text }) => text).join("\n---\n") };
}

export class Product {
  readonly devices: Table<Simulator>;
  readonly #netbox: Netbox;
  readonly #root = mkdtempSync(join(tmpdir(), "tenure-model-"));
  #folder = join(this.#root, "template");
  #server: { readonly running: RunningEngine; readonly worker: WorkerProcess } | undefined;
  #api: RawApi | undefined;
  #copies = 0;

  static async start(): Promise<Product> {
    Object.assign(process.env, CREDENTIALS_ENV);
    const { running } = new Network();
    const devices: Record<string, Simulator> = {};
    for (const name of DEVICES) {
      const initialConfigXml = linkXml(contentFor(name, running));
      devices[name] = await startSimulator({
        name,
        modules: MODULES,
        users: [USER],
        initialConfigXml,
        ...KINDS[name]!.simulator,
      });
    }
    const product = new Product(devices, await startNetbox(SYNCED, { v: "1" }));
    await product.#makeTemplate();
    return product;
  }

  private constructor(devices: Table<Simulator>, netbox: Netbox) {
    this.#netbox = netbox;
    this.devices = devices;
  }

  get api(): RawApi {
    return this.#api!;
  }

  async #makeTemplate(): Promise<void> {
    this.#folder = mkdtempSync(this.#folder);
    const token = join(this.#root, "netbox-token");
    writeFileSync(token, this.#netbox.readToken, { mode: 0o600 });
    const sources = [{ name: "netbox", url: this.#netbox.url, token: `file:${token}`, policy: "per-device" }];
    writeFileSync(join(this.#folder, "config.yaml"), JSON.stringify({ approval: { policy: "policy.yaml" }, sources }));
    writeFileSync(join(this.#folder, "policy.yaml"), JSON.stringify(POLICY));
    await this.#open();
    for (const [name, device] of Object.entries(this.devices)) {
      await this.run("/devices", { name, credentials: CREDENTIALS, ...KINDS[name]!.settings(device) });
      if (name !== SYNCED) await this.api.post(`/devices/${name}/metadata`, { variables: { v: "1" } });
    }
    await this.sync("1");
    await this.run("/imports", { mode: "record", empty: "refuse", devices: DEVICES });
    const documents = [POOL, DEFINITION, documentFor("nested", "1"), ...FIRST_PUT.instances.map(instanceDocument)];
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

  /** Returns to the state of a new `Network`. */
  async reset({ running }: Network): Promise<void> {
    await this.#close();
    rmSync(this.#folder, { recursive: true });
    this.#folder = join(this.#root, String((this.#copies += 1)));
    cpSync(join(this.#root, "template"), this.#folder, { recursive: true });
    for (const [name, device] of Object.entries(this.devices)) {
      this.setDown(name, false);
      device.fireTimer();
      this.configure(name, running);
    }
    await this.#open();
  }

  /** The device resets every connection. A closed port could be taken by another socket meanwhile. */
  setDown(device: string, isDown: boolean): void {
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
    this.devices[device]!.edit(linkXml(contentFor(device, nodes), REPLACE));
  }

  /** The journal loses what the work appends. Returns after the acceptance and its drift check. */
  async lose(work: () => Promise<unknown>): Promise<void> {
    const [journal, copy] = [join(this.#folder, "journal"), join(this.#folder, "earlier")];
    cpSync(journal, copy, { recursive: true });
    await this.api.post("/devices/e1/metadata", { variables: { lost: "1" } });
    await work();
    const { running, worker } = this.#server!;
    await worker.shutDown();
    rmSync(journal, { recursive: true });
    renameSync(copy, journal);
    this.#server = { running, worker: await startInProcess(this.#folder, running) };
    this.#api = this.as(AUTHOR);
    await this.run("/store/accept-loss", {});
  }

  async stop(): Promise<void> {
    await this.#close().finally(() =>
      Promise.all([this.#netbox.close(), ...Object.values(this.devices).map((device) => device.stop())]),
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

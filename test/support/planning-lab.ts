/**
 * One device and the planner around it, without a workflow engine and without a wire: real store, real activities; the
 * device is a text that its provider reads. Everything has the same bytes at each run, secrets included.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { MockActivityEnvironment } from "@temporalio/testing";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import { createGraphActivities } from "../../activities/control/graph-activities.ts";
import type { DeviceActivities, GraphActivities } from "../../contract/activities.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { PlanOptions, Submission } from "../../contract/workflows.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import { recordBehaviour } from "../../server/inventory/devices/behaviour/stored-behaviour.ts";
import { type GraphStore, openStore } from "./postgres/either-store.ts";
import { outlineModule } from "../../model/module-outline.ts";
import type { Schema } from "../../model/schema.ts";
import type { ReadTree } from "../../codec/data-scope.ts";
import { ok } from "../../model/diagnostic.ts";
import type { DriftOutcome, ImportOutcome } from "../../contract/workflows/observation.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import type { YangSource } from "../../model/yang/compile-yang.ts";
import type { Lesson } from "../../plan/device/device-memory.ts";
import { noQuirks } from "../../plan/device/device-quirks.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { parseHeaderDocument, parseSectionDocument } from "../../plan/documents/read-document.ts";
import type { Provider } from "../../providers/capability.ts";
import { type ConfigRead, configRead } from "../../providers/read.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { ProviderRegistry } from "../../providers/registry.ts";
import { type ServerClient, ServerError } from "../../runtime/api/server-client.ts";
import { isStoreError } from "../../graph/store-error.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { testFolder } from "./graph-bodies.ts";
import { valueOf } from "./results.ts";
import { serverContext } from "../../server/inventory/server-context.ts";
import { CredentialGuard } from "../../server/inventory/credentials/credential-guard.ts";
import { loginService } from "../../server/operations/workers/worker-service.ts";

export type ReadDevice = (schema: Schema, profile: DeviceProfile) => ReadTree;

export type ChangeWish =
  | { readonly kind: "put"; readonly yaml: string; readonly includeDrift?: "include" }
  | { readonly kind: "remove"; readonly service: string }
  | { readonly kind: "rollback"; readonly to: number };
export interface DriftWish {
  readonly kind: "enforce" | "accept";
  readonly paths?: readonly string[];
}
export type PlanWish = ChangeWish | DriftWish;

export interface LabPlan {
  readonly digest: string;
  readonly header: PlanHeader;
  readonly section: PlanSection;
  readonly nothingToDo: boolean;
}

export interface LabOptions {
  readonly modules: readonly YangSource[];
  readonly profile?: Partial<DeviceProfile>;
  /** Name of the provider; `memory` by default. */
  readonly provider?: string;
  readonly basicMode?: ConfigRead["basicMode"];
  readonly validationPolicy?: ValidationPolicy;
}

export const DEVICE = "d-00000001";

interface Shown {
  read: ReadDevice;
  scope?: Pick<ConfigRead, "unmanaged" | "warnings">;
  profile: DeviceProfile;
  modules: readonly YangSource[];
}

export class PlanningLab {
  readonly store: GraphStore;
  readonly registry: ProviderRegistry;
  readonly #graph: GraphActivities;
  readonly #devices: DeviceActivities;
  readonly #shown: Shown;
  #runs = 0;

  private constructor(
    store: GraphStore,
    registry: ProviderRegistry,
    activities: { readonly graph: GraphActivities; readonly devices: DeviceActivities },
    shown: Shown,
  ) {
    this.store = store;
    this.registry = registry;
    this.#graph = activities.graph;
    this.#devices = activities.devices;
    this.#shown = shown;
  }

  /** Device `r1` with this configuration, added and imported. */
  static async open(options: LabOptions, read: ReadDevice): Promise<PlanningLab> {
    const folder = testFolder();
    const keys = join(folder, "keys");
    mkdirSync(keys, { recursive: true });
    writeFileSync(join(keys, "0001.key"), Buffer.alloc(32, 7), { mode: 0o600 });
    const login = join(folder, "login.json");
    writeFileSync(login, JSON.stringify({ username: "u", password: "p" }), { mode: 0o600 });
    const store = await openStore({ dataFolder: join(folder, "data"), reserveBytes: 0 });
    const shown = { read, profile: labProfile(options), modules: options.modules };
    const registry = new ProviderRegistry();
    registry.register(memoryProvider(options, shown));
    const { validationPolicy } = options;
    const lab = new PlanningLab(
      store,
      registry,
      {
        graph: createGraphActivities(
          serverContext({
            store,
            registry,
            validationPolicy,
            openSecrets: () => openSecretBox(keys),
            approval: { author: "may-not-approve" },
          }),
        ),
        devices: createDeviceActivities({ registry, owner: ownerOf(store), secrets: await openSecretBox(keys) }),
      },
      shown,
    );
    const device: DeviceReference = {
      ...{
        id: DEVICE,
        name: "r1",
        provider: options.provider ?? "memory",
        host: "127.0.0.1",
        port: 830,
        credentials: `file:${login}`,
      },
      ...{ hostKey: { kind: "accept-new" }, profile: undefined, moduleSet: undefined, announcement: undefined },
    };
    const contact = await lab.#run(() => lab.#devices.contactDevice({ device, modules: undefined }));
    await lab.#run(() =>
      lab.#graph.recordDevice({
        ...{ submission: "add", modules: undefined, actor: "ada", named: undefined },
        ...{ device: contact.device, profile: contact.profile },
      }),
    );
    await lab.import();
    return lab;
  }

  close(): Promise<void> {
    return this.store.close();
  }

  /** What the device shows from now on. */
  show(read: ReadDevice): void {
    this.#shown.read = read;
  }

  /** Replaces the unmanaged nodes and warnings of later reads. */
  showScope(scope: Shown["scope"]): void {
    this.#shown.scope = scope;
  }

  /** As after an upgrade or an edit of the profile file. */
  changeProfile(fields: Partial<DeviceProfile>): void {
    this.#shown.profile = { ...this.#shown.profile, ...fields };
  }

  /** As after a software upgrade of the device and `tenure device set`. */
  async changeModules(modules: readonly YangSource[]): Promise<void> {
    this.#shown.modules = modules;
    const device = await this.#run(() => this.#graph.deviceReference({ device: DEVICE }));
    const contact = await this.#run(() => this.#devices.contactDevice({ device, modules: undefined }));
    const request = { submission: this.#id("set"), modules: undefined, actor: "ada", named: undefined };
    await this.#run(() => this.#graph.recordDevice({ ...request, device: contact.device, profile: contact.profile }));
  }

  async drift(): Promise<DriftOutcome> {
    const target = await this.#run(() => this.#graph.planTarget({ device: DEVICE, proposal: undefined }));
    return this.#run(() => this.#devices.checkDriftOf({ target }));
  }

  /** A drift check whose result is stored, as by `tenure drift`. */
  async recordDrift(): Promise<void> {
    const target = await this.#run(() => this.#graph.planTarget({ device: DEVICE, proposal: undefined }));
    const { observation, ...outcome } = await this.#run(() => this.#devices.checkDriftOf({ target }));
    if (outcome.kind === "failed") throw new Error(outcome.message);
    const inSync = outcome.kind === "in-sync" ? "yes" : "no";
    const { revision } = outcome;
    await this.#run(() =>
      this.#graph.recordSyncState({
        device: DEVICE,
        inSync,
        revision,
        ...(observation !== undefined && { observation }),
      }),
    );
  }

  /** `drift` says whether out-of-band changes become desired state, as with `--overwrite-desired`, or are only listed. */
  async import(
    mode: "record" | "preview" = "record",
    drift: "overwrite" | "list" = "overwrite",
  ): Promise<ImportOutcome> {
    const device = await this.#run(() => this.#graph.deviceReference({ device: DEVICE }));
    const { observation } = await this.#run(() => this.#devices.observeDevice({ device, preview: mode === "preview" }));
    const desired = drift === "overwrite" ? drift : undefined;
    const request = { device: DEVICE, observation, actor: "ada", mode, empty: "allow", desired } as const;
    const outcome = await this.#run(() =>
      this.#graph.importObservation({ submission: this.#id("import"), ...request }),
    );
    if (outcome.kind === "failed") throw new Error(outcome.message);
    return outcome;
  }

  /** What the device taught when something was written to it. */
  teach(lesson: Lesson): Promise<void> {
    return recordBehaviour(this.store, DEVICE, lesson);
  }

  /** Desired state takes the services; the device is told nothing. */
  async record(yaml: string): Promise<void> {
    const submissionId = this.#id("record");
    const { body } = await this.#compile(submissionId, await this.#submission({ kind: "put", yaml }));
    const cause = { kind: "record", submission: submissionId } as const;
    await this.#run(() => this.#graph.commitRevision({ body, key: submissionId, actor: "ada", cause }));
  }

  /** Plans as the workflow does: target, section, what is accepted, header. */
  async plan(wish: PlanWish, more: Partial<PlanOptions> = {}): Promise<LabPlan> {
    const plan = this.#id("plan");
    const drift = isDriftWish(wish) ? wish : undefined;
    const compiled = isDriftWish(wish) ? undefined : await this.#compile(plan, await this.#submission(wish));
    const direction = drift?.kind ?? "change";
    const paths = drift?.paths ?? [];
    const options: PlanOptions = {
      policy: "all-or-nothing",
      includeDrift: wish.kind === "put" ? (wish.includeDrift ?? "leave") : "leave",
      unrelated: "refuse",
      ...more,
    };
    const proposal = compiled?.proposal;
    const target = await this.#run(() => this.#graph.planTarget({ device: DEVICE, proposal }));
    const planned = await this.#run(() => this.#devices.planDevice({ target, direction, options, paths }));
    const { section, operations, observation, accepted } = planned;
    let body = compiled?.body;
    if (accepted !== undefined) {
      const devices = [{ device: DEVICE, section, observation, accepted }];
      const taken = await this.#run(() => this.#graph.compileAccept({ plan, devices }));
      body = taken.empty ? undefined : taken.body;
    }
    const sections = [{ device: DEVICE, section, operations }];
    const stored = await this.#run(() =>
      this.#graph.storePlan({
        ...{ plan, actor: "ada", direction, options, proposal, body, paths, sections, unreachable: [] },
      }),
    );
    const text = (digest: string): Promise<string> => this.store.documents.getText(digest);
    const same = (digest: string) => ({ expected: digest, actual: digest });
    return {
      ...stored,
      header: valueOf(parseHeaderDocument(await text(stored.digest), same(stored.digest))),
      section: valueOf(parseSectionDocument(await text(section), same(section))),
    };
  }

  #compile(submissionId: string, submission: Submission) {
    return this.#run(() => this.#graph.compileProposal({ submissionId, submission, actor: "ada" }));
  }

  async #submission(wish: ChangeWish): Promise<Submission> {
    if (wish.kind === "remove") return { kind: "remove", service: wish.service };
    if (wish.kind === "rollback") return { kind: "rollback", to: wish.to, devices: "all" };
    const files = [{ name: "services.yaml", text: wish.yaml }];
    const document = await this.store.documents.put(canonicalJson({ format: "tenure-submission/1", files }));
    return { kind: "put", document };
  }

  #id(what: string): string {
    this.#runs += 1;
    return `${what}-${String(this.#runs)}`;
  }

  #run<T>(activity: () => Promise<T>): Promise<T> {
    return new MockActivityEnvironment().run(activity);
  }
}

function isDriftWish(wish: PlanWish): wish is DriftWish {
  return wish.kind === "enforce" || wish.kind === "accept";
}

function labProfile(options: LabOptions): DeviceProfile {
  return {
    ...{ name: "memory", announces: [], validation: "validate", startup: "none", managementPaths: [], userLeafs: [] },
    ...{ unknownNodes: "error", lineFeedAfterHello: "refuse", quirks: noQuirks },
    ...options.profile,
  };
}

function memoryProvider(options: LabOptions, shown: Shown): Provider {
  const basicMode = options.basicMode ?? "explicit";
  const texts = () => new Map(shown.modules.map(({ text }) => [outlineModule(text)?.name, text]));
  const connection = {
    target: "memory",
    address: "192.0.2.1",
    get announcement() {
      return shown.modules.map(({ name }) => name);
    },
    close: () => Promise.resolve(),
    listModules: () =>
      Promise.resolve({ modules: [...texts().keys()].map((name) => ({ name, role: "implement", features: [] })) }),
    fetchModule: ({ name }: { readonly name: string }) => Promise.resolve(texts().get(name)),
    readConfig: (schema: Schema): Promise<ConfigRead> =>
      Promise.resolve({
        ...configRead(ok(shown.read(schema, shown.profile)), {
          target: "memory",
          profile: shown.profile,
          datastore: "running",
          defaultsMode: basicMode,
          basicMode,
        }),
        ...shown.scope,
      }),
    // Planning reads only the traits of a writer.
    writer: () => ({ confirmedCommit: { persistent: true }, saving: { method: shown.profile.save ?? "by-commit" } }),
  };
  return {
    name: options.provider ?? "memory",
    defaultPorts: { ssh: 830 },
    get profiles(): Provider["profiles"] {
      return [shown.profile];
    },
    connect: () => Promise.resolve(connection),
  };
}

function ownerOf(store: GraphStore): ServerClient {
  const nobody = (): never => {
    throw new Error("a plan writes to no device");
  };
  return {
    ...loginService(new CredentialGuard()),
    getDocument: (digest) => store.documents.getText(digest),
    putDocuments: (contents) => Promise.all(contents.map((content) => store.documents.put(content))),
    fence: nobody,
    claim: nobody,
    report: nobody,
    putCiphertext: (name, ciphertext) =>
      store.sealedDocuments.put({ ...name, kind: "sealed", type: "string" }, ciphertext),
    getCiphertext: (name) =>
      store.sealedDocuments.get({ ...name, kind: "sealed", type: "string" }).catch((error: unknown) => {
        throw isStoreError(error, "document-missing") ? new ServerError(String(error), 404, error) : error;
      }),
    recordBehaviour: nobody,
    recordRead: () => Promise.resolve(),
    concurrentChanges: () => Promise.resolve([]),
  };
}

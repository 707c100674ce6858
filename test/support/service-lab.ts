/** Devices of the module `lab` in a real store, on which submissions are compiled and recorded without Temporal. */
import { MockActivityEnvironment } from "@temporalio/testing";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { DefaultLogger } from "@temporalio/worker";
import { createGraphActivities } from "../../activities/control/graph-activities.ts";
import type { GraphActivities } from "../../contract/activities.ts";
import type { CompiledProposal } from "../../contract/activities/plan.ts";
import type { CommitResult } from "../../contract/activities/transaction.ts";
import type { SubmissionDocument } from "../../contract/documents.ts";
import type { ChangeServiceInput, Submission } from "../../contract/workflows.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { type GraphStore, openStore } from "./postgres/either-store.ts";
import { checkBasis } from "../../services/ownership/basis.ts";
import { createRegistry } from "../../worker/providers.ts";
import { importDevice } from "./api-lab.ts";
import { deviceRecord, testFolder } from "./graph-bodies.ts";
import { type ServerContext, serverContext } from "../../server/inventory/server-context.ts";
import { revisionLocks } from "../../server/delivery/transactions/revision-locks.ts";

export type LabSubmission = string | Partial<SubmissionDocument>;

/** A refusal is no news in a test. */
const SILENT = new DefaultLogger("ERROR");

export class ServiceLab {
  readonly store: GraphStore;
  readonly context: ServerContext;
  readonly #activities: GraphActivities;
  #keys = 0;

  constructor(store: GraphStore) {
    this.store = store;
    this.context = serverContext({
      store,
      registry: createRegistry(),
      approval: { author: "may-approve" },
      openSecrets: () => openSecretBox(store.paths.secretKeys),
    });
    this.#activities = createGraphActivities(this.context);
  }

  static async open(): Promise<ServiceLab> {
    return new ServiceLab(await openStore({ dataFolder: testFolder(), reserveBytes: 0, checkBasis }));
  }

  /** Its id is `d-NAME`. */
  async add(name: string, fields: Partial<DeviceRecord> = {}): Promise<void> {
    await importDevice(this.store, { id: `d-${name}`, name }, { "lab:system": { hostname: name } });
    await this.set(name, fields);
  }

  /** Also adds a device, without importing it. */
  async set(name: string, fields: Partial<DeviceRecord>): Promise<void> {
    const id = `d-${name}`;
    const present = (await this.store.devices()).find((each) => each.id === id) ?? deviceRecord(id, { name });
    await this.store.putDevice({ device: { ...present, ...fields }, actor: "ada", key: this.#key() });
  }

  async compile(given: LabSubmission): Promise<CompiledProposal> {
    const fields = typeof given === "string" ? { files: [{ name: "s.yaml", text: given }] } : given;
    const document = await this.store.documents.put(
      canonicalJson({ format: "tenure-submission/1", files: [], ...fields }),
    );
    return this.submit({ kind: "put", document });
  }

  submit(
    submission: Submission,
    by: Pick<ChangeServiceInput, "actor" | "scope"> = { actor: "ada" },
  ): Promise<CompiledProposal> {
    const request = { submissionId: this.#key(), submission, actor: by.actor, scope: by.scope };
    return new MockActivityEnvironment({}, { logger: SILENT }).run(() => this.#activities.compileProposal(request));
  }

  /** The lock keys that applying the proposal takes. */
  async locksOf({ body }: CompiledProposal): Promise<readonly string[]> {
    return revisionLocks(JSON.parse(await this.store.documents.getText(body)));
  }

  commit({ body }: CompiledProposal, key = this.#key()): Promise<CommitResult> {
    const request = { body, key, actor: "ada", cause: { kind: "record", submission: key } } as const;
    return new MockActivityEnvironment().run(() => this.#activities.commitRevision(request));
  }

  async record(given: LabSubmission): Promise<void> {
    await this.commit(await this.compile(given));
  }

  /** The desired value of a leaf. */
  async value(name: string, path: string): Promise<string | undefined> {
    const item = (await this.store.desiredDevice(`d-${name}`))?.items.get(path)?.item;
    return item?.kind === "leaf" && item.value.kind === "plain" ? item.value.text : undefined;
  }

  #key(): string {
    this.#keys += 1;
    return `s-${String(this.#keys)}`;
  }
}

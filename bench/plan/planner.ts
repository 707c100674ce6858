/**
 * The activities of a worker, in the order in which workflows/plan/make-plan.ts calls them. Temporal is absent, and so is the
 * network: a device's answer is in memory, and documents pass without HTTP.
 */
import { join } from "node:path";
import { MockActivityEnvironment } from "@temporalio/testing";
import { createGraphActivities } from "../../activities/control/graph-activities.ts";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import type { GraphActivities } from "../../contract/activities.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import type { DeviceConnection, Provider } from "../../providers/capability.ts";
import { netconfProfiles } from "../../providers/netconf/profiles.ts";
import type { ReadConfig } from "../../providers/read.ts";
import { ProviderRegistry } from "../../providers/registry.ts";
import type { WriteConfig } from "../../providers/write.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { CredentialGuard } from "../../server/inventory/credentials/credential-guard.ts";
import { type ServerContext, serverContext } from "../../server/inventory/server-context.ts";
import { loginService } from "../../server/operations/workers/worker-service.ts";
import { startClock } from "../clock.ts";
import type { Sample } from "../figure.ts";
import { deviceRecord } from "../graph/network.ts";

type RecordRequest = Parameters<GraphActivities["storePlan"]>[0];

interface PlanRequest extends Pick<PlanOptions, "stateCheck"> {
  readonly device: number;
  /** Of a put. */
  readonly submission: object;
  /** The number that the plan must have. */
  readonly operations: number;
  /** It is not timed. */
  readonly beforeRecord?: (request: RecordRequest) => Promise<void>;
}

export interface Planner {
  readonly context: ServerContext;
  /** Makes one plan and tells what each step of it took. */
  readonly plan: (request: PlanRequest) => Promise<readonly (readonly [step: string, sample: Sample])[]>;
}

/** `running` gives the answer of a device, by its number. */
export async function createPlanner(
  store: GraphStore,
  folder: string,
  running: (schema: Schema, device: number) => DataTree,
): Promise<Planner> {
  let planned = 0;
  const registry = new ProviderRegistry();
  registry.register(providerOf((schema) => running(schema, planned)));
  const secrets = await openSecretBox(join(folder, "secret-keys"));
  const context = serverContext({ store, registry, approval: { author: "may-approve" } });
  const graph = createGraphActivities(context);
  const devices = createDeviceActivities({ registry, owner: ownerOf(store), secrets });
  // A worker finds credentials where they are referred to; nobody here asks for them.
  Object.assign(process.env, { BENCH_USERNAME: "bench", BENCH_PASSWORD: "bench" });
  return {
    context,
    plan: async (request) => {
      planned = request.device;
      const device = deviceRecord(planned).id;
      const document = await store.documents.put(canonicalJson(request.submission));
      const plan = `plan-${document.slice(0, 12)}`;
      const submission = { kind: "put", document } as const;
      const options: PlanOptions = {
        policy: "all-or-nothing",
        includeDrift: "leave",
        unrelated: "refuse",
        ...(request.stateCheck && { stateCheck: request.stateCheck }),
      };
      const steps: (readonly [string, Sample])[] = [];
      const step = async <T>(name: string, work: () => Promise<T>): Promise<T> => {
        const stop = startClock();
        const result = await new MockActivityEnvironment().run<[], T, () => Promise<T>>(work);
        steps.push([name, stop()]);
        return result;
      };
      const { proposal, body } = await step("proposal", () =>
        graph.compileProposal({ submissionId: plan, submission, actor: "bench" }),
      );
      const target = await step("goals", () => graph.planTarget({ device, proposal }));
      const { section, operations, links } = await step("section", () =>
        devices.planDevice({ target, direction: "change", options, paths: [] }),
      );
      const record: RecordRequest = {
        ...{ plan, actor: "bench", direction: "change", options, proposal, body, paths: [], unreachable: [] },
        sections: [{ device, section, operations }],
        links: links === undefined ? [] : [links],
      };
      await request.beforeRecord?.(record);
      const stored = await step("record", () => graph.storePlan(record));
      if (stored.operations !== request.operations)
        throw new Error(`a plan has ${String(stored.operations)} operations`);
      return steps;
    },
  };
}

function providerOf(treeOf: (schema: Schema) => DataTree): Provider {
  const connection: DeviceConnection & ReadConfig & WriteConfig = {
    target: "bench",
    address: "127.0.0.1",
    announcement: [],
    readConfig: (schema) =>
      Promise.resolve({
        tree: treeOf(schema),
        datastore: "running",
        defaultsMode: "explicit",
        basicMode: "explicit",
      }),
    // A read-only device gets no plan.
    writer: () => ({
      commit: () => Promise.reject(new Error("planning writes nothing")),
      saving: { method: "by-commit" },
    }),
    close: () => Promise.resolve(),
  };
  return {
    name: deviceRecord(1).provider,
    defaultPorts: { ssh: 830 },
    profiles: netconfProfiles,
    connect: () => Promise.resolve(connection),
  };
}

/** The owner's documents without its API; a plan asks it for nothing else. */
function ownerOf(store: GraphStore): ServerClient {
  const refuse = () => Promise.reject(new Error("unexpected call while planning"));
  return {
    ...loginService(new CredentialGuard()),
    getDocument: (digest) => store.documents.getText(digest),
    putDocuments: (contents) => store.documents.putAll(contents),
    fence: refuse,
    recordBehaviour: refuse,
    recordRead: () => Promise.resolve(),
    concurrentChanges: () => Promise.resolve([]),
    saveRefusal: refuse,
    announceSave: refuse,
    holdsLock: refuse,
    putCiphertext: refuse,
    getCiphertext: refuse,
  };
}

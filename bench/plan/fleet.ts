/**
 * Making plans in a graph of many devices, for bench `plan`. Prints one JSON object, a `WorkReport`.
 *
 * Usage (by bench/plan.ts): node --import tsx bench/plan/fleet.ts fill|plan FOLDER ARG..
 * The activities are those of a worker, in the order in which workflows/plan/make-plan.ts calls them. Temporal is absent, and
 * so is the network: a device's answer stands in memory, and documents pass without HTTP.
 */
import { join } from "node:path";
import { MockActivityEnvironment } from "@temporalio/testing";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import { createGraphActivities } from "../../activities/control/graph-activities.ts";
import { treeFromItems } from "../../codec/items.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import type { DeviceConnection, Provider } from "../../providers/capability.ts";
import type { ReadConfig } from "../../providers/read.ts";
import { netconfProfiles } from "../../providers/netconf/profiles.ts";
import { ProviderRegistry } from "../../providers/registry.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { startClock } from "../clock.ts";
import { type Sample, warmOf } from "../figure.ts";
import { MODULE_SET_DOCUMENTS, SERVICE_MTU, deviceItems, deviceRecord, serviceSubmission } from "../graph/network.ts";
import { addDevice, importDevices, openBenchStore, putServices } from "../graph/writes.ts";
import type { WorkReport } from "../measure.ts";
import { valueOf } from "../model/loading.ts";
import { serverContext } from "../../server/inventory/server-context.ts";
import { CredentialGuard } from "../../server/inventory/credentials/credential-guard.ts";
import { loginService } from "../../server/operations/workers/worker-service.ts";

/** Devices of one revision when the graph is filled: a revision costs more than the devices in it. */
const BATCH = 50;
const OPERATIONS = 10;

const works: Readonly<Record<string, (folder: string, args: readonly number[]) => Promise<WorkReport>>> = {
  /** DEVICES ITEMS: devices, and a service on each. */
  fill: async (folder, [devices = 0, items = 0]) => {
    const store = await openBenchStore(folder);
    await store.documents.putAll(MODULE_SET_DOCUMENTS);
    const observed = deviceItems(items);
    for (let first = 1; first <= devices; first += BATCH) {
      const batch = Array.from({ length: Math.min(BATCH, devices + 1 - first) }, (_, index) => first + index);
      for (const device of batch) await addDevice(store, device);
      await importDevices(store, batch, observed);
      await putServices(store, batch, SERVICE_MTU);
    }
    await store.close();
    return { samples: [], facts: {} };
  },

  /**
   * DEVICES ITEMS TIMES BEFORE: the service of another device each time is put with another value for its ten items. There
   * were BEFORE plans in the folder: a repeat of one would be quicker.
   */
  plan: async (folder, [devices = 0, items = 0, times = 0, before = 0]) => {
    const store = await openBenchStore(folder);
    const planner = await createPlanner(store, { folder, items });
    const samples: Sample[] = [];
    const steps = new Map<string, Sample[]>();
    for (let turn = 0; turn < times; turn += 1) {
      const made = await planner.plan(1 + Math.floor((turn * devices) / times), SERVICE_MTU + 1 + before + turn);
      for (const [name, sample] of made) steps.set(name, [...(steps.get(name) ?? []), sample]);
      samples.push({
        cpu: made.reduce((sum, [, { cpu }]) => sum + cpu, 0),
        wall: made.reduce((sum, [, { wall }]) => sum + wall, 0),
      });
    }
    await store.close();
    return { samples, facts: Object.fromEntries([...steps].map(([name, taken]) => [name, warmOf(taken).cpu])) };
  },
};

interface Planner {
  /** Makes one plan and tells what each step of it took. */
  readonly plan: (device: number, mtu: number) => Promise<readonly (readonly [step: string, sample: Sample])[]>;
}

async function createPlanner(
  store: GraphStore,
  { folder, items }: { readonly folder: string; readonly items: number },
): Promise<Planner> {
  const registry = new ProviderRegistry();
  registry.register(providerOf(items));
  const owner = ownerOf(store);
  const secrets = await openSecretBox(join(folder, "secret-keys"));
  const graph = createGraphActivities(serverContext({ store, registry, approval: { author: "may-approve" } }));
  const devices = createDeviceActivities({ registry, owner, secrets });
  // A worker finds credentials where they are referred to; nobody here asks for them.
  Object.assign(process.env, { BENCH_USERNAME: "bench", BENCH_PASSWORD: "bench" });
  return {
    plan: async (number, mtu) => {
      const device = deviceRecord(number).id;
      const plan = `plan-${String(number)}-${String(mtu)}`;
      const document = await store.documents.put(canonicalJson(serviceSubmission([number], mtu)));
      const submission = { kind: "put", document } as const;
      const options = { policy: "all-or-nothing", includeDrift: "leave", unrelated: "refuse" } as const;
      const steps: (readonly [string, Sample])[] = [];
      const step = async <T>(name: string, work: () => Promise<T>): Promise<T> => {
        const stop = startClock();
        const result = await new MockActivityEnvironment().run<[], T, () => Promise<T>>(work);
        steps.push([name, stop()]);
        return result;
      };
      const compiled = await step("proposal", () =>
        graph.compileProposal({ submissionId: plan, submission, actor: "bench" }),
      );
      const { proposal, body } = compiled;
      const target = await step("goals", () => graph.planTarget({ device, proposal }));
      const section = await step("section", () =>
        devices.planDevice({ target, direction: "change", options, paths: [] }),
      );
      const stored = await step("record", () =>
        graph.storePlan({
          ...{ plan, actor: "bench", direction: "change", options, proposal, body, paths: [], unreachable: [] },
          sections: [{ device, section: section.section, operations: section.operations }],
        }),
      );
      if (stored.operations !== OPERATIONS) throw new Error(`a plan has ${String(stored.operations)} operations`);
      return steps;
    },
  };
}

/** Devices that are in sync, their answer read already. */
function providerOf(items: number): Provider {
  const trees = new Map<Schema, DataTree>();
  const treeOf = (schema: Schema): DataTree => {
    const tree = trees.get(schema) ?? valueOf(treeFromItems(schema, deviceItems(items, { mtu: SERVICE_MTU })));
    trees.set(schema, tree);
    return tree;
  };
  const connection: DeviceConnection & ReadConfig = {
    target: "bench",
    address: undefined,
    announcement: [],
    readConfig: (schema) =>
      Promise.resolve({
        tree: treeOf(schema),
        datastore: "running",
        defaultsMode: "explicit",
        basicMode: "explicit",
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
    announceSave: refuse,
    holdsLock: refuse,
    putCiphertext: refuse,
    getCiphertext: refuse,
  };
}

const [name = "", folder = "", ...rest] = process.argv.slice(2);
const work = works[name];
if (work === undefined || folder === "")
  throw new Error(`usage: fleet.ts ${Object.keys(works).join("|")} FOLDER ARG..`);
process.stdout.write(`${JSON.stringify(await work(folder, rest.map(Number)))}\n`);

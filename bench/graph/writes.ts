/** Desired state written through the store as activities write it: imports, and services with their rules. */
import { compilePut } from "../../server/delivery/changes/put.ts";
import { stateFor } from "../../services/put/narrow-state.ts";
import { type GraphStore, openStore } from "../../graph/store.ts";
import type { Item } from "../../model/item.ts";
import type { Schema } from "../../model/schema.ts";
import { checkBasis } from "../../services/ownership/basis.ts";
import type { DesiredDevice, RevisionBody } from "../../services/desired-state.ts";
import { observeChange } from "../../services/ownership/observe-change.ts";
import { MODULE_SET, OBSERVATION, benchSchema, deviceRecord, serviceSubmission } from "./network.ts";
import { Caches } from "../../server/base/caches.ts";

const schema: Schema = benchSchema();

export function openBenchStore(folder: string): Promise<GraphStore> {
  return openStore({ dataFolder: folder, checkBasis });
}

export async function addDevice(store: GraphStore, device: number): Promise<void> {
  await store.putDevice({ device: deviceRecord(device), actor: "bench", key: `add ${String(device)}` });
}

/** All of them as one revision, with the same items or with those for its number. */
export async function importDevices(
  store: GraphStore,
  numbers: readonly number[],
  items: readonly Item[] | ((number: number) => readonly Item[]),
  model: { readonly schema: Schema; readonly moduleSet: string } = { schema, moduleSet: MODULE_SET },
): Promise<void> {
  const records = numbers.map(deviceRecord);
  const ids = records.map(({ id }) => id);
  const state = await stateFor(store, ids, []);
  const devices = new Map(
    records.map(({ id, name }) => {
      const empty: DesiredDevice = { device: id, name, moduleSet: "", items: new Map(), links: [] };
      return [id, state.devices.get(id) ?? empty];
    }),
  );
  const body = observeChange(
    { ...state, devices },
    new Map(ids.map((id) => [id, model.schema])),
    numbers.map((number) => ({
      device: deviceRecord(number).id,
      items: typeof items === "function" ? items(number) : items,
      observation: OBSERVATION,
      moduleSet: model.moduleSet,
    })),
    { setBy: { kind: "import" } },
  );
  await commit(store, body, `import ${String(numbers)} after ${String(state.revision)}`);
}

/** The service of each device, all as one submission, which gives its ten items the value `mtu`. */
export async function putServices(store: GraphStore, numbers: readonly number[], mtu: number): Promise<void> {
  const context = { store, caches: new Caches(), schemaOf: () => Promise.resolve(schema), isSecret: () => false };
  const { state, proposal } = await compilePut(context, serviceSubmission(numbers, mtu));
  await commit(store, proposal.body, `put on ${String(numbers)} after ${String(state.revision)}`);
}

async function commit(store: GraphStore, body: RevisionBody, key: string): Promise<void> {
  const cause = { kind: "import", submission: key, observation: OBSERVATION } as const;
  const { alreadyThere } = await store.commitRevision({ body, key, actor: "bench", cause });
  // A repeat would be the quickest write of all.
  if (alreadyThere) throw new Error(`${key} already exists`);
}

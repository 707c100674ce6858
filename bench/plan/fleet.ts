/**
 * Making plans in a graph of many devices, for bench `plan`. Prints one JSON object, a `WorkReport`.
 *
 * Usage (by bench/plan.ts): node --import tsx bench/plan/fleet.ts fill|plan FOLDER ARG..
 */
import { treeFromItems } from "../../codec/items.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { type Sample, sumOf, warmOf } from "../figure.ts";
import { MODULE_SET_DOCUMENTS, SERVICE_MTU, deviceItems, serviceSubmission } from "../graph/network.ts";
import { addDevice, importDevices, openBenchStore, putServices } from "../graph/writes.ts";
import type { WorkReport } from "../measure.ts";
import { valueOf } from "../model/loading.ts";
import { createPlanner } from "./planner.ts";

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
    // The devices are in sync, and their answer is parsed only once.
    const trees = new Map<Schema, DataTree>();
    const planner = await createPlanner(store, folder, (schema) =>
      getOrCreate(trees, schema, () => valueOf(treeFromItems(schema, deviceItems(items, { mtu: SERVICE_MTU })))),
    );
    const samples: Sample[] = [];
    const steps = new Map<string, Sample[]>();
    for (let turn = 0; turn < times; turn += 1) {
      const device = 1 + Math.floor((turn * devices) / times);
      const submission = serviceSubmission([device], SERVICE_MTU + 1 + before + turn);
      const made = await planner.plan({ device, submission, operations: OPERATIONS });
      for (const [name, sample] of made) steps.set(name, [...(steps.get(name) ?? []), sample]);
      samples.push(sumOf(made.map(([, sample]) => sample)));
    }
    await store.close();
    return { samples, facts: Object.fromEntries([...steps].map(([name, taken]) => [name, warmOf(taken).cpu])) };
  },
};

const [name = "", folder = "", ...rest] = process.argv.slice(2);
const work = works[name];
if (work === undefined || folder === "")
  throw new Error(`usage: fleet.ts ${Object.keys(works).join("|")} FOLDER ARG..`);
process.stdout.write(`${JSON.stringify(await work(folder, rest.map(Number)))}\n`);

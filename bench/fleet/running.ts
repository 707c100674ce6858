/** Running history: its space, the time to read a version, and its share of a drift check. */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { DeviceDocuments } from "../../activities/device/device-documents.ts";
import type { StoredRead } from "../../activities/device/last-reads.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import { forgetTrees } from "../../graph/documents/content-trees.ts";
import { neededByVersions } from "../../graph/running/check-versions.ts";
import type { GraphStore } from "../../graph/store.ts";
import { deviceReadOptions } from "../../plan/device/scope/managed-scope.ts";
import { configRead } from "../../providers/read.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { runningText } from "../../server/inventory/running/version-text.ts";
import { type ServerContext, serverContext } from "../../server/inventory/server-context.ts";
import { inProcessClient } from "../../server/operations/workers/worker-service.ts";
import { createRegistry } from "../../worker/providers.ts";
import { startClock } from "../clock.ts";
import { type Figure, type Sample, boundedFigure, comparedFigure, medianSample, warmOf } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { MODULE_SET, MODULE_SET_DOCUMENTS, deviceRecord } from "../graph/network.ts";
import { addDevice, openBenchStore } from "../graph/writes.ts";
import type { FleetShape } from "./devices.ts";
import { withFleet } from "./lab.ts";
import { configuration } from "./models.ts";

const DEVICE = deviceRecord(1);
const YOUNG = deviceRecord(2);
const DAYS = 365;
/** Each is the last of its segment, and so the slowest to read. */
const EARLY = 64;
const LATE = 320;
const REPORTS = 2000;

export async function runningFigures(shape: FleetShape, runs: number): Promise<readonly Figure[]> {
  const check = await withFleet(shape, async (lab) => {
    await lab.importAll();
    const samples: Sample[] = [];
    while (samples.length <= runs) samples.push(await lab.checkDrift());
    return medianSample(samples.slice(1));
  });
  return withFolder(async (folder) => {
    const store = await openBenchStore(folder);
    try {
      return await yearFigures(store, shape, check);
    } finally {
      await store.close();
    }
  });
}

export async function yearFigures(store: GraphStore, shape: FleetShape, check: Sample): Promise<readonly Figure[]> {
  for (const text of MODULE_SET_DOCUMENTS) await store.documents.put(text);
  for (const number of [1, 2]) await addDevice(store, number);
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  const documents = new DeviceDocuments(inProcessClient(context), await openSecretBox(store.paths.secretKeys));
  const report = async (read: StoredRead, { id } = DEVICE): Promise<void> => {
    await documents.reports.send(id, read, { source: "drift-check", started: performance.now() });
    await store.running.settled();
  };
  let reply = configuration(DEVICE.name, shape.leafs);
  let read = await keep(context, documents, reply);
  await report(read);
  const one = await historyBytes(store);
  const firstReads = [read];
  for (let version = 2; version <= DAYS + 1; version += 1) {
    reply = withEdit(reply, version);
    read = await keep(context, documents, reply);
    await report(read);
    if (version <= EARLY) firstReads.push(read);
  }
  if ((await store.running.versions.latest(DEVICE.id))?.version !== DAYS + 1) throw new Error("a version is missing");
  const stop = startClock();
  for (let count = 0; count < REPORTS; count += 1) await report(read);
  const { wall, cpu } = stop();
  const scale = shape.devices / REPORTS;
  const year = await historyBytes(store);
  for (const each of firstReads) await report(each, YOUNG);
  const late: Sample[] = [];
  const early: Sample[] = [];
  while (late.length < 40) {
    late.push(await readTime(context, DEVICE.name, LATE));
    early.push(await readTime(context, YOUNG.name, EARLY));
  }
  return [
    boundedFigure({
      name: `space of a year of daily one-line edits, against one version of ${shape.leafs} leafs`,
      unit: "times",
      ours: year / one,
      atMost: 20,
      note: `${year} and ${one} bytes: the files of versions and the configurations that a prune keeps for them`,
    }),
    comparedFigure({
      name: `reading one of ${DAYS + 1} versions, against one of ${EARLY}`,
      ours: warmOf(late),
      peer: warmOf(early),
      atMost: 1.25,
    }),
    comparedFigure({
      name: `recording the unchanged reads of ${shape.devices} devices, against their drift check`,
      ours: { wall: wall * scale, cpu: cpu * scale },
      peer: check,
      atMost: 0.1,
      note: "without the message from a device thread or a separate worker",
    }),
  ];
}

/** Changes the MTU of another interface each day. */
function withEdit(reply: string, day: number): string {
  const places = [...reply.matchAll(/(?<=<mtu>)\d+/gu)];
  const { index, 0: mtu } = places[(day * 37) % places.length]!;
  return `${reply.slice(0, index)}${2000 + day}${reply.slice(index + mtu.length)}`;
}

async function keep(context: ServerContext, documents: DeviceDocuments, reply: string): Promise<StoredRead> {
  const device = await context.referenceOf(DEVICE);
  const known = await documents.knowledgeOf(device);
  const options = { ...deviceReadOptions(known.profile, "explicit"), source: "reply" };
  const read = configRead(dataFromXmlText(await context.schemaOf(MODULE_SET), reply, options), {
    target: DEVICE.name,
    profile: known.profile,
    datastore: "running",
    defaultsMode: "explicit",
    basicMode: "explicit",
  });
  return documents.keep(device, known, read);
}

/** As text, with no tree in a cache. */
async function readTime(context: ServerContext, device: string, version: number): Promise<Sample> {
  forgetTrees();
  const stop = startClock();
  await runningText(context, device, { as: "text", version });
  return stop();
}

async function historyBytes({ running, documents, paths }: GraphStore): Promise<number> {
  const needed = new Set<string>();
  for await (const digest of neededByVersions(running.versions)) if (digest !== MODULE_SET) needed.add(digest);
  let total = readdirSync(paths.running).reduce((sum, name) => sum + statSync(join(paths.running, name)).size, 0);
  for await (const { name, bytes } of documents.list()) if (needed.has(name)) total += bytes;
  return total;
}

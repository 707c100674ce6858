/**
 * Usage: server-work.ts FOLDER DEVICES LEAFS import|change. Runs the server's steps in this process, without Temporal or
 * connections, and prints a `WorkReport` with their CPU time for each device. Needs `--expose-gc`.
 */
import { join } from "node:path";
import { DeviceDocuments } from "../../activities/device/device-documents.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import { forgetTrees } from "../../graph/documents/content-trees.ts";
import { deviceReadOptions } from "../../plan/device/scope/managed-scope.ts";
import { configRead } from "../../providers/read.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { compilePut } from "../../server/delivery/changes/put.ts";
import { proposalSteps } from "../../server/delivery/changes/proposals.ts";
import { compileRollback } from "../../server/delivery/changes/rollback.ts";
import { observationSteps } from "../../server/operations/devices/observations.ts";
import { commitBody } from "../../server/delivery/transactions/revisions.ts";
import { serverContext } from "../../server/inventory/server-context.ts";
import { inProcessClient } from "../../server/operations/workers/worker-service.ts";
import { createRegistry } from "../../worker/providers.ts";
import { startClock } from "../clock.ts";
import { MODULE_SET, MODULE_SET_DOCUMENTS, deviceRecord } from "../graph/network.ts";
import { addDevice, openBenchStore } from "../graph/writes.ts";
import { configuration } from "./models.ts";
import { serviceDocument } from "./lab.ts";

const [folder = "", count, leafs, part] = process.argv.slice(2);
const records = Array.from({ length: Number(count) }, (_, index) => deviceRecord(index + 1));
const store = await openBenchStore(join(folder, "data"));
const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
const facts: Record<string, number> = {};
const actor = "bench";

await (part === "import" ? imports() : changes());
await store.close();
process.stdout.write(`${JSON.stringify({ samples: [], facts })}\n`);

async function timed<T>(name: string, work: () => Promise<T>): Promise<T> {
  const stop = startClock();
  const result = await work();
  facts[name] = stop().cpu / records.length;
  return result;
}

async function imports(): Promise<void> {
  for (const text of MODULE_SET_DOCUMENTS) await store.documents.put(text);
  for (let number = 1; number <= records.length; number += 1) await addDevice(store, number);
  const documents = new DeviceDocuments(inProcessClient(context), await openSecretBox(join(folder, "keys")));
  const schema = await context.schemaOf(MODULE_SET);
  const importAll = (submission: string, mtu: number, expected: string): Promise<void> =>
    timed(submission, async () => {
      for (const record of records) {
        const device = await context.referenceOf(record);
        const known = await documents.knowledgeOf(device);
        const reply = configuration(record.name, Number(leafs)).replace(/<mtu>\d+</u, `<mtu>${mtu}<`);
        const options = { ...deviceReadOptions(known.profile, "explicit"), source: "reply" };
        const read = configRead(dataFromXmlText(schema, reply, options), {
          ...{ target: record.name, profile: known.profile },
          ...{ datastore: "running", defaultsMode: "explicit", basicMode: "explicit" },
        });
        const { observation } = await documents.keep(device, known, read);
        const request = { submission, device: record.id, observation, actor, mode: "record", empty: "refuse" } as const;
        const { kind } = await observationSteps(context).importObservation({ ...request, desired: "overwrite" });
        if (kind !== expected) throw new Error(`${submission} of ${record.name}: ${kind}`);
      }
    });
  await importAll("first import", 1500, "imported");
  await importAll("import of an unchanged device", 1500, "unchanged");
  await importAll("import of one changed leaf", 1400, "imported");
}

async function changes(): Promise<void> {
  const steps = proposalSteps(context);
  const to = await store.currentRevision();
  const submissionOf = (mtu: number) =>
    ({ format: "tenure-submission/1", files: [{ name: "service.yaml", text: serviceDocument(mtu) }] }) as const;
  for (const [name, mtu] of Object.entries({ "first change after a start": 2001, "later change": 2002 })) {
    const submission = { kind: "put", document: await store.documents.put(canonicalJson(submissionOf(mtu))) } as const;
    const { proposal, body } = await timed(`${name}: compile`, () =>
      steps.compileProposal({ submissionId: name, submission, actor }),
    );
    await timed(`${name}: goals`, async () => {
      for (const { id } of records) await steps.planTarget({ device: id, proposal });
    });
    const cause = { kind: "record", submission: name } as const;
    const { kind } = await timed(`${name}: commit`, () => commitBody(context, { body, key: name, actor, cause }));
    if (kind !== "committed") throw new Error(`${name}: ${kind}`);
    // As after an apply.
    const revision = await store.currentRevision();
    for (const { id } of records)
      await observationSteps(context).recordSyncState({ device: id, inSync: "yes", revision });
  }
  const held = [await compilePut(context, submissionOf(2003)), await compileRollback(context, { to, devices: "all" })];
  facts["heap"] = liveHeapMb();
  forgetTrees();
  facts["heapWithoutTrees"] = liveHeapMb();
  if (held.some(({ proposal }) => proposal.devices.length !== records.length)) throw new Error("a device is missing");
}

function liveHeapMb(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

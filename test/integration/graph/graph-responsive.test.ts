/** What goes on while the graph is opened, checkpointed, rebuilt or pruned. Each is held at a file operation. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { toApplicationFailure } from "../../../activities/to-application-failure.ts";
import { type FileOperations, realFiles } from "../../../graph/disk/files.ts";
import { DAY_MS } from "../../../graph/documents/retained-files.ts";
import { type GraphStore, type StoreOptions, openStore } from "../../../graph/store.ts";
import { askFence } from "../../../server/delivery/transactions/fence.ts";
import { baselinesFrom } from "../../support/baselines.ts";
import { ageDocuments, dayStart, fillAged, testClock } from "../../support/graph-aged-store.ts";
import { commit, deviceRecord, importBody, planRecord, testFolder } from "../../support/graph-bodies.ts";
import { transactionRecord } from "../../support/transaction-record.ts";

/** `madeFolder` is the moment after `makeFolder`. */
type Held = "makeFolder" | "madeFolder" | "rename" | "list";

/** Real files that run `meanwhile` once, before the next such operation on a path that ends so. */
function interruptibleFiles() {
  const waiting = new Set<{ operation: Held; ending: string; meanwhile: () => Promise<unknown> }>();
  const interrupt = async (operation: Held, path: string) => {
    for (const each of waiting)
      if (each.operation === operation && path.endsWith(each.ending) && waiting.delete(each)) await each.meanwhile();
  };
  const files: FileOperations = {
    ...realFiles,
    async makeFolder(path) {
      await interrupt("makeFolder", path);
      await realFiles.makeFolder(path);
      await interrupt("madeFolder", path);
    },
    list: (path) => interrupt("list", path).then(() => realFiles.list(path)),
    rename: (from, to) => interrupt("rename", from).then(() => realFiles.rename(from, to)),
  };
  const before = (operation: Held, ending: string, meanwhile: () => Promise<unknown>) =>
    waiting.add({ operation, ending, meanwhile });
  return { files, before, waiting };
}

async function open(options: StoreOptions): Promise<GraphStore> {
  const store = await openStore(options);
  onTestFinished(() => store.close());
  return store;
}

const add = (store: GraphStore, id: string) => store.putDevice({ device: deviceRecord(id), actor: "t", key: id });

test("case 202: locks, decisions, the fence and the audit log work before the graph is open, and a write waits", async () => {
  const dataFolder = testFolder();
  const first = await open({ dataFolder });
  await add(first, "d1");
  await first.commitRevision(commit(importBody("d1", { eth0: "1500" }), "import"));
  await first.transactions.open(transactionRecord({ state: "verified" }));
  await first.close();
  rmSync(first.paths.graph, { recursive: true });
  const { files, before } = interruptibleFiles();
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  before("makeFolder", "/graph", () => released);
  const store = await open({ dataFolder, files, openGraphInBackground: true });
  const written = add(store, "d2");
  try {
    const { claim } = await store.transactions.claim("p1", "d1");
    const asked = { transaction: "p1", device: "d1", claim, token: 1 };
    await expect(askFence(store, { ...asked, write: "commit" })).rejects.toMatchObject({ code: "graph-unavailable" });
    expect(await store.locks.request({ request: "r", keys: ["k"], workflowId: "w" })).toMatchObject({
      kind: "granted",
    });
    await store.transactions.decide({ transaction: "p1", value: "confirm", deadline: undefined });
    expect(await askFence(store, { ...asked, write: "confirm" })).toHaveProperty("job");
    expect(await askFence(store, { ...asked, write: "commit" })).toMatchObject({ refusal: { code: "decided" } });
    await store.audit.record({ action: "early", result: "refused" });
    expect(store.graph.isAvailable()).toBe(false);
  } finally {
    release();
  }
  await written;
  expect((await store.devices()).map(({ id }) => id)).toEqual(["d1", "d2"]);
  const audited = (await store.audit.after(0)).map(({ action }) => action);
  expect(audited).toEqual(["early", "device.recorded", "revision.import", "device.recorded"]);
});

test("a graph that is ahead of its journal is refused in the background too; a waiting write adds nothing", async () => {
  const dataFolder = testFolder();
  const first = await open({ dataFolder });
  for (const id of ["d1", "d2"]) await add(first, id);
  await first.close();
  const segment = join(dataFolder, "journal", "000000000001.jsonl");
  const shortened = `${readFileSync(segment, "utf8").split("\n")[0]!}\n`;
  writeFileSync(segment, shortened);
  const store = await open({ dataFolder, openGraphInBackground: true });
  const failure = toApplicationFailure(await add(store, "d3").catch((error: unknown) => error));
  expect(failure).toMatchObject({ nonRetryable: false, message: expect.stringContaining("[stopped]") as string });
  await expect(store.graph.opened).rejects.toMatchObject({ code: "graph-ahead" });
  expect([store.graph.isAvailable(), readFileSync(segment, "utf8")]).toEqual([false, shortened]);
});

test("during a checkpoint reads go on, and the fence needs no database call", async () => {
  const { files, before } = interruptibleFiles();
  const store = await open({ dataFolder: testFolder(), files, checkpointBytes: 0 });
  await add(store, "d1");
  const plan = planRecord("p1");
  await store.putPlan({ plan, state: "waiting" });
  await store.transactions.open(transactionRecord({}));
  await store.locks.request({ request: "p1", keys: ["device/d1"], workflowId: "apply/p1" });
  const { claim } = await store.transactions.claim("p1", "d1");
  const seen: unknown[] = [];
  before("rename", ".before.tmp", async () => {
    const note = (call: unknown) => seen.push(call);
    subscribe("tenure:database-call", note);
    seen.push(await askFence(store, { transaction: "p1", device: "d1", claim, token: 1, write: "edit" }));
    unsubscribe("tenure:database-call", note);
    seen.push(await store.answerTo("approval", "a"));
  });
  const approval = { approver: "anna", comment: undefined, expires: undefined, hold: "start", key: "a" } as const;
  await store.recordApproval({ plan: "p1", digest: plan.digest, ...approval });
  expect(seen).toEqual([{ job: expect.anything() as unknown }, "-"]);
});

test.each([1, Infinity])("writes during a prune are kept with their documents (baselines from %d)", async (nodes) => {
  baselinesFrom(nodes);
  const [dataFolder, clock, { files, before, waiting }] = [testFolder(), testClock(), interruptibleFiles()];
  const options = { dataFolder, files, clock: clock.now };
  const store = await open(options);
  await fillAged(store, clock);
  const named = await store.documents.put("named during the prune");
  const unnamed = await store.documents.put("never named");
  ageDocuments(dataFolder, 0);
  clock.to(200);
  await add(store, "d3");
  // The snapshot is being taken. This record is of the same day as the newest segment, which the prune drops.
  before("list", "/documents", () => store.updateDevice({ id: "d1", set: { state: "paused" }, actor: "t", key: "p" }));
  before("makeFolder", "/rebuild", async () => {
    const contents = await store.documents.put(JSON.stringify({ sections: [{ device: "d1", section: named }] }));
    await store.putPlan({ plan: planRecord("p-late", { contents }), state: "waiting" });
    await store.commitRevision(commit(importBody("d2", { eth0: "1234" }), "late"));
  });
  expect(await store.prune({ before: dayStart(201), actor: "t", key: "all" })).toMatchObject({
    prunedAt: { revision: 8 },
  });
  expect(waiting.size).toBe(0);
  const told = async (from: GraphStore) => [
    (await from.device("d1"))?.state,
    (await from.plan("p-late"))?.state,
    await from.currentRevision(),
    await from.documents.has(named),
    await from.documents.has(unnamed),
    (await from.verify()).findings,
  ];
  const expected = ["paused", "waiting", 9, true, false, []];
  expect(await told(store)).toEqual(expected);
  await store.close();
  expect(await told(await open(options))).toEqual(expected);
});

test("a document that is put during a prune keeps the old ones that it names, before any record names it", async () => {
  const [dataFolder, { files, before }] = [testFolder(), interruptibleFiles()];
  const store = await open({ dataFolder, files });
  await add(store, "d1");
  const named = await store.documents.put("named by a proposal that is being planned");
  const unnamed = await store.documents.put("never named");
  const old = new Date(Date.now() - 100 * DAY_MS);
  for (const digest of [named, unnamed])
    utimesSync(join(store.paths.documents, digest.slice(0, 2), digest.slice(2)), old, old);
  before("makeFolder", "/rebuild", () => store.documents.put(JSON.stringify({ named })));
  await store.prune({ before: new Date(Date.now() + DAY_MS), actor: "t", key: "all" });
  expect([await store.documents.has(named), await store.documents.has(unnamed)]).toEqual([true, false]);
});

test("a write that needs its own rebuild does not wait for a running one", async () => {
  const { files, before } = interruptibleFiles();
  const store = await open({ dataFolder: testFolder(), files, checkpointBytes: 0 });
  before("makeFolder", "/rebuild", () => {
    before("rename", ".before.tmp", () => Promise.reject(new Error("the checkpoint fails")));
    return add(store, "d1");
  });
  await store.rebuild();
  await add(store, "d2");
  expect([(await store.devices()).length, await store.check()]).toEqual([2, []]);
});

test("a rebuild that began second keeps its folder when the first has ended and a third begins", async () => {
  const { files, before, waiting } = interruptibleFiles();
  const store = await open({ dataFolder: testFolder(), files, checkpointBytes: 0 });
  const addWithRebuild = (id: string) => {
    before("rename", ".before.tmp", () => Promise.reject(new Error("the checkpoint fails")));
    return add(store, id);
  };
  let second: Promise<void> | undefined;
  before("makeFolder", "/rebuild", () => {
    second = store.rebuild();
    return new Promise<void>((begun) => {
      before("madeFolder", "/second-rebuild", async () => {
        begun();
        await first;
        await addWithRebuild("d2");
      });
    });
  });
  const first = addWithRebuild("d1");
  await first;
  await second;
  expect([waiting.size, (await store.devices()).length, await store.check()]).toEqual([0, 2, []]);
});

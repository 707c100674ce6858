/** Searches for plans read few documents, also after a restart or prune. */
import { truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { PlanIndex } from "../../../graph/plans/plan-index.ts";
import { StoreError } from "../../../graph/store-error.ts";
import { openStore } from "../../../graph/store.ts";
import { Caches } from "../../../server/base/caches.ts";
import { writtenPlansAbout } from "../../../server/delivery/changes/written-puts.ts";
import { recordSeen } from "../../../server/inventory/devices/record-condition.ts";
import { BY_AUTHOR } from "../../../server/base/stored/groups/groupings.ts";
import { candidatePlans, plansBy } from "../../../server/base/stored/groups/plans-by.ts";
import { listPlans } from "../../../server/delivery/plans/list-plans.ts";
import { unresolvedPartialPlans } from "../../../server/inventory/transactions/unfinished-plans.ts";
import { commit, deviceRecord, importBody, planRecord, testFolder } from "../../support/graph-bodies.ts";

const time = "2030-01-01T00:00:00.000Z";

function viewOf(record: number, more = {}) {
  const plan = planRecord(`p${record}`, more);
  return { plan, state: "applied", opened: time, latest: { time }, record, changed: record };
}

const PLANS = Array.from({ length: 300 }, (_, at) => viewOf(at + 1));

async function open() {
  const store = await openStore({ dataFolder: testFolder() });
  onTestFinished(() => store.close());
  return store;
}

/** The store with a new index, as after a start or prune. */
function started(store, plans) {
  const index = new PlanIndex();
  index.update({ plans, approvals: [], outcomes: [], events: [] });
  return { store: { ...store, planIndex: () => Promise.resolve(index) }, caches: new Caches() };
}

async function recordsOf(views) {
  const records = [];
  for await (const { record } of views) records.push(record);
  return records;
}

test("saved keys spare the reads of unchanged plans, unless the file is damaged", async () => {
  const store = await open();
  const keysOf = vi.fn(({ state }) => [state]);
  const grouping = { savedAs: "test", keysOf };
  await plansBy(started(store, PLANS), grouping);
  keysOf.mockClear();
  const later = [{ ...PLANS[9], state: "failed" }, ...PLANS.slice(10), viewOf(301)];
  const groups = await plansBy(started(store, later), grouping);
  expect([groups.count("applied"), groups.count("failed")]).toEqual([291, 1]);
  expect(keysOf).toHaveBeenCalledTimes(2);
  truncateSync(join(store.paths.graph, "plan-keys", "test"), 500);
  expect((await plansBy(started(store, later), grouping)).count("applied")).toBe(291);
});

test("the oldest plan with a key is not overestimated after its prune", async () => {
  const store = await open();
  const grouping = { savedAs: "test", keepsOnlyOldest: true, keysOf: ({ record }) => (record > 4 ? ["key"] : []) };
  const oldest = async (plans) => (await plansBy(started(store, plans), grouping)).oldest("key").record;
  expect([await oldest(PLANS), await oldest(PLANS), await oldest(PLANS.slice(20))]).toEqual([5, 5, 21]);
});

test("a search starts without reading, and then offers the matching and the unreadable plans once", async () => {
  const context = started(await open(), PLANS);
  const keysOf = vi.fn(({ record }) => {
    if (record === 7) throw new StoreError("document-missing", "gone");
    return { 3: ["a"], 5: ["c"], 9: ["a", "b"], 250: ["b"] }[record] ?? [];
  });
  const search = { among: "all", grouping: { keysOf }, isWanted: (key) => key !== "c" };
  expect((await candidatePlans(context, search).next()).value.record).toBe(300);
  expect(keysOf).not.toHaveBeenCalled();
  expect((await recordsOf(candidatePlans(context, search))).slice(199)).toEqual([101, 9, 7, 3]);
  expect(await recordsOf(candidatePlans(context, search))).toEqual([250, 9, 7, 3]);
});

test("an unreadable plan is listed under its author, but its incomplete keys are not kept", async () => {
  const store = await open();
  const plan = planRecord("p1");
  await store.putPlan({ plan, state: "applied" });
  const context = { store, caches: new Caches() };
  expect((await plansBy(context, BY_AUTHOR)).keys()).toEqual([]);
  expect(await listPlans(context, { author: plan.author })).toMatchObject([{ plan: "p1" }]);
  expect(await listPlans(context, { author: "another" })).toEqual([]);
});

test("old puts and reverts are found among the puts of other directories", async () => {
  const store = await open();
  const put = (document) => store.documents.put(JSON.stringify(document));
  const putOf = async (directory, notCorrected = []) => {
    const document = await put({ format: "tenure-submission/2", directories: [directory] });
    return { contents: await put({ submission: { kind: "put", document }, notes: { notCorrected } }) };
  };
  const revert = {
    contents: await put({ submission: { kind: "revert" } }),
    body: await put({ services: [{ name: "uplinks" }] }),
  };
  const first = [await putOf("net"), revert, await putOf("lab", [{ service: "uplinks", reason: "revert" }])];
  const other = await putOf("net/core");
  const plans = PLANS.map(({ record }, at) => viewOf(record, first[at] ?? other));
  const context = started(store, plans);
  expect(await recordsOf(writtenPlansAbout(context, "net/edge"))).toContain(1);
  expect(await recordsOf(writtenPlansAbout(context, "net/edge"))).toEqual([1]);
  expect(await recordsOf(writtenPlansAbout(context, "net/edge", "uplinks"))).toEqual([3, 2, 1]);
});

test("a partial plan is set aside once its devices have matched its revision", async () => {
  const store = await open();
  expect(await unresolvedPartialPlans(store)).toEqual([]);
  await store.putDevice({ device: deviceRecord("d1"), actor: "ann", key: "add" });
  const body = importBody("d1", { eth0: "1500" });
  const { revision } = await store.commitRevision(commit(body, "plan/p1/revision"));
  const plan = planRecord("p1", { body: await store.documents.put(JSON.stringify(body)) });
  await store.putPlan({ plan, state: "partial" });
  expect(await unresolvedPartialPlans(store)).toHaveLength(1);
  await recordSeen(store, "d1", revision);
  expect(await unresolvedPartialPlans(store)).toEqual([]);
  const condition = vi.spyOn(store, "condition");
  await unresolvedPartialPlans(store);
  expect(condition).not.toHaveBeenCalled();
});

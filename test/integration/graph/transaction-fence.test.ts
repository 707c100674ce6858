import { expect, onTestFinished, test } from "vitest";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { adoptLegacyTransaction, beginTransaction } from "../../../server/delivery/transactions/open-transaction.ts";
import type { DeviceProgress, WriteKind } from "../../../contract/transaction-record.ts";
import { type GraphStore, openStore } from "../../support/postgres/either-store.ts";
import { askFence } from "../../../server/delivery/transactions/fence.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { PLAN_DOCUMENTS, deviceRecord, planRecord, testFolder } from "../../support/graph-bodies.ts";
import { transactionRecord } from "../../support/transaction-record.ts";

const START = Date.parse("2030-01-01T00:00:00Z");
const EXPIRES = START + 60_000;

async function approvedTransaction(progress: Partial<DeviceProgress> = {}) {
  const time = { now: START };
  const store = await openStore({ dataFolder: testFolder(), clock: () => new Date(time.now) });
  onTestFinished(() => store.close());
  await store.putDevice({ device: deviceRecord("d1"), actor: "t", key: "add" });
  await store.documents.putAll(PLAN_DOCUMENTS);
  const target = { device: "d1", section: await store.documents.put('{"impact":{}}'), operations: 1 };
  const contents = await store.documents.put(
    JSON.stringify({ format: "tenure-plan-contents/1", sections: [target], options: { unrelated: "refuse" } }),
  );
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  await store.putPlan({ plan: planRecord("p1", { contents }), state: "waiting" });
  await store.recordApproval({
    plan: "p1",
    digest: planRecord("p1").digest,
    approver: "anna",
    comment: undefined,
    expires: EXPIRES,
    hold: "start",
    key: "a",
  });
  await store.transactions.open(transactionRecord(progress));
  await store.locks.request({
    request: "p1",
    keys: ["device/d1"],
    workflowId: "apply/p1",
    transaction: "p1",
    plan: "p1",
  });
  const { claim } = await store.transactions.claim("p1", "d1");
  const ask = async (write: WriteKind, from: GraphStore = store): Promise<string> => {
    const answer = await askFence(from, { transaction: "p1", device: "d1", claim, token: 1, write });
    return "refusal" in answer ? answer.refusal.code : "ok";
  };
  const writes = ["edit", "commit", "confirm", "undo"] as const;
  const answers = async (): Promise<string> => (await Promise.all(writes.map((write) => ask(write)))).join(" ");
  const decide = (value: "confirm" | "abort", deadline?: number) =>
    store.transactions.decide({ transaction: "p1", value, deadline });
  return { store, context, target, time, ask, answers, decide };
}

test("an expired approval stops a new write, and lets a sent one be confirmed and saved", async () => {
  const { time, ask, answers } = await approvedTransaction({ commitClass: "self-guarded" });
  time.now = EXPIRES;
  expect([await answers(), await ask("save")]).toEqual(["expired expired ok ok", "ok"]);
});

test("a lost lock, a pause and the end of the plan stop every write but an undo", async () => {
  const { store, ask, answers } = await approvedTransaction({ commitClass: "self-guarded" });
  expect(await answers()).toBe("ok ok ok ok");
  await store.locks.reap("p1");
  expect(await answers()).toBe("lock-lost lock-lost lock-lost ok");
  await store.updateDevice({ id: "d1", set: { state: "paused" }, actor: "t", key: "pause" });
  expect(await answers()).toBe("paused paused paused ok");
  expect(await ask("save")).toBe("paused");
  await store.recordPlanState({
    plan: "p1",
    state: "cancelled",
    actor: "t",
    comment: undefined,
    reason: undefined,
    revision: undefined,
  });
  expect(await answers()).toBe("unapproved unapproved unapproved ok");
});

test("a withdrawn permission for an untested CLI device stops its commands, but no confirm and no undo", async () => {
  const { store, answers } = await approvedTransaction({ commitClass: "self-guarded" });
  const knowledge = await store.documents.put(
    JSON.stringify({ format: "tenure-device-knowledge/1", profile: { shell: { untested: true } } }),
  );
  const reference = { ...store.transactions.get("p1").devices["d1"].reference, provider: "cli", knowledge };
  await store.transactions.update("p1", { devices: { d1: { reference } } });
  const permit = (writeUntested: string) =>
    store.updateDevice({ id: "d1", set: { providerOptions: { writeUntested } }, actor: "t", key: writeUntested });
  await permit("true");
  expect(await answers()).toBe("ok ok ok ok");
  await permit("false");
  expect(await answers()).toBe("paused paused ok ok");
});

test("a two-phase confirm needs the decision and nothing from the graph database", async () => {
  const { store, ask, answers, decide } = await approvedTransaction();
  expect(await answers()).toBe("ok ok decided ok");
  expect([await decide("confirm"), await decide("abort")]).toEqual(["confirm", "confirm"]);
  expect(await answers()).toBe("decided decided ok decided");
  expect(await ask("confirm", { transactions: store.transactions } as GraphStore)).toBe("ok");
});

test("a confirm after the deadline is an abort, after which no commit passes", async () => {
  const { store, answers, decide } = await approvedTransaction();
  expect(await decide("confirm", START - 1)).toBe("abort");
  expect(await answers()).toBe("decided decided decided ok");
  expect(store.transactions.unresolved("d1")).toBeUndefined();
});

test("case 90: a commit is journalled before it is sent, and a later attempt fences the earlier one", async () => {
  const { store, ask, answers } = await approvedTransaction();
  await ask("commit");
  expect(await store.transactions.claim("p1", "d1")).toMatchObject({
    job: { progress: { state: "sent", commitId: "p1/d1/1" } },
  });
  expect(await answers()).toBe("superseded superseded superseded superseded");
  const subject = { kind: "device", id: "d1" } as const;
  await store.recordCondition({
    subject,
    type: "InSync",
    status: "true",
    reason: "Read",
    message: "",
    path: undefined,
    revision: undefined,
    observation: undefined,
  });
  expect(await store.condition(subject, "InSync")).toMatchObject({ status: "unknown" });
  await store.close();
  const reopened = await openStore({ dataFolder: store.paths.folder });
  onTestFinished(() => reopened.close());
  expect(reopened.transactions.list()).toEqual(store.transactions.list());
});

test("a transaction opens only with the sections, body and options of its plan", async () => {
  const { context, target } = await approvedTransaction();
  const input = { ...transactionRecord(), transaction: "p1/retry-1", keys: [], devices: [target] };
  for (const forged of [
    { devices: [{ ...target, section: "other" }] },
    { body: "other" },
    { unrelated: "allow" as const },
    { digest: "other" },
  ])
    expect(await beginTransaction(context, { ...input, ...forged }, "plan/p1")).toMatchObject({ kind: "aborted" });
  expect(await beginTransaction(context, input, "plan/p1")).toMatchObject({ kind: "open" });
});

test("a transaction of version 0.1 is adopted with its decision and its latest persist id", async () => {
  const { store, context, target } = await approvedTransaction();
  await store.decide({ transaction: "p1/d1", value: "confirm" });
  const commits = ["first", "second"].map((persistId) => ({ ...target, persistId }));
  await adoptLegacyTransaction(context, { transaction: "p1/d1", commits }, transactionRecord().timing);
  expect(await store.transactions.claim("p1/d1", "d1")).toMatchObject({
    job: { decision: "confirm", timerLeftMs: 660_000, progress: { commitId: "second", confirm: "unanswered" } },
  });
});

import { expect, test } from "vitest";
import type { SaveResult } from "../../../contract/transaction-record.ts";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { serverClient } from "../../../runtime/api/server-client.ts";
import { recordSaveEnd, recordSaveStart } from "../../../server/inventory/transactions/save-state.ts";
import { openTestApi } from "../../support/api-server.ts";

test("a worker learns that its token no longer holds a device, also when another does", async () => {
  const { store, folder } = await openTestApi();
  const server = serverClient(() => readApiAccess(folder));
  const lock = (request: string) =>
    store.locks.request({ request, keys: ["device/d1"], workflowId: request, transaction: undefined });
  await lock("save");
  await lock("plan");
  const holders = () => Promise.all([1, 2].map((token) => server.holdsLock({ device: "d1", token })));
  expect(await holders()).toEqual([true, false]);
  await store.locks.reap("save");
  expect(await holders()).toEqual([false, true]);
  await server.announceSave({ device: "d1", token: 1 });
  expect(await store.condition({ kind: "device", id: "d1" }, "SaveUnanswered")).toBeUndefined();
});

test("an announced save is unanswered until its own result, or a user's successful save", async () => {
  const { store, folder } = await openTestApi();
  const server = serverClient(() => readApiAccess(folder));
  await store.locks.request({ request: "save", keys: ["device/d1"], workflowId: "save", transaction: undefined });
  const isUnanswered = async () =>
    (await store.condition({ kind: "device", id: "d1" }, "SaveUnanswered"))?.status === "true";
  async function isUnansweredAfter(startedBy: "user" | "tenure", end: "unreachable" | "frozen" | SaveResult["kind"]) {
    await recordSaveStart(store, "d1");
    if (end === "unreachable") return isUnanswered();
    await server.announceSave({ device: "d1", token: 1 });
    if (end === "frozen") return isUnanswered();
    const result = end === "saved" ? { kind: end } : { kind: end, message: "not saved" };
    await recordSaveEnd(store, { device: "d1", result, startedBy });
    return isUnanswered();
  }

  expect(await isUnansweredAfter("tenure", "unreachable")).toBe(false);
  expect(await isUnansweredAfter("tenure", "failed")).toBe(false);
  expect(await isUnansweredAfter("tenure", "saved")).toBe(false);

  expect(await isUnansweredAfter("tenure", "frozen")).toBe(true);
  await recordSaveEnd(store, { device: "d1", result: { kind: "failed", message: "a device test is about to save" } });
  expect(await isUnanswered()).toBe(true);
  expect(await isUnansweredAfter("tenure", "saved")).toBe(true);
  expect(await isUnansweredAfter("user", "unreachable")).toBe(true);
  expect(await isUnansweredAfter("user", "failed")).toBe(true);
  expect(await isUnansweredAfter("user", "unsupported")).toBe(true);
  expect(await isUnansweredAfter("user", "saved")).toBe(false);
});

import { expect, test } from "vitest";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { serverClient } from "../../../runtime/api/server-client.ts";
import { recordSaveEnd, recordSaveStart } from "../../../server/transactions/save-state.ts";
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
});

test("a save is unanswered only if a worker was allowed to send it", async () => {
  const { store, folder } = await openTestApi();
  const server = serverClient(() => readApiAccess(folder));
  await store.locks.request({ request: "save", keys: ["device/d1"], workflowId: "save", transaction: undefined });
  async function isUnansweredAfter(mode: "once" | "retry", end: "unreachable" | "frozen" | "saved") {
    await recordSaveStart(store, { device: "d1", mode });
    if (end !== "unreachable") await server.holdsLock({ device: "d1", token: 1 });
    if (end === "saved") await recordSaveEnd(store, "d1", { kind: "saved" });
    return (await store.condition({ kind: "device", id: "d1" }, "SaveUnanswered"))?.status === "true";
  }

  expect(await isUnansweredAfter("retry", "unreachable")).toBe(false);
  expect(await isUnansweredAfter("retry", "saved")).toBe(false);

  expect(await isUnansweredAfter("retry", "frozen")).toBe(true);
  expect(await isUnansweredAfter("retry", "saved")).toBe(true);
  expect(await isUnansweredAfter("once", "unreachable")).toBe(true);
  expect(await isUnansweredAfter("once", "saved")).toBe(false);
});

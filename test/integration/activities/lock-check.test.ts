import { expect, test } from "vitest";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { serverClient } from "../../../runtime/api/server-client.ts";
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

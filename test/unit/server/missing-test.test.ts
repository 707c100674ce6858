import { expect, test } from "vitest";
import { missingTest } from "../../../server/delivery/plans/planning/cli-refusals.ts";
import { coverageOf, recordTest } from "../../../server/inventory/devices/test-coverage.ts";

test.each([
  ["two-phase", "direct", undefined],
  ["direct", "direct", undefined],
  ["direct", "two-phase", expect.stringContaining("it now has a rollback timer, which its latest test did not cover")],
])("after a passed test of class %s, a write of class %s", async (reason, commitClass, message) => {
  const store = { condition: async () => ({ status: "true", reason }) };
  const [blocker] = await missingTest(store, { id: "d-1", name: "sw1" }, commitClass);
  expect(blocker?.message).toEqual(message);
});

test("a test over NETCONF does not allow writes to the same device's CLI", async () => {
  const conditions = new Map();
  const device = { id: "d-1", name: "sw1", provider: "netconf" };
  const store = {
    device: async () => device,
    recordCondition: async (condition) => conditions.set(condition.type, condition),
    condition: async (_subject, type) => conditions.get(type),
  };
  await recordTest(store, device.id, "two-phase", true);
  expect(await coverageOf(store, device, "two-phase")).toEqual({ kind: "covered", by: "sw1" });
  expect(await missingTest(store, { ...device, provider: "cli" }, "two-phase")).toMatchObject([{ code: "untested" }]);
});

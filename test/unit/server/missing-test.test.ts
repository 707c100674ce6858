import { expect, test } from "vitest";
import { missingTest } from "../../../server/delivery/plans/planning/cli-refusals.ts";

test.each([
  ["two-phase", "direct", undefined],
  ["direct", "direct", undefined],
  ["direct", "two-phase", expect.stringContaining("it now has a rollback timer, which its latest test did not cover")],
])("after a passed test of class %s, a write of class %s", async (reason, commitClass, message) => {
  const store = { condition: async () => ({ status: "true", reason }) };
  const [blocker] = await missingTest(store, { id: "d-1", name: "sw1" }, commitClass);
  expect(blocker?.message).toEqual(message);
});

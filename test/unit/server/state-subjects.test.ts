import { expect, test } from "vitest";
import { withStateReports } from "../../../server/intent/state/state-subjects.ts";

const PREFIX = "198.51.100.0/24@default";
const store = { plan: () => Promise.resolve(undefined) };
const state = { onLoss: "undo", witnesses: [{ device: "w1", name: "w1" }], delaySeconds: 0, settleSeconds: 0 };
const opened = (device, operations, more) => ({
  progress: { device, operations, reference: { name: device } },
  impact: {},
  ...more,
});

test.each([
  [0, [PREFIX]],
  [1, undefined],
])("if a second device has %i operations and no check, a witness may lose %j", async (operations, exempt) => {
  const devices = [opened("r1", 1, { state, deletedPrefixes: [PREFIX] }), opened("r2", operations)];
  const [first] = await withStateReports(store, "p-1", devices);
  expect(first.stateReport.deleted).toEqual([PREFIX]);
  expect(first.witnessReports[0].deleted).toEqual(exempt);
});

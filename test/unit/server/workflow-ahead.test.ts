import { expect, test } from "vitest";
import { workflowId } from "../../../contract/workflows.ts";
import { noticePlanAhead } from "../../../server/delivery/losses/workflow-ahead.ts";

test.each([
  ["p1/d2", ["plan p1 is waiting in the store, but started in Temporal"]],
  ["p2/d2", []],
])("a waiting per-device plan is compared with the running transaction %s", async (transaction, expected) => {
  const view = { state: "waiting", latest: {}, plan: { plan: "p1", policy: "per-device", contents: "two-devices" } };
  const noticed = [];
  const store = {
    plan: () => Promise.resolve(view),
    losses: { notice: (evidence) => noticed.push(...evidence) },
    documents: { getText: () => Promise.resolve(JSON.stringify({ sections: [{ device: "d1" }, { device: "d2" }] })) },
  };
  const state = (id) => (id === workflowId.applyTransaction(transaction) ? { kind: "running" } : undefined);
  await noticePlanAhead(store, { state }, view);
  expect(noticed).toEqual(expected);
});

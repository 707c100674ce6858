import { expect, test } from "vitest";
import { precheckProblem } from "../../../../server/delivery/procedures/run/precheck.ts";

const superseded = { table: [{ plan: "p-1", reason: "a commit deleted it", after: "10:00" }] };
const context = { store: { superseded, approvals: () => Promise.resolve([]) } };
const runWith = (plans) => ({
  view: { plan: { plan: "p-1" }, state: "applying", latest: { time: "10:01" } },
  terms: { rounds: [{ steps: [{ kind: "change" }] }, { steps: [{ kind: "change" }] }] },
  progress: { round: plans.length },
  plans,
});

test("a procedure that was superseded just before its start sends nothing, but one that has written goes on", async () => {
  expect(await precheckProblem(context, runWith([]), [])).toMatchObject({ code: "superseded" });
  const written = { state: "applied", plan: { plan: "p-1-1", operations: 1, step: { round: 0, index: 0 } } };
  expect(await precheckProblem(context, runWith([written]), [])).toBeUndefined();
});

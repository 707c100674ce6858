import { expect, test } from "vitest";
import { planRollout } from "../../../plan/rollout/plan-rollout.ts";
import { rolloutLines } from "../../../plan/rollout/rollout-text.ts";
import { type RolloutRequest, amountOf, isAmount } from "../../../plan/rollout/rollout.ts";

const devices = [10, 2, 1, 4, 3].map((n) => ({
  id: `d-${n}`,
  name: `r${n}`,
  labels: { ring: n > 3 ? "lab" : "live" },
}));

test.each<[RolloutRequest, string]>([
  [{ maxFailures: 1 }, "r1,r2,r3,r4,r10"],
  [{ batchSize: 2 }, "r1,r2 r3,r4 r10"],
  [{ batchSize: "1%" }, "r1 r2 r3 r4 r10"],
  [{ canary: "1%" }, "r1 r2,r3,r4,r10"],
  [{ canary: 9 }, "r1,r2,r3,r4,r10"],
  [{ canary: ["ring=lab", "r4", "d-2"], batchSize: "20%" }, "r2,r4,r10 r1 r3"],
])("the batches of %j are %s", (request, batches) => {
  expect(planRollout(request, devices).batches.join(" ")).toBe(batches);
});

test("the plan states every term and every device", () => {
  expect(rolloutLines(planRollout({ canary: ["r10"], batchWait: "90m", maxFailures: "50%" }, devices))).toEqual([
    "Rollout in 2 batches of up to 4 devices, waiting 1h30m between batches. Stops after a failed canary or more than 2 failed devices.",
    "Batch 1 (canary): r10",
    "Batch 2: r1..r4",
  ]);
});

test("percentages are exact", () => {
  expect([amountOf("29%", 100), amountOf("0.57%", 10_000)]).toEqual([29, 57]);
});

test.each(["", "0", "0%", "-1", "1.5", "1e3", "100.5%", "5 %", 1.5])("%j is not a batch size", (amount) => {
  expect(isAmount(amount, 1)).toBe(false);
});

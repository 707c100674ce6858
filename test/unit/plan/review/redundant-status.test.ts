import { expect, test } from "vitest";
import { distinctReason, distinctWait } from "../../../../plan/review/redundant-status.ts";

test("a reason is shown unless a device's line has it", () => {
  const outcomes = [{ name: "r1", message: "locked" }, { name: "r2" }];
  const reasons = ["r1: locked", "locked", "cancelled"].map((reason) => distinctReason({ reason, outcomes }));
  expect(reasons).toEqual([undefined, undefined, "cancelled"]);
});

test("a wait is shown unless it is for the plan's own transactions", () => {
  expect(["1 transaction", "2 transactions", "r1 to be reachable"].map(distinctWait)).toEqual([
    undefined,
    undefined,
    "r1 to be reachable",
  ]);
});

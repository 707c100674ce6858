import { expect, test } from "vitest";
import { distinctReasons, distinctWait } from "../../../../plan/review/redundant-status.ts";

test.each([
  ["r1: locked", ["locked", "r1: locked"], [], ["locked", undefined]],
  ["r1: locked; r2 ended unknown", ["locked", "no reply"], ["r2 ended unknown"], ["locked", "no reply"]],
  ["cancelled", ["cancelled", "cancelled"], ["cancelled"], [undefined, undefined]],
  ["r1: locked", ["locked", "locked"], [], ["locked", "locked"]],
])("the reason %j is shown once", (reason, messages, reasons, shown) => {
  const outcomes = messages.map((message, index) => ({ name: `r${index + 1}`, message }));
  const ending = distinctReasons({ reason, outcomes });
  expect([ending.reasons, ending.outcomes.map(({ message }) => message)]).toEqual([reasons, shown]);
});

test("a wait is shown unless it is for the plan's own transactions", () => {
  expect(["1 transaction", "2 transactions", "r1 to be reachable"].map(distinctWait)).toEqual([
    undefined,
    undefined,
    "r1 to be reachable",
  ]);
});

test("a summary replaces the messages of the devices that changed, and no other", () => {
  const outcomes = [
    { name: "r1", message: "the running configuration changed since the plan: /x" },
    { name: "r2", message: "locked" },
  ];
  expect(distinctReasons({ staleSummary: ["plan p-1 changed r1"], outcomes }).outcomes).toEqual([
    { name: "r1" },
    outcomes[1],
  ]);
});

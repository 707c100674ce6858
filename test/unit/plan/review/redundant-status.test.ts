import { expect, test } from "vitest";
import { distinctReasons, distinctWait } from "../../../../plan/review/redundant-status.ts";

test.each([
  ["r1: locked", ["locked", "r1: locked"], [], ["locked", undefined]],
  ["r1: locked; r2 ended unknown", ["locked", "no reply"], ["r2 ended unknown"], ["locked", "no reply"]],
  ["cancelled", ["cancelled", "cancelled"], ["cancelled"], [undefined, undefined]],
  ["r1: locked", ["locked", "locked"], [], ["locked", "locked"]],
])("the reason %j is shown once", (reason, messages, reasons, shown) => {
  const outcomes = messages.map((message, index) => ({ name: `r${index + 1}`, message }));
  const parts = reason.split("; ").map((message) => ({ code: "failed", message }));
  const ending = distinctReasons({ reason, reasons: parts, outcomes });
  expect([ending.reasons, ending.outcomes.map(({ message }) => message)]).toEqual([reasons, shown]);
});

test("a wait is shown unless it is for the plan's own transactions", () => {
  expect(distinctWait({ waitingFor: "2 transactions", waitsOnlyForItself: true })).toBeUndefined();
  expect(distinctWait({ waitingFor: "r1 to be reachable" })).toBe("r1 to be reachable");
});

test("a summary replaces the messages of the devices that changed, and no other", () => {
  const outcomes = [
    { name: "r1", message: "in any words", reason: { code: "running-changed" } },
    { name: "r2", message: "locked" },
  ];
  expect(distinctReasons({ staleSummary: ["plan p-1 changed r1"], outcomes }).outcomes).toEqual([
    { ...outcomes[0], message: undefined },
    outcomes[1],
  ]);
});

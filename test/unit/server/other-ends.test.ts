import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { OTHER_ENDS_MS, awaitOtherEnds } from "../../../server/delivery/transactions/other-ends.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns the devices that may write, after one more has asked. */
function link(write, decision, state, farEnd = {}) {
  return group(write, decision, [end("r1", { state }), end("r2", { state, ...farEnd })]);
}

function end(device, more = {}) {
  return { device, linkGroup: "r1", commitClass: "direct", operations: 1, state: "intended", ...more };
}

function group(write, decision, ends) {
  const journal = { find: () => ({ decision, devices: Object.fromEntries(ends.map((each) => [each.device, each])) }) };
  const passed = [];
  const ask = async (device) => {
    void awaitOtherEnds(journal, { transaction: "p1", device, write }).then(() => passed.push(device));
    await vi.advanceTimersByTimeAsync(0);
  };
  return { ask, passed };
}

test.each([
  ["commit", undefined, "intended"],
  ["undo", "abort", "confirmed"],
])("the %s of one end waits for the other end, for a limited time", async (write, decision, state) => {
  const both = link(write, decision, state);
  await both.ask("r1");
  expect(both.passed).toEqual([]);
  await both.ask("r2");
  expect(both.passed).toEqual(["r1", "r2"]);

  const alone = link(write, decision, state);
  await alone.ask("r1");
  await vi.advanceTimersByTimeAsync(OTHER_ENDS_MS);
  expect(alone.passed).toEqual(["r1"]);
});

test.each([
  ["a commit after that of the other end", "commit", undefined, "intended", { state: "sent" }],
  ["a commit beside another group", "commit", undefined, "intended", { linkGroup: undefined }],
  ["an undo that ends a lock-out", "undo", undefined, "sent", {}],
  ["an undo if the other end was not written", "undo", "abort", "sent", { state: "intended" }],
  ["an undo after that of the other end", "undo", "abort", "sent", { compensations: 1 }],
])("%s does not wait", async (_, write, decision, state, farEnd) => {
  const { ask, passed } = link(write, decision, state, farEnd);
  await ask("r1");
  expect(passed).toEqual(["r1"]);
});

test.each([
  ["goes first alone", "direct", [], ["r1"]],
  ["goes first in its commit class", "direct", [{ commitClass: "two-phase", state: "verified" }], ["r1"]],
  ["waits for the others after a first write", "direct", [{ state: "confirmed" }], []],
  ["waits for the others in a two-phase commit", "two-phase", [], []],
])("one of three linked devices %s", async (_, commitClass, unlinked, expected) => {
  const { ask, passed } = group("commit", undefined, [
    ...["r1", "r2", "r3"].map((device) => end(device, { commitClass })),
    ...unlinked.map((more) => end("r4", { linkGroup: undefined, ...more })),
  ]);
  await ask("r1");
  expect(passed).toEqual(expected);
});

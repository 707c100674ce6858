import { setImmediate } from "node:timers/promises";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { Steps } from "../../../model/steps.ts";
import { breathe, inTurns } from "../../../runtime/in-turns.ts";
import { slowWork } from "../../support/slow-work.ts";

beforeEach(() => setImmediate());

test.each([
  { stepMs: 1, order: ["first", "second", "third", "other"] },
  { stepMs: 6, order: ["first", "second", "other", "third"] },
])("other work runs between steps only after a long turn: $stepMs ms a step", async ({ stepMs, order }) => {
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => {
    clock.mockRestore();
  });
  const seen: string[] = [];
  function* work(): Steps<string> {
    for (const step of ["first", "second", "third"]) {
      seen.push(step);
      now += stepMs;
      yield;
    }
    return "result";
  }
  const other = setImmediate().then(() => seen.push("other"));
  expect(await inTurns(work())).toBe("result");
  await other;
  expect(seen).toEqual(order);
});

test("the loop that used up the turn continues after the others", async () => {
  slowWork(10);
  const seen: string[] = [];
  await Promise.all(["long loop", "request"].map((name) => breathe().then(() => seen.push(name))));
  expect(seen).toEqual(["request", "long loop"]);
});

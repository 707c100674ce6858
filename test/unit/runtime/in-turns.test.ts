import { expect, onTestFinished, test, vi } from "vitest";
import type { Steps } from "../../../model/steps.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

test.each([
  { stepMs: 1, order: ["first", "second", "third", "other"] },
  { stepMs: 150, order: ["first", "second", "other", "third"] },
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
  const other = Promise.resolve().then(() => seen.push("other"));
  expect(await inTurns(work())).toBe("result");
  await other;
  expect(seen).toEqual(order);
});

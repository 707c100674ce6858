import { expect, onTestFinished, test, vi } from "vitest";
import { BackgroundTask } from "../../../server/base/background/background-task.ts";

test.for([
  ["a quick run", 10, 1010],
  ["a slow run", 200, 4200],
  ["a run that waited for a minute", 60_000, 65_000],
])("after %s of %i ms, the next one starts at %i ms", async ([, runMs, expected]) => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const starts = [];
  const work = async () => {
    starts.push(performance.now());
    if (starts.length === 1) await new Promise((done) => setTimeout(done, runMs));
  };
  const timing = { everyMs: 1000, restFactor: 20, longestRestMs: 5000, retryMs: [1000, 1000] };
  const task = new BackgroundTask(timing, work, { succeeded: vi.fn(), failed: vi.fn() });

  await vi.advanceTimersByTimeAsync(70_000);
  await task.stop();

  expect(starts[1] - starts[0]).toBe(expected);
});

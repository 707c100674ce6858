import { expect, onTestFinished, test, vi } from "vitest";
import { askUntil } from "../../../server/base/long-poll.ts";

test("the cheap test of a long poll never stands for its answer", async () => {
  let [asked, tested] = [0, 0];
  const answer = await askUntil(() => Promise.resolve((asked += 1)), {
    done: (count) => count === 5,
    isDue: () => Promise.resolve((tested += 1) > 0),
    waitSeconds: 100,
    signal: new AbortController().signal,
  });
  expect([answer, tested]).toEqual([5, 3]);
});

test("a poll that has lasted ten seconds no longer wakes during its pauses", async () => {
  const now = vi.spyOn(performance, "now").mockReturnValueOnce(0).mockReturnValue(10_000);
  onTestFinished(() => now.mockRestore());
  let asked = 0;
  const isDue = vi.fn(() => Promise.resolve(false));
  await askUntil(() => Promise.resolve((asked += 1)), {
    done: (count) => count === 5,
    isDue,
    waitSeconds: 100,
    signal: new AbortController().signal,
  });
  expect(isDue).not.toHaveBeenCalled();
});

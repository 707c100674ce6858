import { expect, test } from "vitest";
import { askUntil } from "../../../server/long-poll.ts";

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

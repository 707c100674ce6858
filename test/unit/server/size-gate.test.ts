import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { SizeGate } from "../../../server/inventory/devices/import/size-gate.ts";

test("work starts in order while it fits, oversized work runs alone, and a failure frees its share", async () => {
  const gate = new SizeGate(10);
  const ends: ((error?: Error) => void)[] = [];
  const work = (): Promise<void> =>
    new Promise((resolve, reject) => {
      ends.push((error) => {
        if (error === undefined) resolve();
        else reject(error);
      });
    });
  const results = Promise.allSettled([4, 6, 25, 1].map((size) => gate.run(size, work)));
  const started: number[] = [];
  for (const [index, error] of [undefined, new Error("refused"), undefined, undefined].entries()) {
    await nextTurn();
    started.push(ends.length);
    ends[index]?.(error);
  }
  expect(started).toEqual([2, 2, 3, 4]);
  expect((await results).map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled", "fulfilled"]);
});

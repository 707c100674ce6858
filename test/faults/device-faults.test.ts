import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { WHOLE_MATRIX, cellName, cellsOf, sliceOf } from "./cell.ts";
import { Lab } from "./lab.ts";
import { DEVICE_FAULTS, NO_FAULT, droppedSessions } from "./scenarios.ts";

let lab: Lab;
beforeAll(async () => {
  lab = await Lab.start(30);
});
afterAll(() => lab.site.stop());

// Cells queue for the lab, so the limit is on each wait and not on the test.
describe.concurrent("faults of a device", { timeout: 0 }, () => {
  for (const cell of sliceOf(cellsOf(DEVICE_FAULTS), 7)) {
    test(cellName(cell), async () => {
      await (await lab.plan(cell)).run();
    });
  }

  for (const cell of sliceOf(cellsOf([NO_FAULT]), 1)) {
    test(`${cell.kind.name}, ${cell.policy}: session dropped before and after each request`, async () => {
      const { devices } = await (await lab.plan(cell)).run();
      const scenarios = sliceOf(droppedSessions(devices[0]!.requests), 2);
      const runs = await Promise.allSettled(
        scenarios.map(async (scenario) => (await lab.plan({ ...cell, scenario })).run()),
      );
      if (WHOLE_MATRIX) console.log(`${runs.length} cells`);
      const failures = runs.flatMap((run) => (run.status === "rejected" ? [String(run.reason)] : []));
      expect(failures.length, failures.join("\n\n")).toBe(0);
    });
  }
});

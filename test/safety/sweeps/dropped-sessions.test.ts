import { expect, test } from "vitest";
import { allCells } from "../../faults/cell.ts";
import { NO_FAULT, droppedSessions } from "../../faults/scenarios.ts";
import { fileHarness } from "../file-harness.ts";
import { sample } from "../samples.ts";

const harness = fileHarness();

for (const [index, cell] of allCells([NO_FAULT]).entries()) {
  test(`${cell.kind.name}, ${cell.policy}: session dropped before and after each request`, async () => {
    const { devices } = await harness.run(cell);
    const failures: string[] = [];
    for (const scenario of sample(droppedSessions(devices[0]!.requests), index))
      await harness.run({ ...cell, scenario }).catch((error: unknown) => failures.push(String(error)));
    expect(failures.length, failures.join("\n\n")).toBe(0);
  });
}

import { describe, test } from "vitest";
import { allCells, cellName } from "../../faults/cell.ts";
import { INTERRUPTIONS } from "../../faults/scenarios.ts";
import { fileHarness } from "../file-harness.ts";
import { sample } from "../samples.ts";

const harness = fileHarness();

describe.each([
  ["killed worker", "killWorker"],
  ["frozen worker", "freezeWorker"],
  ["terminated workflow", "terminate"],
] as const)("%s", (name, interruption) => {
  for (const cell of sample(allCells(INTERRUPTIONS), name.length)) {
    test(cellName(cell), async () => {
      await harness.run(cell, async (trial, interruptions) => {
        await trial.approve();
        await trial.held();
        interruptions[interruption]();
        trial.releaseAfterInterruption();
        return trial.verify();
      });
    });
  }
});

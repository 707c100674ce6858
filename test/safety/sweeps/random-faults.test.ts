import { describe, test } from "vitest";
import { cellName } from "../../faults/cell.ts";
import { runCount } from "../../support/seed.ts";
import { fileHarness } from "../file-harness.ts";
import { randomCells } from "../random-scenarios.ts";

const harness = fileHarness();

describe("random faults", async () => {
  for (const cell of await randomCells(runCount(30, 2000))) {
    test(cellName(cell), async () => {
      await harness.run(cell);
    });
  }
});

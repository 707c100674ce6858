import { test } from "vitest";
import { cellName } from "../../faults/cell.ts";
import { fileHarness } from "../file-harness.ts";
import { secondTierCells } from "../samples.ts";

const harness = fileHarness();

for (const cell of secondTierCells("per-device")) {
  test(cellName(cell), async () => {
    await harness.run(cell);
  });
}

/** Divides the cells of the fault matrix among the tiers. */
import { type Cell, allCells } from "../faults/cell.ts";
import { DEVICE_FAULTS } from "../faults/scenarios.ts";
import { runCount, testSeed } from "../support/seed.ts";

/** A prime, so that the sample meets every kind of device and both policies. */
const FIRST_TIER_STRIDE = 37;

const cells = allCells(DEVICE_FAULTS);

export const FIRST_TIER_CELLS = cells.filter((_, index) => (index + testSeed()) % FIRST_TIER_STRIDE === 0);

/** The device faults that the first tier leaves out. */
export function secondTierCells(policy: Cell["policy"]): Cell[] {
  return cells.filter((cell) => cell.policy === policy && !FIRST_TIER_CELLS.includes(cell));
}

/** Of the two largest sweeps, the seed selects a fifth. `--long` runs all. */
export function sample<Item>(items: readonly Item[], offset: number): Item[] {
  return items.filter((_, index) => (index + offset + testSeed()) % runCount(5, 1) === 0);
}

/** Divides the cells of the fault matrix among the tiers. */
import { type Cell, allCells } from "../faults/cell.ts";
import { DEVICE_FAULTS } from "../faults/scenarios.ts";
import { runCount, testSeed } from "../support/seed.ts";

/** A prime, so that the sample meets every kind of device and both policies. */
const FIRST_TIER_STRIDE = 37;

const cells = allCells(DEVICE_FAULTS);

export const FIRST_TIER_CELLS = cells.filter((_, index) => (index + testSeed()) % FIRST_TIER_STRIDE === 0);

/** The cells that the first tier leaves out: each fault on a third of its kinds of device, or on all with `--long`. */
export function secondTierCells(policy: Cell["policy"]): Cell[] {
  const rest = cells.filter((cell) => cell.policy === policy && !FIRST_TIER_CELLS.includes(cell));
  const offset = testSeed() + (policy === "per-device" ? 1 : 0);
  return DEVICE_FAULTS.flatMap((fault, turn) => {
    const own = rest.filter(({ scenario }) => scenario === fault);
    const stride = Math.min(runCount(3, 1), own.length);
    return own.filter((_, index) => (index + turn + offset) % stride === 0);
  });
}

/** Of the two largest sweeps, the seed selects a tenth. `--long` runs all. */
export function sample<Item>(items: readonly Item[], offset: number): Item[] {
  return items.filter((_, index) => (index + offset + testSeed()) % runCount(10, 1) === 0);
}

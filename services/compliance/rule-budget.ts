/** What rules may cost. Listed in docs/compliance.md. */
import { WorkBudget } from "../cost/work-budget.ts";

export const RULE_LIMITS = {
  nodeValues: 1_000_000,
  deviceSteps: 50_000_000,
  /** A check of many devices starts with these steps, and gets more for each device and node. */
  fleetSteps: 150_000_000,
  stepsForDevice: 500_000,
  stepsForNode: 500,
} as const;

/** Grows with the data, so that the size of a fleet alone never exceeds it. */
export class FleetBudget {
  #left: number;
  #last: WorkBudget | undefined;
  #isShort = false;

  constructor(steps: number = RULE_LIMITS.fleetSteps) {
    this.#left = steps;
  }

  /** The last device ran out of steps because of earlier ones, so its result must not be cached. */
  get hasCutShort(): boolean {
    return this.#isShort && this.#last?.isEmpty === true;
  }

  nextDevice(nodes: number): WorkBudget {
    const { deviceSteps, stepsForDevice, stepsForNode } = RULE_LIMITS;
    this.#left = Math.max(0, Math.floor(this.#left - (this.#last?.used ?? 0))) + stepsForDevice + nodes * stepsForNode;
    this.#isShort = this.#left < deviceSteps;
    this.#last = new WorkBudget(Math.min(this.#left, deviceSteps));
    return this.#last;
  }
}

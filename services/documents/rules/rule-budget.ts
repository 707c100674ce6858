/** What rules may cost. Listed in docs/reference/queries.md. */
import { WorkBudget } from "../../cost/work-budget.ts";
import type { StateValue } from "../../compile/condition.ts";

export const RULE_LIMITS = {
  nodeValues: 1_000_000,
  deviceSteps: 50_000_000,
  /** A check of many devices starts with these steps, and gets more for each device, node and value in a node. */
  fleetSteps: 150_000_000,
  stepsForDevice: 500_000,
  stepsForNode: 500,
  stepsForValue: 100,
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

  nextDevice(nodes: readonly { readonly value: StateValue }[]): WorkBudget {
    const { deviceSteps, stepsForDevice, stepsForNode, stepsForValue } = RULE_LIMITS;
    const forNodes = nodes.reduce((sum, { value }) => sum + stepsForNode + stepsForValue * valuesIn(value), 0);
    this.#left = Math.max(0, Math.floor(this.#left - (this.#last?.used ?? 0))) + stepsForDevice + forNodes;
    this.#isShort = this.#left < deviceSteps;
    this.#last = new WorkBudget(Math.min(this.#left, deviceSteps));
    return this.#last;
  }
}

function valuesIn(value: StateValue): number {
  return typeof value === "object"
    ? Object.values(value).reduce<number>((sum, each) => sum + 1 + valuesIn(each), 0)
    : 0;
}

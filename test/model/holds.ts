/** Plan law 7 in the reference model: a condition stays with its change, also after its plan has ended. */
import type { Plan } from "./plan.ts";
import { deviceOf } from "./tables.ts";

export class Holds {
  /** The plans whose condition nobody has lifted. */
  readonly #binding = new Set<Plan>();

  get plans(): Plan[] {
    return [...this.#binding];
  }

  /** The refresh of a held plan takes over if it is held too. */
  add(plan: Plan): void {
    for (let earlier = plan.refreshes; earlier !== undefined; earlier = earlier.refreshes) this.lift(earlier);
    this.#binding.add(plan);
  }

  lift(plan: Plan): void {
    this.#binding.delete(plan);
  }

  /** A directory still has the change of its cancelled plan, and its next put would send it. */
  cancel(plan: Plan): void {
    if (plan.ask.kind !== "put" || plan.ask.directory === undefined) this.lift(plan);
  }

  /** The changes of the plan on these devices that another plan holds. */
  sharedBy(plan: Plan, devices: readonly string[] = plan.devices): string[] {
    const held = this.plans.filter((each) => each !== plan).flatMap(({ changes }) => changes);
    return plan.changes.filter((change) => held.includes(change) && devices.includes(deviceOf(change)));
  }
}

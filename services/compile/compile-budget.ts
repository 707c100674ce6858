/** What the expressions of one submission, or of one node, may read, yield and compute. */
import { ValueSizes } from "../cost/value-sizes.ts";
import { BudgetSpentError, WorkBudget } from "../cost/work-budget.ts";
import { SERVICE_LIMITS } from "../limits.ts";

interface Limits {
  /** Values that operations may read. */
  readonly cost?: number;
  readonly items?: number;
  readonly work?: WorkBudget;
}

export class CompileBudget {
  readonly work: WorkBudget;
  readonly sizes = new ValueSizes();
  readonly #limit: number;
  #cost = 0;
  #items: number;

  constructor({
    cost = SERVICE_LIMITS.expressionCost,
    items = SERVICE_LIMITS.submissionItems,
    work = new WorkBudget(),
  }: Limits = {}) {
    this.#limit = cost;
    this.#items = items;
    this.work = work;
  }

  /** True once more was asked for than there was: no result that came about since then counts. */
  get spent(): boolean {
    return this.#cost > this.#limit || this.work.spent;
  }

  /** The exceeded limit, as the predicate of a sentence. */
  get excess(): string {
    return this.#cost > this.#limit ? `processes more than ${String(this.#limit)} values` : `takes ${this.work.excess}`;
  }

  /** Pays for reading all of a value. Throws when nothing is left. */
  pay(value: unknown, times = 1): void {
    if (!this.tryPay(value, times)) throw new BudgetSpentError();
  }

  tryPay(value: unknown, times = 1): boolean {
    if (this.spent) return false;
    const { values, steps } = this.sizes.of(value);
    this.#cost += values * times;
    return this.work.trySpend(steps * times) && !this.spent;
  }

  /** As `pay`, but the only work is finding the list's type from its first item. */
  payForCounting(list: readonly unknown[]): void {
    this.#cost += this.sizes.of(list).values;
    this.work.spend(this.sizes.of(list[0]).steps);
    if (this.spent) throw new BudgetSpentError();
  }

  /** Counts items; false once there are too many. */
  takeItem(count = 1): boolean {
    this.#items -= count;
    return this.#items >= 0;
  }
}

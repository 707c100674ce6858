/**
 * Counts the work that a user's input causes. A step is at most about 0.1 µs of CPU time, but no clock is read, so an
 * input has the same result on every machine.
 */
import { SERVICE_LIMITS } from "../limits.ts";

const PAUSE_AFTER = 100_000;
/** The price of an error that suggests similar names. */
export const SUGGESTION_STEPS = 50_000;

export class BudgetSpentError extends Error {
  constructor() {
    super("the cost limit is exceeded");
    this.name = "BudgetSpentError";
  }
}

/** A stretch is work that cannot pause, such as one round of a rule. It has its own limit. */
export class WorkBudget {
  readonly #limit: number;
  #used = 0;
  #stretchStart = 0;
  #pausedAt = 0;

  constructor(limit: number = SERVICE_LIMITS.submissionSteps) {
    this.#limit = limit;
  }

  get used(): number {
    return this.#used;
  }

  /** No further stretch can run. */
  get isEmpty(): boolean {
    return this.#used > this.#limit;
  }

  get spent(): boolean {
    return this.isEmpty || this.#used - this.#stretchStart > SERVICE_LIMITS.stretchSteps;
  }

  /** The exceeded limit, for a message. */
  get excess(): string {
    return this.isEmpty
      ? `more than ${String(this.#limit)} steps in total`
      : `more than ${String(SERVICE_LIMITS.stretchSteps)} steps at once`;
  }

  trySpend(steps: number): boolean {
    if (this.spent) return false;
    this.#used += Math.min(steps, SERVICE_LIMITS.stretchSteps + 1);
    return !this.spent;
  }

  spend(steps: number): void {
    if (!this.trySpend(steps)) throw new BudgetSpentError();
  }

  /** For a caller that has just offered a pause. */
  startStretch(): void {
    this.#stretchStart = this.#used;
  }

  /** Starts a stretch, and says whether the caller should pause first. A spent budget stays spent. */
  nextStretch(): boolean {
    if (this.spent) return true;
    this.startStretch();
    if (this.#used - this.#pausedAt < PAUSE_AFTER) return false;
    this.#pausedAt = this.#used;
    return true;
  }
}

/** Counts the outcomes of edits, and keeps the shortest example of each broken law and each reason for a refusal. */
import { type Outcome, Violation } from "./trial.ts";

interface Example {
  readonly text: string;
  readonly count: number;
}

export class Tally {
  readonly counts: Record<Outcome, number> = { exact: 0, warned: 0, refused: 0 };
  readonly #total: Tally | undefined;
  readonly #violations = new Map<string, Example>();
  readonly #refusals = new Map<string, Example>();

  /** Outcomes also count in `total`. */
  constructor(total?: Tally) {
    this.#total = total;
  }

  count(outcome: Outcome, refusal = ""): Outcome {
    this.counts[outcome] += 1;
    if (outcome === "refused") note(this.#refusals, refusal.split("\n")[0]!.replaceAll(/\d+/gu, "N"), refusal);
    this.#total?.count(outcome, refusal);
    return outcome;
  }

  /** A broken law ends the steps, but not the test. */
  async guard(steps: () => Promise<void> | void): Promise<void> {
    try {
      await steps();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      note(this.#violations, error.law, error.message);
    }
  }

  violations(): string[] {
    return [...this.#violations.values()].map(({ text, count }) => `Broken ${count} times: ${text}`);
  }

  summary(): string {
    return Object.entries(this.counts)
      .map(([outcome, count]) => `${count} ${outcome}`)
      .join(", ");
  }

  report(title: string): string {
    const refusals = [...this.#refusals.values()].map(({ text, count }) => `  Refused ${count} times: ${text}\n`);
    return `${title}: ${this.summary()}\n${refusals.join("")}`;
  }
}

function note(examples: Map<string, Example>, key: string, text: string): void {
  const known = examples.get(key);
  examples.set(key, {
    text: known && known.text.length <= text.length ? known.text : text,
    count: (known?.count ?? 0) + 1,
  });
}

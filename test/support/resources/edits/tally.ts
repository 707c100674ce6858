/** Counts the outcomes of edits, and keeps the shortest example of each broken law and each reason for a refusal or warning. */
import { type Outcome, Violation } from "./trial.ts";

interface Example {
  readonly text: string;
  readonly count: number;
}

export class Tally {
  readonly counts: Record<Outcome, number> = { exact: 0, warned: 0, refused: 0 };
  readonly #total: Tally | undefined;
  readonly #violations = new Map<string, Example>();
  readonly #reasons = new Map<string, Example>();

  /** Outcomes also count in `total`. */
  constructor(total?: Tally) {
    this.#total = total;
  }

  count(outcome: Outcome, reason = ""): Outcome {
    this.counts[outcome] += 1;
    // The first words of a reason stand for it.
    const words = reason
      .replaceAll(/\d+/gu, "N")
      .split("\n")[0]!
      .slice(0, outcome === "refused" ? 120 : 30);
    if (outcome !== "exact" && reason !== "") note(this.#reasons, words, `${outcome}: ${reason}`);
    this.#total?.count(outcome, reason);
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
    const reasons = [...this.#reasons.values()].map(({ text, count }) => `  ${count} times ${text}\n`);
    return `${title}: ${this.summary()}\n${reasons.join("")}`;
  }
}

function note(examples: Map<string, Example>, key: string, text: string): void {
  const known = examples.get(key);
  examples.set(key, {
    text: known && known.text.length <= text.length ? known.text : text,
    count: (known?.count ?? 0) + 1,
  });
}

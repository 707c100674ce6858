/** Matches a user's pattern within a budget. Linear time is not enough: one character can visit every instruction. */
import { getOrCreate } from "../../model/grouped.ts";
import { type LinearPattern, linearPattern } from "../documents/linear-pattern.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import type { WorkBudget } from "./work-budget.ts";

interface Automata {
  readonly byPattern: Map<string, LinearPattern>;
  /** Paid for them so far, which also bounds their memory. */
  steps: number;
}

/** An automaton gets faster with use. Each budget has its own, so that a cost does not depend on other requests. */
const automata = new WeakMap<WorkBudget, Automata>();

/** A string says why the pattern is invalid. Throws `BudgetSpentError`. */
export function matchWithin(work: WorkBudget, pattern: string, text: string): boolean | string {
  const own = getOrCreate(automata, work, (): Automata => ({ byPattern: new Map(), steps: 0 }));
  const spend = (steps: number): void => {
    own.steps += steps;
    work.spend(steps);
  };
  if (own.steps > SERVICE_LIMITS.stretchSteps) {
    own.byPattern.clear();
    own.steps = 0;
  }
  const matcher = getOrCreate(own.byPattern, pattern, () => {
    spend(500 + 20 * pattern.length);
    return linearPattern(pattern, spend);
  });
  work.spend(2 + text.length / 8);
  return matcher.kind === "error" ? matcher.reason : matcher.test(text);
}

/** The condition of one query. */
import { type CelProblem, type CelProgram, readCel } from "../../services/compile/cel.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import type { StateValue } from "../../services/compile/condition.ts";
import { type Selection, selectionOf } from "./selection.ts";
import { QueryLimitError } from "./limits.ts";
import { WorkBudget } from "../../services/cost/work-budget.ts";
import { NODE_NAMES } from "../../services/documents/rules/rule-expression.ts";

/** A string says why there is no result. */
export type Verdict = boolean | string;

const REMEMBERED_VALUES = 10_000;

export function readWhere(expression: string, costLimit: number): Where | CelProblem {
  const program = readCel(expression, NODE_NAMES);
  return typeof program === "function" ? new Where(program, costLimit, selectionOf([expression])) : program;
}

export class Where {
  readonly selection: Selection;
  readonly #program: CelProgram;
  readonly #cost: number;
  /** A fleet has few distinct values of most leafs. */
  readonly #known = new Map<StateValue, Verdict>();
  /** The whole query has a time limit. */
  readonly #work = new WorkBudget(Infinity);
  #hasDecided = false;

  constructor(program: CelProgram, cost: number, selection: Selection) {
    this.selection = selection;
    this.#program = program;
    this.#cost = cost;
  }

  /** Whether any value so far gave a boolean. */
  get hasDecided(): boolean {
    return this.#hasDecided;
  }

  /** Throws `QueryLimitError`. */
  test(value: StateValue): Verdict {
    const verdict = this.#known.get(value) ?? this.#evaluate(value);
    if (typeof value !== "object" && this.#known.size < REMEMBERED_VALUES) this.#known.set(value, verdict);
    return verdict;
  }

  #evaluate(value: StateValue): Verdict {
    this.#work.startStretch();
    const budget = new CompileBudget({ cost: this.#cost, work: this.#work });
    const outcome = this.#program({ value }, budget);
    if (budget.spent) throw new QueryLimitError(`the condition ${budget.excess} for one node`);
    if (outcome.kind === "problem") {
      const { message, expected } = outcome.problem;
      if (message.startsWith("No such key")) return `${message}; test for it with has(..)`;
      return expected === undefined ? message : `${message}; expected ${expected}`;
    }
    if (typeof outcome.value !== "boolean") return "the result is not a boolean";
    this.#hasDecided = true;
    return outcome.value;
  }
}

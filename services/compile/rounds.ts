/** The `for` and `when` of a rule. A round is one combination of loop values for which `when` is true. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { parametersAsTyped } from "../documents/parameters.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import type { KnownNames } from "./cel.ts";
import type { CompileBudget } from "./compile-budget.ts";
import {
  type Expression,
  GLOBAL_NAMES,
  type Scope,
  evaluate,
  evaluateAsTyped,
  overBudget,
  readExpression,
} from "./expression.ts";
import { ruleProblem } from "./rule-problem.ts";
import type { Rule } from "../documents/document-types.ts";

export interface Rounds extends Pick<Rule, "position"> {
  readonly loops: readonly { readonly variable: string; readonly list: Expression }[];
  readonly when: Expression | undefined;
  /** The names that the rest of the rule may use. */
  readonly names: KnownNames;
}

/** Adds its problems to `errors`; `names` is complete even then. */
export function compileRounds(
  rule: Pick<Rule, "for" | "when" | "position">,
  parameters: KnownNames["parameters"],
  errors: Diagnostic[],
): Rounds {
  const variables = new Set(GLOBAL_NAMES);
  const read = ({ expression, position }: NonNullable<Rule["when"]>): Expression | undefined => {
    const result = readExpression(expression, position, { parameters, variables });
    if (result.kind === "ok") return result.value;
    errors.push(...result.diagnostics);
    return undefined;
  };
  const loops = rule.for.flatMap((loop, depth) => {
    const { variable, position } = loop;
    const list = read(loop);
    if (rule.for.slice(0, depth).some((outer) => outer.variable === variable))
      errors.push(
        ruleProblem(
          "rule-for",
          `the loop variable ${variable} is declared twice`,
          position,
          "a different name for each loop",
        ),
      );
    variables.add(variable);
    return list === undefined ? [] : [{ variable, list }];
  });
  return {
    loops,
    when: rule.when && read(rule.when),
    names: { variables, parameters },
    position: rule.for[0]?.position ?? rule.position,
  };
}

const ROUND_STEPS = 50;

/** Runs the rules of one instance on one device within the limits. After a limit is reached, no rule has rounds. */
export class RoundRunner {
  readonly #base: Scope;
  readonly #budget: CompileBudget;
  #count = 0;
  #isOver = false;

  constructor(base: Scope, budget: CompileBudget) {
    const params = parametersAsTyped(base.params);
    this.#base = params === undefined ? base : { ...base, asTyped: { ...base, params } };
    this.#budget = budget;
  }

  /** The scope of each round, or the error that prevented it. Undefined: the caller should pause. */
  *scopes(rounds: Rounds, depth = 0, scope: Scope = this.#base): Generator<Result<Scope> | undefined> {
    if (this.#hasEnded()) return;
    if (this.#budget.work.nextStretch()) yield undefined;
    if (!this.#budget.work.trySpend(ROUND_STEPS)) {
      this.#isOver = true;
      yield overBudget(this.#budget, rounds.position);
      return;
    }
    const loop = rounds.loops[depth];
    if (loop === undefined) {
      const applies = this.count(rounds) ?? this.#applies(rounds, scope);
      if (applies.kind === "error") yield applies;
      else if (applies.value) yield ok(scope);
      return;
    }
    const list = evaluate(loop.list, scope, this.#budget);
    const typed = list.kind === "ok" ? evaluateAsTyped(loop.list, scope, this.#budget) : undefined;
    this.#isOver = this.#budget.spent;
    if (list.kind === "error") yield this.count(rounds) ?? list;
    else if (this.#isOver) yield overBudget(this.#budget, loop.list.position);
    else if (Array.isArray(list.value)) {
      for (const [index, item] of (list.value as readonly unknown[]).entries()) {
        if (this.#hasEnded()) return;
        const asTyped =
          scope.asTyped && withVariable(scope.asTyped, loop.variable, Array.isArray(typed) ? typed[index] : item);
        yield* this.scopes(rounds, depth + 1, { ...withVariable(scope, loop.variable, item), asTyped });
      }
    } else
      yield this.count(rounds) ??
        failure([ruleProblem("rule-for", `\`${loop.list.text}\` must be a list`, loop.list.position)]);
  }

  /** Counts yielded nodes. Returns the error if they exceed a limit. */
  count({ position }: Rounds, nodes = 1): Result<never> | undefined {
    this.#count += nodes;
    const isMany = this.#count > SERVICE_LIMITS.items;
    if (!isMany && this.#budget.takeItem(nodes)) return undefined;
    this.#isOver = true;
    const [what, limit] = isMany
      ? ["one instance yields more data nodes on a device", SERVICE_LIMITS.items]
      : ["the submission yields more data nodes", SERVICE_LIMITS.submissionItems];
    return failure([ruleProblem("rule-limit", `${what} than ${String(limit)}`, position)]);
  }

  /** Whatever spent the budget in an earlier round has reported it. */
  #hasEnded(): boolean {
    return this.#isOver || (this.#budget.spent && this.#count > 0);
  }

  #applies({ when }: Rounds, scope: Scope): Result<boolean> {
    if (when === undefined) return ok(true);
    const value = evaluate(when, scope, this.#budget);
    if (value.kind === "error") return value;
    if (typeof value.value === "boolean") return ok(value.value);
    return failure([ruleProblem("rule-when", `\`${when.text}\` must be a boolean`, when.position)]);
  }
}

function withVariable(scope: Scope, name: string, value: unknown): Scope {
  return { ...scope, variables: { ...scope.variables, [name]: value } };
}

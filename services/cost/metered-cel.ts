/**
 * Rewrites a CEL expression so that every operation pays before it runs. `all`, `exists`, `&&` and `||` ignore errors,
 * so an error cannot enforce a limit. Once the budget is spent, their operands give the value that ends them instead.
 */
import { type ASTNode, Environment, type ParseResult } from "@marcbachmann/cel-js";
import { getOrCreate } from "../../model/grouped.ts";
import { ADDRESS_FUNCTIONS } from "../addresses/address-functions.ts";
import type { CompileBudget } from "../compile/compile-budget.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import type { AllocateCalls } from "../pools/allocate-call.ts";
import { matchWithin } from "./metered-pattern.ts";
import { slotsOf } from "./value-sizes.ts";
import { addressWithin } from "./metered-address.ts";
import { noteList, refuseListForString } from "./one-or-many.ts";

export const LOOPS: ReadonlySet<string> = new Set(["all", "exists", "exists_one", "map", "filter"]);
const SEARCHES: ReadonlySet<string> = new Set(["contains", "indexOf", "lastIndexOf", "split"]);

const STEPS = { start: 20, node: 1, call: 3, literal: 6, address: 12, format: 100, allocate: 100, error: 200 } as const;

interface Purse {
  readonly budget: CompileBudget;
  readonly calls: AllocateCalls;
}

/** Throws the expression's error. If the budget is spent afterwards, neither the value nor the error means anything. */
export type MeteredCel = (context: Readonly<Record<string, unknown>>, purse: Purse) => unknown;

/** Evaluation is synchronous. A CEL variable would cost a search through all enclosing loops at each use. */
let current: Purse | undefined;

function purse(): Purse {
  if (current === undefined) throw new RangeError("no expression is being evaluated");
  return current;
}

export function meteredCel(ast: ASTNode, oneOrMany: ReadonlySet<string> = new Set()): MeteredCel {
  const rewriter = new Rewriter(new Set([...oneOrMany].filter((name) => ast.input.includes(name))));
  const text = rewriter.text(ast);
  const run = environment.parse(text);
  // The library would repeat a failed type check at each evaluation.
  const typeError = run.check().error;
  return (context, own) => {
    if (!own.budget.work.trySpend(STEPS.start + rewriter.steps) || own.budget.spent) return undefined;
    if (typeError !== undefined) throw typeError;
    const outer = current;
    current = own;
    try {
      return run(context) as unknown;
    } catch (error) {
      own.budget.work.trySpend(errorSteps(text));
      throw error;
    } finally {
      current = outer;
    }
  };
}

/** An error captures the stack and quotes the expression. */
function errorSteps(expression: string): number {
  return STEPS.error + expression.length / 8;
}

interface Checker {
  check(node: ASTNode, scope: unknown): unknown;
  getType(name: string): unknown;
}

interface Evaluator {
  run(node: ASTNode, scope: unknown): unknown;
}

type Around = (evaluate: () => unknown, constants: readonly unknown[], source: string) => unknown;

/** A macro that controls the evaluation of its first argument. Its other arguments are literals. */
function macro(
  type: "dyn" | "same",
  around: Around,
): (call: { readonly args: readonly [ASTNode, ...ASTNode[]] }) => object {
  return ({ args: [operand, ...rest] }) => {
    const constants = rest.map(({ args }) => (typeof args === "bigint" ? Number(args) : args));
    return {
      async: false,
      typeCheck(checker: Checker, _: unknown, scope: unknown) {
        const own = checker.check(operand, scope);
        return type === "same" ? own : checker.getType(type);
      },
      evaluate: (evaluator: Evaluator, _: unknown, scope: unknown) =>
        around(() => evaluator.run(operand, scope), constants, operand.input),
    };
  };
}

const pay: Around = (evaluate) => {
  const value = evaluate();
  purse().budget.pay(value);
  return value;
};

/** Counting a list or looping over it does not read its items. */
const count: Around = (evaluate) => {
  const value = evaluate();
  const { budget } = purse();
  if (Array.isArray(value)) budget.payForCounting(value);
  else budget.pay(value);
  return value;
};

/** For a key or a condition. It counts no values, but one of a wrong type is converted or inspected whole. */
const scalar: Around = (evaluate) => {
  const value = evaluate();
  const { work, sizes } = purse().budget;
  work.spend(4 * sizes.of(value).steps);
  return value;
};

const member: Around = (evaluate) => {
  const name = evaluate();
  purse().budget.work.spend(slotsOf(String(name)) / 4);
  return name;
};

const round: Around = (evaluate, [steps]) => {
  purse().budget.work.spend(Number(steps));
  return evaluate();
};

/** Around an operand whose errors are ignored. */
const guard: Around = (evaluate, [steps, ending], source) => {
  const { budget } = purse();
  if (!budget.work.trySpend(Number(steps)) || budget.spent) return ending;
  let value: unknown;
  try {
    value = evaluate();
    return value;
  } finally {
    if (typeof value !== "boolean") budget.work.trySpend(errorSteps(source) + budget.sizes.of(value).steps);
  }
};

/** A user's expression cannot have names that begin with two underscores. */
const environment = new Environment({
  unlistedVariablesAreDyn: true,
  // `[params.n, 1]` is a list of numbers, though nobody knows before what the parameter is.
  homogeneousAggregateLiterals: false,
  // Rewriting makes an expression deeper; it was measured as it is written.
  limits: { maxDepth: 1_000, maxAstNodes: 100_000 },
})
  .registerFunction("__pay(ast): dyn", macro("dyn", pay))
  .registerFunction("__count(ast): dyn", macro("dyn", count))
  .registerFunction("__scalar(ast): dyn", macro("same", scalar))
  .registerFunction("__member(ast): dyn", macro("same", member))
  .registerFunction("__round(ast, ast): dyn", macro("same", round))
  .registerFunction("__guard(ast, ast, ast): dyn", macro("same", guard))
  .registerFunction("__join(list<dyn>, string): string", join)
  .registerFunction("__range(list<dyn>): list<dyn>", range)
  .registerFunction("__search(string, list<dyn>): dyn", search)
  .registerFunction("__compare(string, list<dyn>): bool", compare)
  .registerFunction(
    "__several(ast, ast): dyn",
    macro("same", (evaluate, [field]) => noteList(evaluate(), String(field))),
  )
  .registerFunction("__matches(string, string): bool", matches)
  .registerFunction("fail(string): dyn", fail)
  .registerFunction("__allocate(list<dyn>): dyn", (args: readonly unknown[]) => purse().calls.call(args));

for (const [name, { parameters, run }] of ADDRESS_FUNCTIONS)
  environment.registerFunction(
    `${name}(${parameters.map(() => "dyn").join(", ")}): dyn`,
    (...args: readonly unknown[]) => {
      const { work } = purse().budget;
      const result = run((text) => addressWithin(work, text), ...args);
      if (typeof result === "string") work.spend(STEPS.format);
      return result;
    },
  );

function fail(message: string): never {
  throw new Error(message);
}

function join(list: unknown, separator: string): string {
  if (!Array.isArray(list) || !list.every((each) => typeof each === "string"))
    throw new TypeError("join() takes a list of strings");
  purse().budget.pay(separator, list.length);
  return list.join(separator);
}

/** As in Python: `range(end)` or `range(start, end[, step])`, without `end`. */
function range(bounds: readonly unknown[]): readonly bigint[] {
  const [start, end, step = 1n] = bounds.length === 1 ? [0n, ...bounds] : bounds;
  if (typeof start !== "bigint" || typeof end !== "bigint" || typeof step !== "bigint" || bounds.length > 3)
    throw new TypeError("range() takes one to three integers");
  if (step === 0n) throw new RangeError("the step of range() must not be 0");
  const length = Math.max(0, Math.ceil(Number(end - start) / Number(step)) || 0);
  if (length > SERVICE_LIMITS.listLength)
    throw new RangeError(`range() of ${String(length)} numbers; the limit is ${String(SERVICE_LIMITS.listLength)}`);
  const { budget } = purse();
  budget.pay(start, length + 1);
  budget.work.spend(length * Math.ceil((String(start).length + String(end).length) / 40));
  const numbers: bigint[] = [];
  for (let next = start; numbers.length < length; next += step) numbers.push(next);
  return numbers;
}

const parsed = new Map<string, ParseResult>();

/** `a` names the arguments. */
function evaluated(expression: string, a: readonly unknown[]): unknown {
  return getOrCreate(parsed, expression, () => environment.parse(expression))({ a });
}

function compare(operator: string, operands: readonly unknown[]): unknown {
  refuseListForString(operator, operands);
  return evaluated(`a[0] ${operator} a[1]`, operands);
}

/** A search may compare the whole needle at each position. */
function search(method: string, args: readonly unknown[]): unknown {
  const [text, needle] = args;
  if (typeof text === "string" && typeof needle === "string")
    purse().budget.work.spend(
      text.length * (Math.min(needle.length, text.length) / 64 + (method === "split" ? 0.5 : 0)),
    );
  const call = `a[0].${method}(${args
    .slice(1)
    .map((_, index) => `a[${String(index + 1)}]`)
    .join()})`;
  return evaluated(call, args);
}

function matches(text: string, pattern: string): boolean {
  const found = matchWithin(purse().budget.work, pattern, text);
  if (typeof found === "string") throw new TypeError(`matches("${pattern}"): ${found}`);
  return found;
}

class Rewriter {
  /** The price of the nodes so far, without the bodies of loops. */
  steps = 0;
  /** The number of enclosing loops. */
  readonly #depth: number;
  readonly #oneOrMany: ReadonlySet<string>;

  constructor(oneOrMany: ReadonlySet<string>, depth = 0) {
    this.#oneOrMany = oneOrMany;
    this.#depth = depth;
  }

  /** Literals stay as they were written. */
  text(ast: ASTNode): string {
    this.steps += STEPS.node;
    switch (ast.op) {
      case "value":
        this.steps += (ast.end - ast.start) >> 3;
        return ast.input.slice(ast.start, ast.end);
      case "id":
        this.steps += this.#depth >> 2;
        return ast.args;
      case ".":
        return this.#marked(ast.args[1], `(${this.text(ast.args[0])}).${ast.args[1]}`);
      case "[]":
        return this.#marked(ast.args[1].args, `(${this.text(ast.args[0])})[${this.#paid(ast.args[1], "__scalar")}]`);
      case "call":
        return this.#call(...ast.args);
      case "rcall":
        return this.#method(...ast.args);
      case "list":
        this.steps += STEPS.literal;
        return `[${ast.args.map((each) => this.text(each)).join(", ")}]`;
      case "map":
        this.steps += STEPS.literal * (1 + ast.args.length);
        return `{${ast.args.map(([name, value]) => `__member(${this.#paid(name, "__scalar")}): ${this.text(value)}`).join(", ")}}`;
      case "?:":
        return `(${this.#paid(ast.args[0], "__scalar")} ? (${this.text(ast.args[1])}) : (${this.text(ast.args[2])}))`;
      case "||":
      case "&&":
        return `(${this.#operands(ast, ast.op)})`;
      case "!_":
      case "-_":
        return `${ast.op.charAt(0)}(${this.#paid(ast.args, "__scalar")})`;
      case ".?":
      case "[?]":
        throw new Error("optional access is not supported; use has(..)");
      default:
        return this.#binary(ast.op, ...ast.args);
    }
  }

  #marked(field: unknown, text: string): string {
    return typeof field === "string" && this.#oneOrMany.has(field) ? `__several(${text}, "${field}")` : text;
  }

  #binary(operator: string, left: ASTNode, right: ASTNode): string {
    const [a, b] = [this.#paid(left), this.#paid(right)];
    return this.#oneOrMany.size > 0 && ["==", "!=", "in"].includes(operator)
      ? `__compare("${operator}", [${a}, ${b}])`
      : `(${a} ${operator} ${b})`;
  }

  #operands({ args: [left, right] }: { readonly args: readonly [ASTNode, ASTNode] }, operator: string): string {
    const guarded = (operand: ASTNode): string => `__guard(${this.text(operand)}, 0, ${String(operator === "||")})`;
    return `${guarded(left)} ${operator} ${guarded(right)}`;
  }

  #call(name: string, args: readonly ASTNode[]): string {
    this.steps += ADDRESS_FUNCTIONS.has(name) ? STEPS.address : name === "allocate" ? STEPS.allocate : STEPS.call;
    // The argument of `has` is a path, and nothing looks at what is there.
    if (name === "has") return `has(${args.map((each) => this.#fieldPath(each)).join(", ")})`;
    const operands = args.map((each) => this.#paid(each, name === "size" ? "__count" : "__pay")).join(", ");
    return name === "range" || name === "allocate" ? `__${name}([${operands}])` : `${name}(${operands})`;
  }

  #method(name: string, receiver: ASTNode, args: readonly ASTNode[]): string {
    this.steps += SEARCHES.has(name) ? STEPS.start : STEPS.call;
    const of = this.#paid(receiver, name === "size" || LOOPS.has(name) ? "__count" : "__pay");
    if (LOOPS.has(name))
      return `${of}.${name}(${args.map((each, at) => (at === 0 ? this.text(each) : this.#body(name, each))).join(", ")})`;
    const operands = args.map((each) => this.#paid(each));
    const [first] = operands;
    if (name === "join" && args.length <= 1) return `__join(${of}, ${first ?? '""'})`;
    if (name === "matches" && first !== undefined) return `__matches(${of}, ${first})`;
    if (SEARCHES.has(name)) return `__search("${name}", [${[of, ...operands].join(", ")}])`;
    return `${of}.${name}(${operands.join(", ")})`;
  }

  #body(loop: string, ast: ASTNode): string {
    const body = new Rewriter(this.#oneOrMany, this.#depth + 1);
    const priced = `${body.text(ast)}, ${String(body.steps + STEPS.node)}`;
    return loop === "all" || loop === "exists"
      ? `__guard(${priced}, ${String(loop === "exists")})`
      : `__round(${priced})`;
  }

  #paid(ast: ASTNode, by = "__pay"): string {
    return ast.op === "value" ? this.text(ast) : `${by}(${this.text(ast)})`;
  }

  #fieldPath(ast: ASTNode): string {
    this.steps += STEPS.node;
    return ast.op === "." ? `${this.#fieldPath(ast.args[0])}.${ast.args[1]}` : this.text(ast);
  }
}

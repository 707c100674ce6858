/**
 * CEL (Common Expression Language) as definitions may use it: no I/O, no code, and a price for everything.
 *
 * The problem it owns: an expression always ends, but loops within loops over long lists end in years. So an expression
 * is checked and written anew before it runs, with every operand handed to the budget first. Only what is listed here
 * can be called.
 */
import { type ASTNode, Environment, ParseError } from "@marcbachmann/cel-js";
import { ADDRESS_FUNCTIONS, wrongArgumentCount } from "../addresses/address-functions.ts";
import { ALLOCATE_USAGE, AllocateCalls } from "../pools/allocate-call.ts";
import { BudgetSpentError, type CompileBudget } from "./compile-budget.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { linearPattern } from "../documents/linear-pattern.ts";

/** What an expression may name. */
export interface KnownNames {
  /** `params`, `device`, and the variables of `for`. */
  readonly variables: ReadonlySet<string>;
  /** Names of the parameters; undefined: the definition does not say. */
  readonly parameters: ReadonlySet<string> | undefined;
}

export interface CelProblem {
  readonly kind: "syntax" | "name" | "limit" | "value";
  readonly message: string;
  readonly expected?: string;
}

export type CelProgram = (
  context: Readonly<Record<string, unknown>>,
  budget: CompileBudget,
  calls?: AllocateCalls,
) => CelOutcome;
export type CelOutcome =
  | { readonly kind: "value"; readonly value: unknown }
  | { readonly kind: "problem"; readonly problem: CelProblem };

const LOOPS: ReadonlySet<string> = new Set(["all", "exists", "exists_one", "map", "filter"]);
const METHODS: ReadonlySet<string> = new Set([
  ...LOOPS,
  ...["size", "startsWith", "endsWith", "contains", "matches", "indexOf", "lastIndexOf", "substring"],
  ...["split", "join", "trim", "lowerAscii", "upperAscii"],
]);
const FUNCTIONS: ReadonlySet<string> = new Set([
  "has",
  "size",
  "string",
  "int",
  "uint",
  "double",
  "bool",
  "type",
  "dyn",
  "allocate",
  ...ADDRESS_FUNCTIONS.keys(),
  "range",
]);
/** Everything that can be called. */
export const CEL_FUNCTIONS: ReadonlySet<string> = new Set([...FUNCTIONS, ...METHODS]);
/** What `type(..)` can be compared with. */
const TYPES: ReadonlySet<string> = new Set(["string", "int", "uint", "double", "bool", "bytes", "list", "map", "type"]);

/** Names that no parameter and no variable can have, since an expression cannot begin with two underscores. */
const BUDGET = "__budget";
const PAY = "__pay";
const JOIN = "__join";
const RANGE = "__range";
const MATCHES = "__matches";
const ALLOCATE = "__allocate";

/** Carries the budget and the allocator through an evaluation. */
class Purse {
  readonly budget: CompileBudget;
  readonly calls: AllocateCalls;
  constructor(budget: CompileBudget, calls = new AllocateCalls(undefined)) {
    this.budget = budget;
    this.calls = calls;
  }
}

const environment = new Environment({
  unlistedVariablesAreDyn: true,
  // `[params.n, 1]` is a list of numbers, though nobody knows before what the parameter is.
  homogeneousAggregateLiterals: false,
  limits: { maxDepth: SERVICE_LIMITS.expressionDepth, maxAstNodes: SERVICE_LIMITS.expressionLength },
})
  .registerType("Purse", Purse)
  .registerVariable(BUDGET, "Purse")
  .registerFunction(`${PAY}(Purse, dyn): dyn`, (purse: Purse, value: unknown) => {
    purse.budget.pay(value);
    return value;
  })
  .registerFunction(`${JOIN}(Purse, list<dyn>, string): string`, (purse: Purse, list: unknown, separator: string) => {
    if (!Array.isArray(list) || !list.every((each) => typeof each === "string"))
      throw new TypeError("join() takes a list of strings");
    // The separator is written once for each item.
    for (let times = 0; times < list.length; times += 1) purse.budget.pay(separator);
    return list.join(separator);
  })
  .registerFunction(`${RANGE}(Purse, list<dyn>): list<dyn>`, (purse: Purse, bounds: readonly unknown[]) => {
    const numbers = range(bounds);
    purse.budget.pay(numbers);
    return numbers;
  })
  .registerFunction(`${ALLOCATE}(Purse, list<dyn>): dyn`, (purse: Purse, args: readonly unknown[]) =>
    purse.calls.call(args),
  )
  .registerFunction(`${MATCHES}(string, string): bool`, (text: string, pattern: string) => {
    const matcher = linearPattern(pattern);
    if (matcher.kind === "error") throw new TypeError(`matches("${pattern}"): ${matcher.reason}`);
    return matcher.test(text);
  });

for (const [name, { parameters, run }] of ADDRESS_FUNCTIONS)
  environment.registerFunction(`${name}(${parameters.map(() => "dyn").join(", ")}): dyn`, run);

/** As in Python: `range(end)` or `range(start, end[, step])`, without `end`. */
function range(bounds: readonly unknown[]): readonly bigint[] {
  const [start, end, step = 1n] = bounds.length === 1 ? [0n, ...bounds] : bounds;
  if (typeof start !== "bigint" || typeof end !== "bigint" || typeof step !== "bigint" || bounds.length > 3)
    throw new TypeError("range() takes one to three integers");
  if (step === 0n) throw new RangeError("the step of range() must not be 0");
  const length = Math.ceil(Number(end - start) / Number(step));
  if (length > SERVICE_LIMITS.listLength)
    throw new RangeError(`range() of ${String(length)} numbers; the limit is ${String(SERVICE_LIMITS.listLength)}`);
  return Array.from({ length }, (_, index) => start + BigInt(index) * step);
}

/** Reads an expression. Problems: `syntax`, `name` (a function, variable or parameter that there is not), `limit`. */
export function readCel(expression: string, names: KnownNames): CelProgram | CelProblem {
  if (expression.length > SERVICE_LIMITS.expressionLength) {
    const limit = String(SERVICE_LIMITS.expressionLength);
    return {
      kind: "limit",
      message: `an expression of ${String(expression.length)} characters; the limit is ${limit}`,
    };
  }
  try {
    const { ast } = environment.parse(expression);
    const wrong = firstUnknownName(ast, names);
    if (wrong !== undefined) return wrong;
    // Parentheses of our own make it deeper; it was measured as it is written.
    const run = metering.parse(metered(ast));
    return (context, budget, calls) =>
      outcomeOf(() => run({ ...context, [BUDGET]: new Purse(budget, calls) }) as unknown, budget);
  } catch (error) {
    return {
      kind: error instanceof ParseError && /Exceeded/.test(error.message) ? "limit" : "syntax",
      message: firstLine(error),
      ...syntaxHint(expression),
    };
  }
}

const SYNTAX_HINTS: readonly (readonly [RegExp, string])[] = [
  [/\$\{/u, "the expression without ${..} around it"],
  [/\b(?:and|or|not)\s/u, "&&, || and ! for and, or and not"],
  [/(?<![=!<>])=(?!=)/u, "== to compare"],
  [/[^\S \t\r\n]/u, "ordinary spaces; the expression has a no-break or other special space"],
];

function syntaxHint(expression: string): Pick<CelProblem, "expected"> {
  const code = expression.replaceAll(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/gu, "''");
  const expected = SYNTAX_HINTS.find(([pattern]) => pattern.test(code))?.[1];
  return expected === undefined ? {} : { expected };
}

const metering = environment.clone({ limits: { maxDepth: 1_000, maxAstNodes: 100_000 } });

function outcomeOf(run: () => unknown, budget: CompileBudget): CelOutcome {
  let outcome: CelOutcome;
  try {
    outcome = { kind: "value", value: run() };
  } catch (error) {
    const kind = error instanceof BudgetSpentError ? "limit" : "value";
    const message = firstLine(error);
    outcome = { kind: "problem", problem: { kind, message, ...hintFor(message) } };
  }
  if (!budget.spent) return outcome;
  // `all` and `exists` go on after an error in them, so what came out says nothing.
  const limit = String(SERVICE_LIMITS.expressionCost);
  return {
    kind: "problem",
    problem: { kind: "limit", message: `the expressions of this submission process more than ${limit} values` },
  };
}

function hintFor(message: string): Pick<CelProblem, "expected"> {
  if (message.startsWith("No such key"))
    return { expected: "a value that is set (for vars: tenure device set --var), or a test with has(..)" };
  return message.includes("no such overload")
    ? { expected: "operands of one type: convert with string(..) or int(..)" }
    : {};
}

function firstLine(error: unknown): string {
  return error instanceof Error ? (error.message.split("\n")[0] ?? error.message) : String(error);
}

/** The first name of an expression that means nothing. */
function firstUnknownName(ast: ASTNode, names: KnownNames): CelProblem | undefined {
  const { variables, parameters } = names;
  switch (ast.op) {
    case "value":
      return undefined;
    case "id":
      return variables.has(ast.args) || TYPES.has(ast.args)
        ? undefined
        : unknown(`unknown variable ${ast.args}`, [...variables]);
    case ".":
    case "[]": {
      const [of, member] = ast.args;
      const name = typeof member === "string" ? member : member.op === "value" ? member.args : undefined;
      if (of.op === "id" && of.args === "params" && typeof name === "string" && parameters?.has(name) === false)
        return unknown(`the definition has no parameter ${name}`, [...parameters]);
      if (of.op === "id" && of.args === "device" && typeof name === "string")
        return {
          kind: "name",
          message: "device is the target's name and has no fields",
          expected: "device, vars.NAME or labels.NAME",
        };
      return firstUnknownName(of, names) ?? (typeof member === "string" ? undefined : firstUnknownName(member, names));
    }
    case "call": {
      const [name, args] = ast.args;
      if (!FUNCTIONS.has(name)) return unknown(`unknown function ${name}`, [...FUNCTIONS]);
      if (name === "allocate" && (args.length < 1 || args.length > 3))
        return { kind: "syntax", message: `wrong number of arguments; write ${ALLOCATE_USAGE}` };
      const miscounted = wrongArgumentCount(name, args.length);
      if (miscounted !== undefined) return { kind: "syntax", message: miscounted };
      return firstOf(args, names);
    }
    case "rcall": {
      const [name, receiver, args] = ast.args;
      if (!METHODS.has(name)) return unknown(`unknown function .${name}`, [...METHODS]);
      const [variable, ...rest] = args;
      if (!LOOPS.has(name) || variable?.op !== "id") return firstOf([receiver, ...args], names);
      if (["params", "device"].includes(variable.args) || variable.args.startsWith("__"))
        return {
          kind: "name",
          message: `${variable.args} is reserved and cannot be a variable name`,
          expected: "another name",
        };
      const inside = { ...names, variables: new Set([...variables, variable.args]) };
      return firstUnknownName(receiver, names) ?? firstOf(rest, inside);
    }
    default:
      return firstOf(partsOf(ast), names);
  }
}

function firstOf(nodes: readonly ASTNode[], names: KnownNames): CelProblem | undefined {
  for (const node of nodes) {
    const found = firstUnknownName(node, names);
    if (found !== undefined) return found;
  }
  return undefined;
}

function unknown(message: string, known: readonly string[]): CelProblem {
  return { kind: "name", message, expected: [...known].sort().join(", ") || "no names are defined" };
}

function partsOf(ast: ASTNode): readonly ASTNode[] {
  switch (ast.op) {
    case "list":
      return ast.args;
    case "map":
      return ast.args.flat();
    case "!_":
    case "-_":
      return [ast.args];
    default:
      return (Array.isArray(ast.args) ? (ast.args as readonly unknown[]) : []).filter(isNode);
  }
}

function isNode(value: unknown): value is ASTNode {
  return typeof value === "object" && value !== null && "op" in value;
}

/** The same expression in which whatever looks at a value pays for it first. Literals are as they were written. */
function metered(ast: ASTNode): string {
  switch (ast.op) {
    case "value":
      return ast.input.slice(ast.start, ast.end);
    case "id":
      return ast.args;
    case ".":
      return `(${metered(ast.args[0])}).${ast.args[1]}`;
    case "[]":
      return `(${metered(ast.args[0])})[${metered(ast.args[1])}]`;
    case "call": {
      const [name, args] = ast.args;
      if (name === "range") return `${RANGE}(${BUDGET}, [${args.map(paid).join(", ")}])`;
      if (name === "allocate") return `${ALLOCATE}(${BUDGET}, [${args.map(paid).join(", ")}])`;
      // The argument of `has` is a path, and nothing looks at what is there.
      return name === "has" ? `has(${args.map(fieldPath).join(", ")})` : `${name}(${args.map(paid).join(", ")})`;
    }
    case "rcall": {
      const [name, receiver, args] = ast.args;
      if (LOOPS.has(name)) return `${paid(receiver)}.${name}(${args.map(metered).join(", ")})`;
      const [first] = args;
      if (name === "join" && args.length <= 1)
        return `${JOIN}(${BUDGET}, ${paid(receiver)}, ${first === undefined ? '""' : paid(first)})`;
      if (name === "matches" && first !== undefined) return `${MATCHES}(${paid(receiver)}, ${paid(first)})`;
      return `${paid(receiver)}.${name}(${args.map(paid).join(", ")})`;
    }
    case "list":
      return `[${ast.args.map(metered).join(", ")}]`;
    case "map":
      return `{${ast.args.map(([key, value]) => `${metered(key)}: ${metered(value)}`).join(", ")}}`;
    case "?:": {
      const [condition, then, otherwise] = ast.args;
      return `((${metered(condition)}) ? (${metered(then)}) : (${metered(otherwise)}))`;
    }
    case "||":
    case "&&":
      return `((${metered(ast.args[0])}) ${ast.op} (${metered(ast.args[1])}))`;
    case "!_":
      return `!(${metered(ast.args)})`;
    case "-_":
      return `-(${metered(ast.args)})`;
    case ".?":
    case "[?]":
      throw new Error("optional access is not supported; use has(..)");
    default:
      return `(${paid(ast.args[0])} ${ast.op} ${paid(ast.args[1])})`;
  }
}

function paid(ast: ASTNode): string {
  return ast.op === "value" ? metered(ast) : `${PAY}(${BUDGET}, ${metered(ast)})`;
}

function fieldPath(ast: ASTNode): string {
  if (ast.op === ".") return `${fieldPath(ast.args[0])}.${ast.args[1]}`;
  return metered(ast);
}

/**
 * CEL (Common Expression Language) as definitions may use it: no I/O, no code, and a price for everything.
 * Only what is listed here can be called.
 */
import { type ASTNode, Environment, ParseError } from "@marcbachmann/cel-js";
import { ADDRESS_FUNCTIONS, wrongArgumentCount } from "../addresses/address-functions.ts";
import { ALLOCATE_USAGE, AllocateCalls } from "../pools/allocate-call.ts";
import type { CompileBudget } from "./compile-budget.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { LOOPS, meteredCel } from "../cost/metered-cel.ts";

/** What an expression may name. */
export interface KnownNames {
  /** `params`, `device`, and the variables of `for`. */
  readonly variables: ReadonlySet<string>;
  /** Names of the parameters; undefined: the definition does not say. */
  readonly parameters: ReadonlySet<string> | undefined;
  /** Fields that hold a string or a list. Comparing the list with a string is an error, where CEL would say "unequal". */
  readonly oneOrMany?: ReadonlySet<string>;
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
  { readonly kind: "value"; readonly value: unknown } | { readonly kind: "problem"; readonly problem: CelProblem };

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
  "fail",
]);
/** Everything that can be called. */
export const CEL_FUNCTIONS: ReadonlySet<string> = new Set([...FUNCTIONS, ...METHODS]);
/** What `type(..)` can be compared with. */
const TYPES: ReadonlySet<string> = new Set(["string", "int", "uint", "double", "bool", "bytes", "list", "map", "type"]);

const environment = new Environment({
  limits: { maxDepth: SERVICE_LIMITS.expressionDepth, maxAstNodes: SERVICE_LIMITS.expressionLength },
});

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
    const run = meteredCel(ast, names.oneOrMany);
    return (context, budget, calls = new AllocateCalls(undefined)) =>
      outcomeOf(() => run(context, { budget, calls }), budget);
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

function outcomeOf(run: () => unknown, budget: CompileBudget): CelOutcome {
  let outcome: CelOutcome;
  try {
    outcome = { kind: "value", value: run() };
  } catch (error) {
    const message = firstLine(error);
    outcome = { kind: "problem", problem: { kind: "value", message, ...hintFor(message) } };
  }
  return budget.spent ? { kind: "problem", problem: limitProblem(budget) } : outcome;
}

export function limitProblem({ excess }: CompileBudget): Required<CelProblem> {
  return {
    kind: "limit",
    message: `evaluation ${excess}`,
    expected: "fewer loops within loops, or less data at a time",
  };
}

function hintFor(message: string): Pick<CelProblem, "expected"> {
  if (message.startsWith("No such key"))
    return { expected: "a value that is set (for vars: tenure device set --var), or a test with has(..)" };
  return message.includes("no such overload")
    ? { expected: "operands of one type: convert with string(..) or int(..)" }
    : {};
}

/** A message may quote a value. */
const MESSAGE_LENGTH = 1_000;

function firstLine(error: unknown): string {
  return error instanceof Error ? (error.message.slice(0, MESSAGE_LENGTH).split("\n")[0] ?? "") : String(error);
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

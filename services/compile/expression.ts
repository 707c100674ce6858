/**
 * Expressions and `${..}` templates of definitions. What a parameter gives fills a key or a value as one piece of text
 * and never becomes part of a path's structure.
 */
import { UnsignedInt } from "@marcbachmann/cel-js/evaluator";
import { usualSpelling } from "../../codec/yaml/positioned-value.ts";
import { type Diagnostic, type Result, type SourcePosition, failure, ok, sourceError } from "../../model/diagnostic.ts";
import { type CelProblem, type CelProgram, type KnownNames, limitProblem, readCel } from "./cel.ts";
import type { CompileBudget } from "./compile-budget.ts";
import type { CompileTarget } from "./yield.ts";
import { type Allocate, AllocateCalls } from "../pools/allocate-call.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import type { DeviceMetadata } from "../../model/device-metadata.ts";
import { SUGGESTION_STEPS } from "../cost/work-budget.ts";

export type ExpressionDiagnosticCode =
  "expression-syntax" | "expression-name" | "expression-value" | "expression-limit" | "template-syntax";

const CODES = {
  syntax: "expression-syntax",
  name: "expression-name",
  value: "expression-value",
  limit: "expression-limit",
} as const satisfies Record<CelProblem["kind"], ExpressionDiagnosticCode>;

/** What expressions see on one device. */
export interface Scope {
  readonly params: unknown;
  /** Name of the target device. */
  readonly device: string;
  readonly variables: Readonly<Record<string, unknown>>;
  readonly reads?: CompileTarget["reads"];
  readonly allocate?: Allocate | undefined;
  /** The same with strings for spellings such as `0x8100`. Absent if there are none. */
  readonly asTyped?: Scope | undefined;
}

/** Names that every expression sees. A loop variable may hide `vars` and `labels`. */
export const GLOBAL_NAMES: readonly string[] = ["params", "device", "vars", "labels"];

/** The scope outside any loop. */
export function scopeOn(
  { device, metadata, reads, allocate }: Pick<CompileTarget, "device" | "metadata" | "reads" | "allocate">,
  params: unknown,
): Scope {
  const { labels, vars } = deviceVariables(metadata);
  return { params, device, reads, allocate, variables: { labels, vars: reads?.variables.watch(vars) ?? vars } };
}

export function deviceVariables({
  labels = {},
  variables = {},
}: DeviceMetadata = {}): Record<"labels" | "vars", object> {
  return { labels, vars: withExactIntegers(variables) };
}

/** CEL reads a JavaScript number as a double. */
export function withExactIntegers(data: object): object {
  const exact = (_name: string, value: unknown): unknown =>
    typeof value === "number" && Number.isInteger(value) ? BigInt(value) : value;
  return JSON.parse(JSON.stringify(data), exact) as object;
}

export interface Expression {
  readonly text: string;
  readonly position: SourcePosition;
  readonly program: CelProgram;
  readonly namesDevice: boolean;
}

export interface Template {
  readonly text: string;
  readonly position: SourcePosition;
  readonly parts: readonly (string | Expression)[];
}

type Read<T> = Result<T, Diagnostic<ExpressionDiagnosticCode>>;

const STRING_LITERAL = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/gu;

/** Reads an expression. Errors: `expression-syntax`, `expression-name`, `expression-limit`. */
export function readExpression(text: string, position: SourcePosition, names: KnownNames): Read<Expression> {
  const program = readCel(text, names);
  if (typeof program !== "function") return failure([celProblem(program, text, position)]);
  const namesDevice = /(?<![\w.])device\b/u.test(text.replaceAll(STRING_LITERAL, ""));
  return ok({ text, position, program, namesDevice }) as Read<Expression>;
}

/**
 * Reads a template: texts, and expressions in `${..}` in which braces and quotes are balanced; `$$` stands for one
 * dollar sign. Errors: those of each expression, and `template-syntax` for a `${` that does not end.
 */
export function readTemplate(text: string, position: SourcePosition, names: KnownNames): Read<Template> {
  const parts: (string | Expression)[] = [];
  const errors: Diagnostic<ExpressionDiagnosticCode>[] = [];
  let plain = "";
  let at = 0;
  while (at < text.length) {
    if (text.startsWith("$$", at)) {
      plain += "$";
      at += 2;
    } else if (text.startsWith("${", at)) {
      const end = endOfExpression(text, at + 2);
      if (end === undefined)
        return failure([problem("template-syntax", `\`${text}\` has an unclosed \`\${\``, position)]);
      if (plain !== "") parts.push(plain);
      plain = "";
      const read = readExpression(text.slice(at + 2, end), position, names);
      if (read.kind === "ok") parts.push(read.value);
      else errors.push(...read.diagnostics);
      at = end + 1;
    } else {
      plain += text[at] ?? "";
      at += 1;
    }
  }
  if (plain !== "") parts.push(plain);
  return errors.length > 0 ? failure(errors) : (ok({ text, position, parts }) as Read<Template>);
}

function endOfExpression(template: string, start: number): number | undefined {
  let depth = 0;
  let quote: string | undefined;
  for (let at = start; at < template.length; at += 1) {
    const character = template[at];
    if (quote !== undefined) {
      if (character === "\\") at += 1;
      else if (character === quote) quote = undefined;
    } else if (character === '"' || character === "'") quote = character;
    else if (character === "{") depth += 1;
    else if (character === "}") {
      if (depth === 0) return at;
      depth -= 1;
    }
  }
  return undefined;
}

/** The value of an expression. Errors: `expression-name` for an unset device variable or label, `expression-value`, `expression-limit`, and those of pools. */
export function evaluate(expression: Expression, scope: Scope, budget: CompileBudget): Result<unknown> {
  const context = { ...scope.variables, params: scope.params, device: scope.device };
  if (expression.namesDevice) scope.reads?.noteName();
  const calls = new AllocateCalls(scope.allocate);
  const outcome = expression.program(context, budget, calls);
  if (calls.refusal !== undefined) {
    budget.work.trySpend(SUGGESTION_STEPS);
    const place = { kind: "source", position: expression.position } as const;
    return failure(calls.refusal.map((each) => ({ ...each, places: [place, ...each.places] })));
  }
  if (outcome.kind === "value") return ok(outcome.value);
  const kind = isUnsetVariable(outcome.problem, expression) ? "name" : outcome.problem.kind;
  return failure([celProblem({ ...outcome.problem, kind }, expression.text, expression.position)]);
}

function isUnsetVariable({ message }: CelProblem, { text }: Expression): boolean {
  const key = /^No such key: (.+)/u.exec(message)?.[1];
  const reads = text.match(/(?<![\w.])(?:vars|labels)(?:\.\w+|\[[^\]]*\])+/gu) ?? [];
  return key !== undefined && reads.some((read) => read.split(/[.[\]'"]/u).includes(key, 1));
}

/** Text of an evaluated template: scalars in their YANG-friendly spelling, joined. */
export function fill(template: Template, scope: Scope, budget: CompileBudget): Result<string> {
  let text = "";
  for (const part of template.parts) {
    if (text.length > SERVICE_LIMITS.textLength) break;
    if (typeof part === "string") {
      text += part;
      continue;
    }
    const value = evaluate(part, scope, budget);
    if (value.kind === "error") return value;
    const spelled = scalarText(value.value);
    if (spelled === undefined)
      return failure([
        problem("expression-value", `\`${part.text}\` must be a string, number or boolean`, part.position),
      ]);
    text += typeof value.value === "string" ? spelled : spellingOf(spelled, evaluateAsTyped(part, scope, budget));
  }
  if (text.length <= SERVICE_LIMITS.textLength && (!budget.work.trySpend(text.length / 2) || budget.spent))
    return overBudget(budget, template.position);
  return checkedLength(text, template.position);
}

export function overBudget(budget: CompileBudget, position: SourcePosition): Result<never> {
  const { message, expected } = limitProblem(budget);
  return failure([problem("expression-limit", message, position, expected)]);
}

/** CEL values have no spelling, so a second evaluation finds that of a parameter which the expression only passes on. */
export function evaluateAsTyped(expression: Expression, { asTyped }: Scope, budget: CompileBudget): unknown {
  if (asTyped === undefined) return undefined;
  const { allocate } = asTyped;
  // A key may be spelled differently here, and must not get a second value.
  const dry: Allocate | undefined = allocate && ((request) => allocate({ ...request, dry: true }));
  const result = evaluate(expression, { ...asTyped, allocate: dry }, budget);
  return result.kind === "ok" ? result.value : undefined;
}

export function spellingOf(text: string, asTyped: unknown): string {
  return typeof asTyped === "string" && usualSpelling(asTyped) === text ? asTyped : text;
}

export function checkedLength(text: string, position: SourcePosition): Read<string> {
  if (text.length <= SERVICE_LIMITS.textLength) return ok(text) as Read<string>;
  const message = `a string of ${String(text.length)} characters; the limit is ${String(SERVICE_LIMITS.textLength)}`;
  return failure([problem("expression-limit", message, position)]);
}

export function scalarText(value: unknown): string | undefined {
  switch (typeof value) {
    case "string":
      return value;
    case "bigint":
    case "boolean":
      return value.toString();
    case "number":
      return Number.isFinite(value) ? value.toString() : undefined;
    default:
      return value instanceof UnsignedInt ? value.toString() : undefined;
  }
}

function celProblem(
  { kind, message, expected }: CelProblem,
  expression: string,
  position: SourcePosition,
): Diagnostic<ExpressionDiagnosticCode> {
  const shown = expression.length > 200 ? `${expression.slice(0, 200)}…` : expression;
  return {
    ...problem(CODES[kind], `\`${shown}\`: ${message}`, position),
    ...(expected === undefined ? {} : { expected }),
  };
}

const problem = sourceError<ExpressionDiagnosticCode>;

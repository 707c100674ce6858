/** Maps and lists whose strings are templates. A string that is one expression takes that expression's type. */
import type { PositionedValue } from "../../codec/yaml/read-yaml.ts";
import { type Result, type SourcePosition, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { KnownNames } from "./cel.ts";
import type { CompileBudget } from "./compile-budget.ts";
import {
  type Expression,
  type Scope,
  type Template,
  checkedLength,
  evaluate,
  evaluateAsTyped,
  fill,
  overBudget,
  readTemplate,
  scalarText,
  spellingOf,
} from "./expression.ts";
import { ruleProblem } from "./rule-problem.ts";

/** A computed value has the position of its expression. */
export type DataTemplate = (scope: Scope, budget: CompileBudget) => Result<PositionedValue>;

/** The price of building and checking one value of the result. */
const VALUE_STEPS = 12;

export function readDataTemplate(data: PositionedValue, names: KnownNames): Result<DataTemplate> {
  return mapOk(readValue(data, names), (template) => (scope, budget) => {
    const filled = budget.work.trySpend(VALUE_STEPS) ? template(scope, budget) : undefined;
    if (filled !== undefined && !budget.spent) return filled;
    // Every later value would repeat the error.
    const first = filled?.kind === "error" ? filled.diagnostics.slice(0, 1) : undefined;
    return first === undefined ? overBudget(budget, data.position) : failure(first);
  });
}

function readValue(data: PositionedValue, names: KnownNames): Result<DataTemplate> {
  switch (data.kind) {
    case "scalar":
      if (typeof data.value !== "string") return ok(() => ok(data));
      return mapOk(readTemplate(data.value, data.position, names), stringTemplate);
    case "sequence": {
      const templates = allOk(data.items.map((item) => readDataTemplate(item, names)));
      return mapOk(
        templates,
        (all) => (scope, budget) =>
          mapOk(allOk(all.map((each) => each(scope, budget))), (items) => ({ ...data, items })),
      );
    }
    case "map": {
      const templates = allOk(
        data.entries.map((entry) => mapOk(readDataTemplate(entry.value, names), (template) => ({ entry, template }))),
      );
      return mapOk(templates, (all) => (scope, budget) => {
        const filled = all.map(({ entry, template }) =>
          mapOk(template(scope, budget), (value) => ({ ...entry, value })),
        );
        return mapOk(allOk(filled), (entries) => ({ ...data, entries }));
      });
    }
  }
}

export function stringTemplate(template: Template): DataTemplate {
  const [only, ...more] = template.parts;
  if (typeof only !== "object" || more.length > 0)
    return (scope, budget) => mapOk(fill(template, scope, budget), (text) => scalarAt(text, template.position));
  return (scope, budget) => {
    const value = evaluate(only, scope, budget);
    if (value.kind === "error") return value;
    // A list may hold one large value many times.
    if (typeof value.value === "object" && !budget.tryPay(value.value))
      return failure([ruleProblem("rule-limit", `the value of \`${only.text}\` is too large`, only.position)]);
    if (!budget.work.trySpend(VALUE_STEPS * budget.sizes.of(value.value).values))
      return overBudget(budget, only.position);
    return positioned(value.value, only, evaluateAsTyped(only, scope, budget));
  };
}

export function scalarAt(value: string | bigint | boolean, position: SourcePosition): PositionedValue {
  return { kind: "scalar", position, value };
}

/** Tells a list or map that an expression gave from one that is written in the document. */
export function isComputed(data: PositionedValue): boolean {
  return "expression" in data;
}

function positioned(
  value: unknown,
  expression: Expression,
  asTyped: unknown,
): Result<PositionedValue & { readonly expression?: Expression }> {
  const { position } = expression;
  const typedAt = (key: string | number): unknown =>
    typeof asTyped === "object" && asTyped !== null ? Reflect.get(asTyped, key) : undefined;
  if (typeof value === "bigint" || typeof value === "boolean") {
    const written = spellingOf(String(value), asTyped);
    return ok(written === String(value) ? scalarAt(value, position) : { kind: "scalar", position, value, written });
  }
  const text = scalarText(value);
  if (text !== undefined) return mapOk(checkedLength(text, position), () => scalarAt(text, position));
  if (Array.isArray(value))
    return mapOk(allOk(value.map((item, index) => positioned(item, expression, typedAt(index)))), (items) => ({
      kind: "sequence",
      position,
      items,
      expression,
    }));
  if (!isPlainObject(value)) {
    const message = `\`${expression.text}\` gives no string, number, boolean, list or map`;
    return failure([ruleProblem("expression-value", message, position)]);
  }
  const members = Object.entries(value).map(([key, member]) =>
    mapOk(positioned(member, expression, typedAt(key)), (each) => ({ key, position, value: each })),
  );
  return mapOk(allOk(members), (entries) => ({ kind: "map", position, entries, expression }));
}

function isPlainObject(value: unknown): value is object {
  return (
    typeof value === "object" &&
    value !== null &&
    (Object.getPrototypeOf(value) ?? Object.prototype) === Object.prototype
  );
}

/** The form library's validator, on an interpreter: the Content Security Policy forbids the code that Ajv generates. */
import { type OutputUnit, type Schema, Validator } from "@cfworker/json-schema";
import { type RJSFSchema, type ValidatorType, toErrorSchema } from "@rjsf/utils";
import { restoreSecrets } from "../../../../services/review/parameter-secrets.ts";
import { checkedSchema, keywordsOf } from "./form-schema.ts";
import { checkedValue, unreadablePaths } from "./form-values.ts";
import type { Problem } from "./instance-draft.ts";

/** Whether these apply can depend on defaults, which only the server fills in. It reports them. */
const CONDITIONAL = /\/(?:anyOf|oneOf|not|if|then|else|dependentSchemas|contains)(?:\/|$)/u;

const MESSAGES: Readonly<Record<string, (limit: string) => string>> = {
  type: (type) => `must be of type ${type}`,
  enum: (values) => `must be one of ${values}`,
  const: (value) => `must be ${value}`,
  minimum: (limit) => `must be at least ${limit}`,
  maximum: (limit) => `must be at most ${limit}`,
  exclusiveMinimum: (limit) => `must be greater than ${limit}`,
  exclusiveMaximum: (limit) => `must be less than ${limit}`,
  multipleOf: (factor) => `must be a multiple of ${factor}`,
  minLength: (limit) => `must have a length of at least ${limit}`,
  maxLength: (limit) => `must have a length of at most ${limit}`,
  pattern: (pattern) => `must match ${pattern}`,
  minItems: (limit) => `needs at least ${limit} ${limit === "1" ? "entry" : "entries"}`,
  maxItems: (limit) => `can have at most ${limit} ${limit === "1" ? "entry" : "entries"}`,
  uniqueItems: () => "has duplicate entries",
};

/** Its errors are `Problem`s. `rawValidation` checks against the definition's own schema, not the displayed one. */
export function parameterValidator(definitionSchema: unknown, secrets: readonly unknown[]): ValidatorType<unknown> {
  const root = checkedSchema(definitionSchema);
  const check = (schema: RJSFSchema, data: unknown): readonly OutputUnit[] => {
    try {
      const copy = JSON.parse(JSON.stringify(schema)) as Schema;
      return new Validator(copy, { shortCircuit: false }).validate(checkedValue(restoreSecrets(data ?? {}, secrets)))
        .errors;
    } catch {
      // A pattern or reference that this library cannot read is left to the server.
      return [];
    }
  };
  const problems = (data: unknown): Problem[] => {
    const unreadable = unreadablePaths(data).map((path) => ({ path, message: "is not valid YAML" }));
    if (unreadable.length > 0) return unreadable;
    const found = check(root, data).flatMap((unit) => problemOf(unit, root) ?? []);
    return found.filter(({ path }) => !isExpression(keywordAt(data, path.map(String))));
  };
  return {
    isValid: (schema, data, { $defs }) => check({ ...($defs && { $defs }), ...schema }, data).length === 0,
    rawValidation: (_schema, data) => ({ errors: problems(data) as never[] }),
    validateFormData(data) {
      const errors = problems(data).map(({ path, message }) => ({ property: path.join("."), message, stack: message }));
      return { errors, errorSchema: toErrorSchema(errors) };
    },
  };
}

/** The server checks its result. */
function isExpression(value: unknown): boolean {
  return typeof value === "string" && value.includes("${");
}

function problemOf(
  { keyword, keywordLocation, instanceLocation, error }: OutputUnit,
  root: unknown,
): Problem | undefined {
  if (CONDITIONAL.test(keywordLocation)) return undefined;
  const path = stepsOf(instanceLocation);
  if (keyword === "required") return { path: [...path, /"(.*)"/su.exec(error)?.[1] ?? ""], message: "is required" };
  if (keyword === "type" && error.includes('"null" is invalid')) return { path, message: "needs a value" };
  const limit = keywordAt(root, stepsOf(keywordLocation));
  const message = limit === undefined ? undefined : MESSAGES[keyword]?.(textOf(limit));
  return message === undefined ? undefined : { path, message };
}

function textOf(limit: unknown): string {
  if (Array.isArray(limit)) return limit.map(textOf).join(", ");
  return typeof limit === "string" ? limit : JSON.stringify(limit);
}

/** A JSON Pointer in a URI fragment. */
function stepsOf(pointer: string): readonly string[] {
  const steps = pointer.split("/").slice(1);
  return steps.map((step) => decodeURI(step).replaceAll("~1", "/").replaceAll("~0", "~"));
}

function keywordAt(root: unknown, steps: readonly string[]): unknown {
  return steps.reduce((schema, step) => {
    const next = keywordsOf(schema)[step];
    return step === "$ref" && typeof next === "string" ? keywordAt(root, stepsOf(next)) : next;
  }, root);
}

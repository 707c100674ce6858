/** Checks JSON from outside against a schema. It names every problem with its place and repairs nothing. */
import * as z from "zod/mini";
import { compareText } from "../../model/compare-text.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import type { Stored } from "./fields.ts";

const TYPES: Readonly<Record<string, string>> = { string: "a string", boolean: "true or false", array: "an array" };

/** Returns the value itself: zod's copy has another order of members. Errors: `document-form`, in the order of paths. */
export function readForm<Schema extends z.ZodMiniType>(schema: Schema, value: unknown): Result<Stored<Schema>> {
  const { error } = z.safeParse(schema, value, { error: expectedForm, reportInput: true });
  if (error === undefined) return ok(value as Stored<Schema>);
  const problems = error.issues.flatMap((issue) =>
    (issue.code === "unrecognized_keys" ? issue.keys.map((key) => [...issue.path, key]) : [issue.path]).map(
      (steps) => ({
        path: `/${steps.join("/")}`,
        expected: issue.input === undefined ? "this member" : issue.message,
      }),
    ),
  );
  return failure(problems.sort((a, b) => compareText(a.path, b.path)).map(formProblem));
}

/** For schemas that give no wording of their own. */
function expectedForm(issue: z.core.$ZodRawIssue): string | undefined {
  switch (issue.code) {
    case "unrecognized_keys":
      return "no such member";
    case "invalid_type":
      return TYPES[issue.expected] ?? "an object";
    case "invalid_value":
      return `one of ${issue.values.join(", ")}`;
    case "invalid_union":
      return Array.isArray(issue["options"]) ? `one of ${issue["options"].join(", ")}` : undefined;
    default:
      return undefined;
  }
}

function formProblem({ path, expected }: { readonly path: string; readonly expected: string }): Diagnostic {
  const message = `expected ${expected}`;
  return { code: "document-form", severity: "error", message, places: [{ kind: "field", path }], expected };
}

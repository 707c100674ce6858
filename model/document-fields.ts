/** Documents of people whose form a zod schema describes: what is wrong with one, field by field, with its place in the text. */
import type { z } from "zod";
import { type Diagnostic, type DiagnosticPlace, type Result, type SourcePosition, failure, ok } from "./diagnostic.ts";
import { PLAIN_MESSAGES } from "./field-messages.ts";

/** Field names and numbers from the top of the document. */
export type FieldPath = readonly (string | number)[];

/** Where a field stands in the text that it was read from. */
export type PositionOf = (path: FieldPath) => SourcePosition | undefined;

export type PolicyDiagnosticCode = "policy-field";

/** Reads plain data by its schema. Errors: `policy-field`, one for each field that is not as the schema says. */
export function readFields<S extends z.ZodType>(
  schema: S,
  document: unknown,
  positionOf: PositionOf,
): Result<z.output<S>, Diagnostic<PolicyDiagnosticCode>> {
  const read = schema.safeParse(document, PLAIN_MESSAGES);
  if (read.success) return ok(read.data) as Result<z.output<S>, Diagnostic<PolicyDiagnosticCode>>;
  return failure(
    read.error.issues.map((issue) =>
      fieldProblem(
        issue.path.filter((step) => typeof step !== "symbol"),
        issue.message,
        positionOf,
      ),
    ),
  );
}

export function fieldProblem(
  field: FieldPath,
  message: string,
  positionOf: PositionOf,
): Diagnostic<PolicyDiagnosticCode> {
  const position = positionOf(field);
  const places: DiagnosticPlace[] = [{ kind: "field", path: `/${field.join("/")}` }];
  if (position !== undefined) places.unshift({ kind: "source", position });
  return { code: "policy-field", severity: "error", message, places };
}

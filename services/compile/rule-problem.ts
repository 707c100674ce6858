import { type Diagnostic, type Result, type SourcePosition, failure, sourceError } from "../../model/diagnostic.ts";

export type CompileDiagnosticCode =
  | "document-field"
  | "expression-value"
  | "rule-path"
  | "rule-key"
  | "rule-value"
  | "rule-value-missing"
  | "rule-value-not-taken"
  | "rule-not-writable"
  | "rule-key-leaf"
  | "rule-for"
  | "rule-when"
  | "rule-secret-literal"
  | "rule-path-structure"
  | "rule-insert"
  | "rule-exclusive"
  | "rule-limit";

export const ruleProblem = sourceError<CompileDiagnosticCode>;

/** The errors of a path or value parser, located at the rule. */
export function atRule(
  code: CompileDiagnosticCode,
  subject: string,
  position: SourcePosition,
  diagnostics: readonly Diagnostic[],
): Result<never> {
  return failure(
    diagnostics.map(({ message, expected, invalidValue }) => ({
      ...ruleProblem(code, `${subject}: ${message}`, position, expected),
      ...(invalidValue !== undefined && { invalidValue }),
    })),
  );
}

/** A message quotes no more than this either. */
const MAX_INVALID_VALUE = 60;

/** Adds the text that was read to the errors of a value parser. */
export function withInvalidValue<T>(read: Result<T>, invalidValue: string): Result<T> {
  if (read.kind === "ok" || invalidValue.length > MAX_INVALID_VALUE) return read;
  return failure(read.diagnostics.map((each) => ({ ...each, invalidValue })));
}

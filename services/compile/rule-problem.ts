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
    diagnostics.map(({ message, expected }) => ruleProblem(code, `${subject}: ${message}`, position, expected)),
  );
}

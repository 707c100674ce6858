import type { Diagnostic, SourcePosition } from "../../../model/diagnostic.ts";

export type CheckDiagnosticCode = "check-field" | "check-path" | "check-unsupported";

export function checkProblem(code: CheckDiagnosticCode, message: string, position?: SourcePosition): Diagnostic {
  return { code, severity: "error", message, places: position === undefined ? [] : [{ kind: "source", position }] };
}

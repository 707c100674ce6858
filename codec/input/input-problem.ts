import { type Result, failure } from "../../model/diagnostic.ts";

export type InputDiagnosticCode = "saved-session" | "no-data" | "unknown-node" | "several-devices" | "wrong-json-type";

/** A problem with a file as a whole. */
export function inputProblem(
  code: InputDiagnosticCode,
  source: string,
  message: string,
  remedy: string,
): Result<never> {
  return failure([
    {
      code,
      severity: "error",
      message,
      remedy,
      places: [{ kind: "source", position: { source, line: 1, column: 1 } }],
    },
  ]);
}

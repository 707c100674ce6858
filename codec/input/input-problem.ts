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

/** A saved error reply. NETCONF and RESTCONF errors have the same fields. */
export function deviceErrorProblem(
  code: InputDiagnosticCode,
  source: string,
  fieldOf: (name: string) => string | undefined,
): Result<never> {
  const text = ["error-tag", "error-message"].flatMap((name) => fieldOf(name) ?? []).join(": ");
  return inputProblem(
    code,
    source,
    `the device answered with an error: ${JSON.stringify(text.slice(0, 500))}`,
    "correct the cause and save the reply again",
  );
}

export function severalNsoDevices(source: string, count: number): Result<never> {
  return inputProblem("several-devices", source, `the NSO export has ${String(count)} devices`, "export one device");
}

/** EOS and IOS can print their commands as JSON or XML. */
export function commandsProblem(source: string, remedy: string): Result<never> {
  return inputProblem("no-data", source, "the file holds CLI commands, not YANG-modelled data", remedy);
}

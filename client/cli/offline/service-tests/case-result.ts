/** What a test run reports. These are the fields of `service test --json`. */
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import { CliError } from "../../../cli-error.ts";
import { findingLine } from "../findings.ts";

/** One reason why a case does not pass. Any further judgement of a compiled case adds a kind. */
export interface CaseProblem {
  readonly kind:
    | "invalid-test"
    | "unexpected-error"
    | "missing-error"
    | "unexpected-warning"
    | "missing-warning"
    | "no-instances"
    | "missing-output"
    | "different-output";
  readonly message: string;
  readonly diagnostics?: readonly Diagnostic[];
  /** Unified, from the expected output to the actual one. */
  readonly diff?: string;
}

export interface CaseResult {
  readonly file: string;
  /** Absent if the file cannot be read as cases. */
  readonly name?: string;
  /** `error`: the case could not run. `updated`: its expected file was written, and nothing else is wrong. */
  readonly status: "passed" | "updated" | "failed" | "error";
  readonly seconds: number;
  readonly problems: readonly CaseProblem[];
}

/** Rethrows what is no fault of the test's files. */
export function invalidTest(error: unknown): CaseProblem {
  if (!(error instanceof CliError)) throw error;
  const { message, diagnostics } = error.body;
  return { kind: "invalid-test", message, ...(diagnostics && { diagnostics }) };
}

export function problemLines({ message, diagnostics = [], diff }: CaseProblem): readonly string[] {
  const details = [...diagnostics.map(findingLine), ...(diff?.replace(/\n$/u, "").split("\n") ?? [])];
  return [message, ...details.map((line) => `  ${line}`)];
}

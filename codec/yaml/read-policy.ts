/** Policies from the text of their files, YAML or JSON. */
import { type Diagnostic, type Result, failure } from "../../model/diagnostic.ts";
import { type PolicyDiagnosticCode, type PositionOf, fieldProblem } from "../../model/document-fields.ts";
import { parseValidationPolicy } from "../../model/validation/policy-document.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import { jsonData, positionAt, readYaml } from "./read-yaml.ts";

/** Reads a policy from plain data, with the place of each field. */
export type ParsePolicy<T> = (document: unknown, positionOf: PositionOf) => Result<T, Diagnostic<PolicyDiagnosticCode>>;

/** Errors: those of `readYaml`, and `policy-field` with the line of every field that is wrong. */
export function readPolicy<T>(name: string, text: string, parse: ParsePolicy<T>): Result<T> {
  const documents = readYaml(name, text);
  if (documents.kind === "error") return documents;
  const [document, second] = documents.value;
  if (document === undefined || second !== undefined)
    return failure([fieldProblem([], "a policy file must contain exactly one document", () => second?.position)]);
  return parse(jsonData(document), (field) => positionAt(document, field));
}

export function readValidationPolicy(name: string, text: string): Result<ValidationPolicy> {
  return readPolicy(name, text, parseValidationPolicy);
}

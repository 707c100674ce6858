/** Hides the service parameters from which a definition computes secrets. */
import type { PlainJson } from "../../plan/documents/plain-json.ts";
import { isSecretReference } from "./secret-reference.ts";
import type { RuleLoop } from "../documents/document-types.ts";
import { REDACTED } from "../../model/redacted.ts";

/** The last name of each selection: `password` in `user.password`, `user['password']` and `user.password.trim()`. */
const LAST_NAME = /\[\s*['"]([^'"]+)['"]\s*\]|\b([A-Za-z_]\w*)\b(?!\s*\(|\.\w+\b(?!\s*\()|\[\s*['"])/g;

function lastNames(expression: string): readonly string[] {
  return [...expression.matchAll(LAST_NAME)].map(([, quoted, plain = ""]) => quoted ?? plain);
}

/** A template that gives a secret, within the loops of its rule. */
export interface SecretSource {
  readonly template: string;
  readonly for: readonly Pick<RuleLoop, "variable" | "expression">[];
}

export function secretNames(sources: readonly SecretSource[]): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { template, for: loops } of sources) {
    if (template.includes("${")) for (const name of lastNames(template)) names.add(name);
    for (const { variable, expression } of [...loops].reverse()) {
      if (names.has(variable)) for (const name of lastNames(expression)) names.add(name);
    }
  }
  return names;
}

/** Members are matched by name at any depth, which may hide more than needed. */
export function redactParameters(parameters: PlainJson, names: ReadonlySet<string>): PlainJson {
  if (names.size === 0) return parameters;
  const redact = (name: string, value: unknown): unknown =>
    name !== "" && (names.has(name) || names.has("params")) && !isSecretReference(value) ? REDACTED : value;
  return JSON.parse(JSON.stringify(parameters, redact)) as PlainJson;
}

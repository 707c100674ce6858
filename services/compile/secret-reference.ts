/** `{ secretRef: REF }` as the value of a rule, or as the parameter that the value names. */
import { type Diagnostic, type Result, type SourcePosition, failure, ok } from "../../model/diagnostic.ts";
import type { CompileBudget } from "./compile-budget.ts";
import type { CompiledRule } from "./compile-definition.ts";
import { type Scope, evaluate, fill } from "./expression.ts";

export type SecretDiagnosticCode = "rule-secret-reference";

const REFERENCE = /^(?:env:[A-Za-z_][\w.-]*|(?:file|command):\/.+)$/;

/** Undefined if the rule has a literal value or none. A leaf that is no secret takes no reference: it would be printed. */
export function secretReferenceOf(
  { rule, value }: CompiledRule,
  isSecret: boolean,
  scope: Scope,
  budget: CompileBudget,
): Result<string> | undefined {
  if (value === undefined) return undefined;
  if (rule.value?.isSecretRef === true) {
    if (!isSecret)
      return referenceError(
        `${rule.path} is not a secret; add it to the secrets of the device's profile`,
        value.position,
      );
    const text = fill(value, scope, budget);
    return text.kind === "ok" ? checked(text.value, value.position) : text;
  }
  if (!isSecret) return undefined;
  const [only, ...more] = value.parts.filter((part) => part !== "");
  if (typeof only !== "object" || more.length > 0) return undefined;
  const given = evaluate(only, scope, budget);
  return given.kind === "ok" && isSecretReference(given.value)
    ? checked(given.value.secretRef, value.position)
    : undefined;
}

export function isSecretReference(value: unknown): value is { readonly secretRef: unknown } {
  return typeof value === "object" && value !== null && "secretRef" in value;
}

/** A malformed reference is not quoted: it may be the secret itself. */
function checked(reference: unknown, position: SourcePosition): Result<string> {
  if (typeof reference === "string" && REFERENCE.test(reference)) return ok(reference);
  return referenceError("invalid secretRef; expected env:NAME, file:/PATH or command:/PATH", position);
}

export function referenceError(
  message: string,
  position: SourcePosition,
): Result<never, Diagnostic<SecretDiagnosticCode>> {
  return failure([
    { code: "rule-secret-reference", severity: "error", message, places: [{ kind: "source", position }] },
  ]);
}

/** `{ secretRef: REF }` as the value of a rule, or as the parameter that the value names. */
import { type Diagnostic, type Result, type SourcePosition, failure, ok, sourceError } from "../../model/diagnostic.ts";
import type { PositionedValue } from "../../codec/yaml/read-yaml.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { isStringOrBinary } from "../../plan/device/secrets/secret-rule.ts";
import type { CompileTarget } from "./yield.ts";

export type SecretDiagnosticCode = "rule-secret-reference";

const REFERENCE = /^(?:env:[A-Za-z_][\w.-]*|(?:file|command):\/.+)$/;

/** Stands for any value that is a secret by its form. */
const SECRET_BY_FORM = "ftp://user:password@host";

/** A secret, or a string that its value can make one. Only the resolved reference tells whether it does. */
export function takesReference(leaf: DataSchemaNode, { isSecret }: Pick<CompileTarget, "isSecret">): boolean {
  return isSecret(leaf) || ("type" in leaf && isStringOrBinary(leaf) && isSecret(leaf, SECRET_BY_FORM));
}

/** Undefined if the value is no reference. A leaf that is no secret takes no reference: it would be printed. */
export function secretReferenceOf(data: PositionedValue, path: string, isSecret: boolean): Result<string> | undefined {
  const reference = data.kind === "map" ? data.entries.find(({ key }) => key === "secretRef")?.value : undefined;
  if (reference === undefined) return undefined;
  return checkedReference(reference.kind === "scalar" ? reference.value : undefined, { path, isSecret }, data.position);
}

export function isSecretReference(value: unknown): value is { readonly secretRef: unknown } {
  return typeof value === "object" && value !== null && "secretRef" in value;
}

/** A malformed reference is not quoted: it may be the secret itself. */
export function checkedReference(
  reference: unknown,
  { path, isSecret }: { readonly path: string; readonly isSecret: boolean },
  position: SourcePosition,
): Result<string> {
  if (!isSecret) return notSecretError(path, position);
  if (typeof reference === "string" && REFERENCE.test(reference)) return ok(reference);
  return referenceError("invalid secretRef; expected env:NAME, file:/PATH or command:/PATH", position);
}

export function notSecretError(path: string, position: SourcePosition): Result<never> {
  return referenceError(`${path} is not a secret; add it to the secrets of the device's profile`, position);
}

export function referenceError(
  message: string,
  position: SourcePosition,
): Result<never, Diagnostic<SecretDiagnosticCode>> {
  return failure([sourceError("rule-secret-reference", message, position)]);
}

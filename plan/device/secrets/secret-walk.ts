/** Finds the secrets in JSON and in instance paths whose schema is unknown, by the names on the way and by their form. */
import { pathSegments, stepOf } from "../../../model/paths/path-text.ts";
import { hasSecretValue } from "./possible-secrets.ts";

/** Whether the node at these steps, each `[MODULE:]NAME`, is a secret. */
export type SecretTest = (steps: readonly string[]) => boolean;

type Scalar = string | number;

export interface WalkedStep {
  readonly name: string;
  /** The name with its keys, as the path has it. */
  readonly segment: string;
  /** Those of its keys. An SNMP community is the key of its entry. */
  readonly secrets: readonly Scalar[];
}

/** `steps` lead to `value`. */
export function secretsIn(value: unknown, steps: readonly string[], isSecret: SecretTest): readonly Scalar[] {
  if (typeof value === "string") return hasSecretValue(value) || isSecret(steps) ? [value] : [];
  if (typeof value === "number") return isSecret(steps) ? [value] : [];
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((each) => secretsIn(each, steps, isSecret));
  const { kind, type, text } = value as Readonly<Record<string, unknown>>;
  if (kind === "sealed" || (kind === undefined && "hmac" in value && "keyId" in value)) return [];
  if (kind === "plain" && text !== undefined)
    return type === "string" || type === "binary" ? secretsIn(text, steps, isSecret) : [];
  return Object.entries(value).flatMap(([name, each]) => secretsIn(each, [...steps, name], isSecret));
}

export function walkPath(path: string, isSecret: SecretTest): readonly WalkedStep[] {
  let steps: readonly string[] = [];
  return pathSegments(path).map((segment) => {
    const { name, keys } = stepOf(segment);
    steps = [...steps, name];
    const secrets = keys.flatMap(([key, value]) => secretsIn(value, key === "." ? steps : [...steps, key], isSecret));
    return { name, segment, secrets };
  });
}

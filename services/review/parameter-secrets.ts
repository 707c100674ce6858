/** Keeps the literal secrets among an instance's parameters off the screen. */
import { hasSecretValue, isSecretName } from "../../plan/device/secrets/possible-secrets.ts";
import { entriesOf, isCollection } from "../discovery/document-text.ts";
import { REDACTED } from "../../model/redacted.ts";

export type FieldPath = readonly (string | number)[];

const PLACEHOLDER = /^\(secret (\d+)\)$/u;

export function isPlaceholder(value: unknown): value is string {
  return typeof value === "string" && PLACEHOLDER.test(value);
}

export function isReference(value: unknown): value is { readonly secretRef: string } {
  const [first, second] = entriesOf(value);
  return first?.[0] === "secretRef" && typeof first[1] === "string" && second === undefined;
}

/** `names` is the server's `secretParameters`. */
export function isSecretField(path: FieldPath, names: readonly string[]): boolean {
  const steps = path.filter((step) => typeof step === "string");
  return isNamed(path, names) || isSecretName(steps);
}

function isNamed(path: FieldPath, names: readonly string[]): boolean {
  return path.some((step) => typeof step === "string" && (names.includes("params") || names.includes(step)));
}

export interface HiddenSecrets {
  /** With `(secret N)` in place of each. Equal secrets get the same number, so a changed one shows in a diff. */
  readonly parameters: unknown;
  readonly secrets: readonly unknown[];
}

/** Hides the named parameters, and those that look like secrets. */
export function hideSecrets(parameters: unknown, names: readonly string[]): HiddenSecrets {
  // Stored text that looks like a placeholder gets one too, so that it is restored as it was.
  return hideWhere(
    parameters,
    (value, path) =>
      isSecretField(path, names) || isPlaceholder(value) || (typeof value === "string" && hasSecretValue(value)),
  );
}

export function hideNamed(parameters: unknown, names: readonly string[]): HiddenSecrets {
  return hideWhere(parameters, (_value, path) => isNamed(path, names));
}

function hideWhere(parameters: unknown, isSecret: (value: unknown, path: FieldPath) => boolean): HiddenSecrets {
  const secrets: unknown[] = [];
  const numbers = new Map<string, number>();
  const placeholder = (value: unknown): string => {
    const key = JSON.stringify(value);
    const number = numbers.get(key) ?? secrets.push(value);
    numbers.set(key, number);
    return `(secret ${String(number)})`;
  };
  const visit = (value: unknown, path: FieldPath): unknown => {
    if (Array.isArray(value)) return value.map((item, index) => visit(item, [...path, index]));
    if (isReference(value) || value === null || typeof value === "boolean") return value;
    if (isSecret(value, path)) return placeholder(value);
    if (!isCollection(value)) return value;
    return Object.fromEntries(entriesOf(value).map(([key, each]) => [key, visit(each, [...path, key])]));
  };
  return { parameters: visit(parameters, []), secrets };
}

/** A shorter secret could be an ordinary word or number of a message, so it is replaced only in quotes. */
const DISTINCT_LENGTH = 6;

/** Replaces the scalars of `secrets` in a message. */
export function textRedactor(secrets: unknown): (text: string) => string {
  const spellings = new Set<string>();
  mapScalars(secrets, (value) => {
    for (const text of [String(value), JSON.stringify(String(value)).slice(1, -1)])
      if (text.length >= DISTINCT_LENGTH) spellings.add(text);
      else if (text !== "") spellings.add(`"${text}"`).add(`'${text}'`);
  });
  const longestFirst = [...spellings].sort((a, b) => b.length - a.length);
  return (message) => longestFirst.reduce((text, secret) => text.replaceAll(secret, REDACTED), message);
}

export function restoreSecrets(parameters: unknown, secrets: readonly unknown[]): unknown {
  return mapScalars(parameters, (value) =>
    isPlaceholder(value) ? (secrets[Number(PLACEHOLDER.exec(value)?.[1]) - 1] ?? value) : value,
  );
}

/** Drops undefined members; an undefined list entry becomes null. */
export function mapScalars(value: unknown, map: (scalar: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapScalars(item ?? null, map));
  if (!isCollection(value)) return map(value);
  return Object.fromEntries(entriesOf(value).map(([key, each]) => [key, mapScalars(each, map)]));
}

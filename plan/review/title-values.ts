/** Values as a title shows them. Titles travel further than reviews, so they omit even what only looks like a secret. */
import { secretStart } from "../../codec/cli/secret-words.ts";
import { MASK } from "../../codec/cli/statements.ts";
import { localName } from "../../model/path.ts";
import { isSecretName } from "../device/secrets/possible-secrets.ts";
import { secretsIn, walkPath } from "../device/secrets/secret-walk.ts";
import type { PlainJson, PlainJsonObject } from "../documents/plain-json.ts";
import { isContent, valueText } from "../text/value-text.ts";

const FINGERPRINT = /secret [^\s:]+:[0-9a-f]{12}/u;

function isNamedLikeSecret(steps: readonly string[]): boolean {
  return isSecretName(steps.map(localName));
}

/** Undefined for a secret, and for an entry, which its path names. */
export function leafValue(path: string, value: PlainJson | undefined): string | undefined {
  if (value === undefined || typeof value === "object" || path.endsWith("]")) return undefined;
  return holdsSecret(path, value) ? undefined : valueText(value);
}

/** Whether the value of the node at this path has something that looks like a secret in clear text. */
export function holdsSecret(path: string, value: PlainJson | undefined): boolean {
  const steps = walkPath(path, isNamedLikeSecret).map(({ name }) => name);
  return secretsIn(value, steps, isNamedLikeSecret).length > 0;
}

/** Without the keys that are secrets. */
export function publicPath(path: string): string {
  const walked = walkPath(path, isNamedLikeSecret);
  const names = walked.map(({ name }) => name);
  const segments = walked.map(({ name, segment, secrets }, index) => {
    const isSecret = secrets.length > 0 || isNamedLikeSecret(names.slice(0, index + 1)) || FINGERPRINT.test(segment);
    return isSecret ? name : segment;
  });
  return `/${segments.join("/")}`;
}

/** A CLI line up to its first secret. */
export function publicLine(line: string): string {
  const starts = [line.search(FINGERPRINT), secretStart(line) ?? -1].filter((start) => start >= 0);
  return starts.length === 0 ? line : line.slice(0, Math.min(...starts)) + MASK;
}

/**
 * Parameters without nesting: `{ servers: [{ address: a }, { address: b }], source: { vrf: c } }` gives
 * `{ servers: "a, b", "source.vrf": "c" }`. Undefined if they hold a secret.
 */
export function flatParameters(parameters: PlainJson | undefined): PlainJsonObject | undefined {
  if (secretsIn(parameters, [], isNamedLikeSecret).length > 0 || FINGERPRINT.test(valueText(parameters)))
    return undefined;
  return isContent(parameters) ? Object.fromEntries(flatFields(parameters, "")) : {};
}

function flatFields(fields: PlainJsonObject, prefix: string): readonly (readonly [string, PlainJson])[] {
  return Object.entries(fields).flatMap(([field, value]) => {
    const name = prefix + field;
    if (isContent(value)) return flatFields(value, `${name}.`);
    if (!Array.isArray(value)) return [[name, value] as const];
    return value.length === 0 ? [] : [[name, words(value)] as const];
  });
}

/** The only field of an entry needs no name. */
function words(value: PlainJson): string {
  if (Array.isArray(value)) return value.map(words).join(", ");
  if (!isContent(value)) return typeof value === "string" ? value : valueText(value);
  const fields = Object.entries(value);
  return fields.map(([name, each]) => (fields.length === 1 ? words(each) : `${name} ${words(each)}`)).join(" ");
}

/** Finds the clear-text secrets in JSON about data nodes, and hides them in the sentences that quote them. */
import { hasSecretValue } from "../../plan/device/secrets/possible-secrets.ts";
import { type SecretTest, secretsIn, walkPath } from "../../plan/device/secrets/secret-walk.ts";
import { entriesOf } from "../discovery/document-text.ts";
import { member } from "./stored-json.ts";
import { REDACTED } from "../../model/redacted.ts";

/** Beside `path`, these hold a value of that node. */
const VALUES: ReadonlySet<string> = new Set([
  "value",
  "before",
  "after",
  "expected",
  "found",
  "required",
  "existedValue",
]);
/** Programs read these, and a weak password could equal one. */
const FIXED: ReadonlySet<string> = new Set(["kind", "state", "code", "result", "plan", "submission", "next"]);

export function clearSecrets(json: unknown, isSecret: SecretTest): readonly string[] {
  const found = new Set<string>();
  function visitValue(value: unknown, steps: readonly string[]): void {
    // A number is too common a word to hide wherever it occurs.
    for (const secret of secretsIn(value, steps, isSecret)) if (typeof secret === "string") found.add(secret);
  }
  function visitPath(path: string): readonly string[] {
    const steps = walkPath(path, isSecret);
    for (const secret of steps.flatMap(({ secrets }) => secrets)) found.add(String(secret));
    return steps.map(({ name }) => name);
  }
  function visit(value: unknown): void {
    if (isPath(value)) visitPath(value);
    if (typeof value === "string") for (const quoted of value.split('"')) if (hasSecretValue(quoted)) found.add(quoted);
    const path = member(value, "path");
    for (const [name, each] of entriesOf(value))
      if (VALUES.has(name) && !isPath(member(each, "path"))) visitValue(each, isPath(path) ? visitPath(path) : []);
      else visit(each);
  }
  visit(json);
  return [...found];
}

function isPath(value: unknown): value is string {
  return typeof value === "string" && /^\/[\w.-]+:/u.test(value) && !value.includes("${");
}

/** Replaces whole words only. A review shows a value quoted, or line by line. */
export function withoutSecrets(
  json: unknown,
  secrets: readonly string[],
  isSentence = (name: string): boolean => !FIXED.has(name),
): unknown {
  const lines = secrets.flatMap((secret) => [secret, ...secret.split(/\r?\n/u)]).filter((line) => line.trim() !== "");
  if (lines.length === 0) return json;
  const spellings = [...new Set(lines.flatMap((line) => [line, JSON.stringify(line).slice(1, -1)]))]
    .sort((a, b) => b.length - a.length)
    .map((text) => text.replace(/[\\^$.*+?()[\]{}|]/gu, "\\$&"));
  const pattern = new RegExp(`(?<![\\w-])(?:${spellings.join("|")})(?![\\w-])`, "gu");
  const hide = (name: string, value: unknown): unknown =>
    typeof value === "string" && isSentence(name) ? value.replace(pattern, REDACTED) : value;
  return JSON.parse(JSON.stringify(json, hide));
}

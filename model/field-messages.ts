/** Plain wording for zod's issues. A message that the schema itself gives takes precedence. */
import type { z } from "zod";

const TYPES: Readonly<Record<string, string>> = {
  string: "a string",
  number: "a number",
  int: "a whole number",
  boolean: "true or false",
  array: "a list",
  object: "a map",
  record: "a map",
};

const UNQUOTED: Readonly<Record<string, string>> = {
  number: ", not a number",
  bigint: ", not a number",
  boolean: ", not a boolean",
};

const UNITS: Readonly<Record<string, string>> = { string: " characters", array: " entries" };

/** The second argument of `safeParse`. */
export const PLAIN_MESSAGES = { error: plainMessage };

function plainMessage(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.input === undefined) return "required field is missing";
  switch (issue.code) {
    case "invalid_type":
      return `expected ${TYPES[issue.expected] ?? issue.expected}${issue.expected === "string" ? (UNQUOTED[typeof issue.input] ?? "") : ""}`;
    case "invalid_value":
      return `expected ${issue.values.length > 1 ? "one of " : ""}${issue.values.map(String).join(", ")}`;
    case "unrecognized_keys":
      return `unknown field ${issue.keys.join(", ")}`;
    case "invalid_format":
      return issue.format === "url" ? "expected a URL such as https://HOST:PORT" : undefined;
    case "too_small":
      return issue.minimum === 1 && issue.origin in UNITS
        ? "must not be empty"
        : limitText(issue.inclusive === false ? "more than" : "at least", issue.minimum, issue.origin);
    case "too_big":
      return limitText(issue.inclusive === false ? "less than" : "at most", issue.maximum, issue.origin);
    default:
      return undefined;
  }
}

function limitText(relation: string, limit: number | bigint, origin: string): string {
  return `expected ${relation} ${String(limit)}${UNITS[origin] ?? ""}`;
}

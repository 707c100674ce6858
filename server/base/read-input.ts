import { z } from "zod";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { badRequest } from "./request-error.ts";
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";

/** Throws a 400 with one diagnostic for each invalid field. */
export function readInput<T>(schema: z.ZodType<T>, value: unknown, what: "body" | "query" | "path"): T {
  const parsed = schema.safeParse(value ?? {}, PLAIN_MESSAGES);
  if (parsed.success) return parsed.data;
  const diagnostics = parsed.error.issues.map((issue): Diagnostic => {
    return {
      code: "field",
      severity: "error",
      message: issue.message,
      places: [{ kind: "field", path: fieldOf(issue) ?? what }],
    };
  });
  const [first] = parsed.error.issues;
  const named = (first === undefined ? undefined : fieldOf(first)) ?? `request ${what}`;
  throw badRequest(`invalid ${named}: ${diagnostics[0]?.message ?? ""}`, diagnostics);
}

/** Undefined: the whole input. */
function fieldOf({ path }: Pick<z.core.$ZodIssue, "path">): string | undefined {
  return path.length === 0 ? undefined : path.map(String).join(".");
}

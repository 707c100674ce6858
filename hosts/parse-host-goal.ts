import serialize from "canonicalize";
import { z } from "zod";
import { type Result, failure, ok } from "../model/diagnostic.ts";
import { HOST_KEY } from "./host-goal.ts";
import { fault } from "./site-diagnostic.ts";

const hostGoal = z.strictObject({
  schema_version: z.literal(1),
  host: z.string().regex(HOST_KEY),
  domains: z.looseObject({ "device-trust": z.looseObject({}) }),
});

/**
 * Is this a goal file of schema version 1, to the last byte as its digest takes it: RFC 8785, Unicode NFC? What stands in its domains is the
 * matter of the contract's schemas, which `compileSite` asks. Error `site-goal`.
 */
export function parseHostGoal(text: string): Result<z.infer<typeof hostGoal>> {
  const refuse = (what: string): Result<never> =>
    failure([
      fault("site-goal", `invalid goal file: ${what}`, {
        remedy: "use the unchanged output of `tenure site compile --out FILE`",
      }),
    ]);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return refuse("it is not JSON");
  }
  const parsed = hostGoal.safeParse(value);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    return refuse(`/${(issue?.path ?? []).map(String).join("/")}: ${issue?.message ?? "is invalid"}`);
  }
  if (canonicalText(value) !== text) return refuse("it is not canonical JSON (RFC 8785)");
  return text.normalize("NFC") === text ? ok(parsed.data) : refuse("it contains text that is not NFC");
}

/** Undefined where there is none: a number too large for any program, half a character, objects within objects without end. */
function canonicalText(value: unknown): string | undefined {
  try {
    return serialize(value);
  } catch {
    return undefined;
  }
}

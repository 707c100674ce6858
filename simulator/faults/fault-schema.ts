import { z } from "zod";
import type { Fault } from "./faults.ts";
import { errorTags } from "../rpc-error.ts";

const when = z.enum(["before", "after"]);
const tag = z.enum(errorTags);

const action = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("drop-session"), when }),
  z.strictObject({ kind: z.literal("delay"), milliseconds: z.int().nonnegative() }),
  z.strictObject({ kind: z.literal("lose-reply") }),
  z.strictObject({ kind: z.literal("reboot"), when }),
  z.strictObject({ kind: z.literal("fire-timer"), when }),
  z.strictObject({ kind: z.literal("edit"), when, datastore: z.enum(["running", "candidate"]), config: z.string() }),
  z.strictObject({ kind: z.literal("hold"), when }),
  z.strictObject({ kind: z.literal("deny-lock"), session: z.int().nonnegative() }),
  z.strictObject({ kind: z.literal("fail"), tag, message: z.string() }),
  z.strictObject({ kind: z.literal("warn"), message: z.string() }),
  z.strictObject({ kind: z.literal("ignore") }),
  z.strictObject({ kind: z.literal("rewrite"), path: z.string(), value: z.string() }),
  z.strictObject({ kind: z.literal("add"), config: z.string() }),
  z.strictObject({ kind: z.literal("misplace"), path: z.string(), to: z.string() }),
  z.strictObject({ kind: z.literal("lose"), path: z.string() }),
  z.strictObject({ kind: z.literal("store-and-fail"), tag, message: z.string(), except: z.string().exactOptional() }),
  z.strictObject({ kind: z.literal("hide"), path: z.string() }),
  z.strictObject({ kind: z.literal("vary"), path: z.string() }),
  z.strictObject({ kind: z.literal("refuse-edit"), path: z.string(), tag, message: z.string() }),
]);

/** Faults as JSON: the fields of `Fault`, nothing else. */
export const faultListSchema: z.ZodType<readonly Fault[]> = z.array(
  z.strictObject({
    id: z.string().min(1),
    operation: z.string().min(1),
    datastore: z.enum(["running", "candidate", "startup"]).exactOptional(),
    while: z.strictObject({ path: z.string(), value: z.string().nullable().exactOptional() }).exactOptional(),
    occurrence: z.union([z.int().positive(), z.literal("every")]),
    action,
  }),
);

/** The stored forms of an operation's position and cause. */
import * as z from "zod/mini";
import { count, optional, text, texts } from "./fields.ts";

/** The anchor is the path of the entry to stand next to. */
export const insert = z.discriminatedUnion("where", [
  z.strictObject({ where: z.literal("first") }),
  z.strictObject({ where: z.literal("last") }),
  z.strictObject({ where: z.literal("before"), anchor: text }),
  z.strictObject({ where: z.literal("after"), anchor: text }),
]);

/** Service causes name the instance, so that a plan can be read by service. */
export const cause = z.discriminatedUnion("kind", [
  /** With `repair`, no document changed: the operation undoes an override, or corrects drift. */
  z.strictObject({ kind: z.literal("service-put"), service: text, repair: optional(z.enum(["override", "drift"])) }),
  /** Other operations need it, such as those that make the `when` of a desired node true. */
  z.strictObject({ kind: z.literal("implied") }),
  z.strictObject({ kind: z.literal("service-remove"), service: text }),
  /** `tenure set`, `delete` or `load`. */
  z.strictObject({ kind: z.literal("edit") }),
  /** The goal returns to that database revision. */
  z.strictObject({ kind: z.literal("rollback"), revision: count }),
  /**
   * The goal changed, and the device is as it was wanted at revision `since`. `services`: who owns what the device lacks;
   * absent where nobody does.
   */
  z.strictObject({ kind: z.literal("recorded"), since: count, services: optional(texts) }),
  /** The device differs from the goal and nobody changed the goal. */
  z.strictObject({ kind: z.literal("drift"), services: optional(texts) }),
]);

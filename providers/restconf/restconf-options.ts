/** The `options` of a RESTCONF profile. docs/reference/profiles.md describes each. */
import { z } from "zod";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";

export const restconfOptionsSchema = z.strictObject({
  root: z
    .string()
    .regex(/^\/[\w.~%:=,@/-]*$/u, "expected a URL path such as /restconf")
    .optional(),
  encoding: z.enum(["json", "xml"]).optional(),
  read: z.enum(["root", "top-level"]).default("root"),
  write: z.enum(["auto", "yang-patch", "prefer-yang-patch", "single-edits"]).default("auto"),
  identities: z.enum(["qualified", "alone", "prefixed"]).default("qualified"),
  ifMatch: z.union([z.boolean(), z.stringbool()], "expected true or false").default(true),
  redirects: z.enum(["none", "same-origin"]).default("none"),
  maxReplyMiB: z.coerce.number().int().min(1).max(256).default(64),
});

export type RestconfOptions = Readonly<z.output<typeof restconfOptionsSchema>>;

export function restconfOptionsOf(profile: DeviceProfile): RestconfOptions {
  return restconfOptionsSchema.parse(profile.options ?? {});
}

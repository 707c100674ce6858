/** The `options` of a gNMI profile. docs/reference/profiles.md describes each. */
import { z } from "zod";
import { parseGnmiPath } from "../../codec/path/gnmi-path-text.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";

const path = z.string().transform((text, context) => {
  const parsed = parseGnmiPath(text);
  if (parsed.kind === "ok" && parsed.value.elem.length > 0) return parsed.value.elem;
  context.addIssue({ code: "custom", message: "expected a gNMI path such as /system/features" });
  return z.NEVER;
});

/** `--provider-option` gives every value as a string. */
const flag = z.union([z.boolean(), z.stringbool()], "expected true or false").default(false);

export const gnmiOptionsSchema = z
  .strictObject({
    origin: z
      .string()
      .refine((origin) => !/(^|_)cli$/u.test(origin), "a CLI origin carries commands, not YANG data")
      .default(""),
    moduleAsOrigin: flag,
    target: z.string().default(""),
    encoding: z.enum(["json_ietf", "json", "proto"]).optional(),
    read: z.enum(["root", "top-level", "subscribe"]).default("root"),
    dataType: z.enum(["config", "all"]).default("config"),
    maxReplyMiB: z.coerce.number().int().min(1).max(256).default(64),
    names: z.enum(["shortest", "rfc7951"]).default("shortest"),
    identities: z.enum(["qualified", "alone"]).optional(),
    keyQuotes: z.enum(["literal", "surrounding"]).default("literal"),
    features: z.strictObject({ module: z.string().min(1), path }).optional(),
    commitConfirmed: flag,
    setFirst: z.array(path).default([]),
    deleteFirst: flag,
    maxSetPaths: z.coerce.number().int().min(1).optional(),
  })
  .refine(({ commitConfirmed, deleteFirst }) => !commitConfirmed || !deleteFirst, {
    path: ["deleteFirst"],
    error: "a confirmed commit is one Set; set commitConfirmed to false",
  })
  .refine(({ commitConfirmed, setFirst }) => !commitConfirmed || setFirst.length === 0, {
    path: ["commitConfirmed"],
    error: "a confirmed commit is one Set; add setFirst: []",
  });

export type GnmiOptions = Readonly<z.output<typeof gnmiOptionsSchema>>;

export function gnmiOptionsOf(profile: DeviceProfile): GnmiOptions {
  return gnmiOptionsSchema.parse(profile.options ?? {});
}

import { z } from "zod";

/** docs/development/simulator.md describes each. */
export const gnmiOptionsSchema = z.strictObject({
  port: z.int().min(0).max(65_535).default(0),
  security: z.enum(["tls", "mutual-tls", "plaintext"]).default("tls"),
  encodings: z
    .array(z.enum(["JSON_IETF", "JSON", "PROTO"]))
    .readonly()
    .default(["JSON_IETF", "JSON", "PROTO"]),
  origins: z.array(z.string()).readonly().default(["", "openconfig", "rfc7951"]),
  target: z.string().optional(),
  modelNames: z.enum(["plain", "with-namespace"]).default("plain"),
  replies: z.enum(["subtree", "leaves"]).default("subtree"),
  rootGet: z.enum(["served", "refused"]).default("served"),
  maxReplyBytes: z.int().positive().optional(),
  commitConfirmed: z.enum(["supported", "ignored"]).default("supported"),
  invalidConfig: z.enum(["INVALID_ARGUMENT", "ABORTED"]).default("INVALID_ARGUMENT"),
  state: z.record(z.string(), z.unknown()).default({}),
});

export type GnmiServerOptions = Readonly<z.output<typeof gnmiOptionsSchema>>;

import { z } from "zod";

/** docs/development/simulator.md describes each. */
export const restconfOptionsSchema = z.strictObject({
  port: z.int().min(0).max(65_535).default(0),
  security: z.enum(["tls", "mutual-tls", "plaintext"]).default("tls"),
  root: z
    .string()
    .regex(/^(\/[\w.-]+)+$/u, "expected a path such as /restconf")
    .default("/restconf"),
  encodings: z
    .array(z.enum(["json", "xml"]))
    .min(1)
    .readonly()
    .default(["json", "xml"]),
  yangPatch: z.enum(["offered", "none", "advertised-only", "not-atomic"]).default("offered"),
  entityTags: z.enum(["datastore", "per-resource", "on-read", "none"]).default("datastore"),
  rootGet: z.enum(["served", "refused"]).default("served"),
});

export type RestconfServerOptions = Readonly<z.output<typeof restconfOptionsSchema>>;

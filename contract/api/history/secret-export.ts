import { z } from "zod";
import type { Output } from "../schema.ts";

export const secretExportRequest = z.strictObject({
  source: z.enum(["desired", "running"]),
  revision: z.number().int().min(0).optional().describe("Of desired state. The default is the newest."),
  version: z.number().int().min(1).optional().describe("Of the running configuration. The default is the latest."),
  at: z.string().optional().describe("A time, in place of a revision or version."),
});
export type SecretExportRequest = Output<typeof secretExportRequest>;

export const secretExport = z
  .object({
    device: z.string(),
    name: z.string(),
    revision: z.number().optional(),
    version: z.number().optional(),
    format: z.enum(["cli", "xml"]).describe("`xml` for a device that has no command-line form."),
    text: z.string().describe("With secrets in clear text, or as the device printed them."),
    omitted: z.array(z.string()).describe("The lines and nodes that the text lacks, each with the reason."),
  })
  .meta({ id: "SecretExport" });
export type SecretExport = Output<typeof secretExport>;

import { z } from "zod";
import { changeOptionsShape } from "../changes/requests.ts";
import type { Output } from "../schema.ts";

export const putServicesRequest = z
  .strictObject({
    files: z.array(z.strictObject({ name: z.string().min(1), text: z.string(), directory: z.string().optional() })),
    directories: z.array(z.string().min(1)).optional().describe("The directories that were submitted whole."),
    prune: z.boolean().optional().describe("Remove the instances of these directories that no file defines."),
    ...changeOptionsShape,
  })
  .refine(({ files, prune }) => files.length > 0 || prune === true, { path: ["files"], error: "at least one file" });
export type PutServicesRequest = Output<typeof putServicesRequest>;

import { z } from "zod";
import { RECENT_DAYS } from "../protocol.ts";
import type { Output } from "../schema.ts";

export const revisionNumber = z.coerce.number<number>().int().min(0);

export const revisionQuery = z.object({
  revision: revisionNumber.optional().describe("The default is the newest."),
  at: z
    .string()
    .optional()
    .describe("A time with an offset, or in the server's zone. Selects the newest revision at or before it."),
});
export type RevisionQuery = Output<typeof revisionQuery>;

export const subtreeQuery = revisionQuery.extend({ path: z.string().optional() });
export type SubtreeQuery = Output<typeof subtreeQuery>;

export const configurationQuery = subtreeQuery.extend({
  as: z.enum(["goal", "xml", "json", "tree", "cli"]).default("goal"),
});
export type ConfigurationQuery = Output<typeof configurationQuery>;

export const pruneRequest = z.strictObject({
  before: z.string().describe("A time in the past, with an offset."),
  mode: z.enum(["prune", "preview"]),
  key: z.string().min(1).max(200).describe("An idempotency key: a repeat with the same key deletes nothing more."),
  recent: z.literal("delete").optional().describe(`Needed to delete history of the last ${RECENT_DAYS} days.`),
  backup: z.literal("skip").optional().describe("Prune without first making the configured backup."),
});
export type PruneRequest = Output<typeof pruneRequest>;

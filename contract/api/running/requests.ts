import { z } from "zod";
import type { Output } from "../schema.ts";

const versionNumber = z.coerce.number<number>().int().min(1);
const limit = z.coerce.number<number>().int().min(1).max(1000).default(100);

const versionQuery = z.object({
  version: versionNumber.optional().describe("The default is the latest."),
  at: z
    .string()
    .optional()
    .describe("A time with an offset, or in the server's zone. Selects the latest version read at or before it."),
});
export type VersionQuery = Output<typeof versionQuery>;

const textForm = z
  .enum(["text", "cli", "tree", "xml", "json"])
  .describe("`text` is `cli` for a device that has such a form, and otherwise `tree`.");
export type TextForm = Output<typeof textForm>;

export const runningTextQuery = versionQuery.extend({
  as: textForm.default("text"),
  path: z.string().optional(),
});
export type RunningTextQuery = Output<typeof runningTextQuery>;

export const versionListQuery = z.object({ limit, to: versionNumber.optional().describe("The newest one to list.") });
export type VersionListQuery = Output<typeof versionListQuery>;

export const runningDiffQuery = z.object({
  from: z
    .union([z.literal("desired"), versionNumber])
    .optional()
    .describe("The default is the version before `to`."),
  to: versionNumber.optional().describe("The default is the latest version."),
  as: textForm.default("text"),
});
export type RunningDiffQuery = Output<typeof runningDiffQuery>;

export const feedQuery = z.object({
  after: z
    .string()
    .regex(/^\d{1,15}$/u, "expected the cursor of a version")
    .optional()
    .describe("A cursor. The default is the start."),
  limit,
});
export type FeedQuery = Output<typeof feedQuery>;

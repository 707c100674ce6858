import { z } from "zod";
import type { Output } from "../schema.ts";
import { runView } from "../system/runs.ts";

export const checkView = z
  .object({ findings: z.array(z.object({ code: z.string(), place: z.string() })) })
  .meta({ id: "Check" });
export type CheckView = Output<typeof checkView>;

const records = z.object({ first: z.int(), last: z.int() });
const documents = z.object({ count: z.int(), bytes: z.int() });

const pruneView = z
  .object({
    alreadyThere: z.boolean().describe("A prune with this key has already run."),
    backup: z.string().optional().describe("The summary of the backup that was made first."),
    dropped: records
      .extend({ revisions: z.int(), bytes: z.int() })
      .optional()
      .describe("The deleted journal records. Absent if no segment could be deleted."),
    prunedAt: z.object({ revision: z.int(), time: z.string() }).optional().describe("The oldest remaining revision."),
    oldestKept: z.string().optional().describe("The time of the last record in the oldest remaining segment."),
    oldestKeptCountsAs: z
      .string()
      .optional()
      .describe("The later time that a prune uses for that segment, if the clock may have been set forward since."),
    documents,
    heldPlans: z
      .array(z.string())
      .optional()
      .describe("Ended plans whose changes are still held. They and all later plans are kept."),
    keptFor: z
      .array(z.object({ plan: z.string(), revision: z.int() }))
      .optional()
      .describe("The unfinished changes at which the prune stopped, each with the oldest revision that it needs."),
  })
  .meta({ id: "Prune" });
export type PruneView = Output<typeof pruneView>;

const backupView = z
  .object({
    folder: z.string(),
    time: z.string(),
    records: records.extend({ digest: z.string() }),
    revision: z.int(),
    secretKeys: z.array(z.string()).describe("The ids of the keys that its secrets need."),
    hasKeys: z.boolean().optional().describe("It holds these keys, encrypted to the recovery key."),
    documents,
  })
  .meta({ id: "Backup" });
export type BackupView = Output<typeof backupView>;

export const maintenanceRun = runView(z.union([pruneView, backupView])).meta({ id: "MaintenanceRun" });

import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";

export const readSource = z.enum(["import", "drift-check", "plan", "apply"]);
export type ReadSource = Output<typeof readSource>;

const versionAuthor = z
  .discriminatedUnion("kind", [
    z.object({
      kind: z.literal("plan"),
      plan: z.string(),
      user: z.string().describe("The author of the plan."),
      requestedBy: z.string().optional().describe("The person who asked for the change, if that is not `user`."),
      plannedAgainBy: z.string().optional().describe("`user`, if that person planned the change of another again."),
      undo: z.literal(true).optional().describe("The plan's change was undone."),
    }),
    z.object({
      kind: z.literal("device"),
      user: z.string().describe("The last editor, as the device names it. Others may have edited since `since`."),
    }),
    z.object({ kind: z.literal("unknown") }),
  ])
  .meta({ id: "VersionAuthor" });
export type VersionAuthor = Output<typeof versionAuthor>;

export const platformShape = {
  model: z.string().optional().describe("The hardware model, if the device reports it."),
  release: z.string().optional().describe("The software release, if the device reports it."),
};

export const runningVersion = z
  .object({
    device: z.string().describe("The device's id."),
    name: z.string().describe("The device's name at that time."),
    version: z.int().describe("Counts from 1 for each device."),
    cursor: z.string().describe("Its position among the versions of all devices."),
    time: z.string().describe("When this configuration was first read."),
    since: z.string().optional().describe("When the version before was last read. The change was made in between."),
    source: readSource.describe("The purpose of that read."),
    author: versionAuthor,
    request: z
      .object({ title: z.string(), comment: z.string().optional(), approvers: strings })
      .optional()
      .describe("Of the plan that made it."),
    added: z.int().optional().describe("Lines, compared with the version before. Absent without one."),
    removed: z.int().optional(),
    missed: z.int().optional().describe("The number of reads since the version before that could not be recorded."),
    profile: z.string().describe("The profile that the device was read with."),
    ...platformShape,
  })
  .meta({ id: "RunningVersion", description: "A running configuration that differed from the one read before." });
export type RunningVersion = Output<typeof runningVersion>;

const missedReads = z
  .object({ count: z.int(), time: z.string().describe("Of the latest one."), reason: z.string() })
  .meta({ id: "MissedReads", description: "Reads that could not be recorded. The device may have changed." });
export type MissedReads = Output<typeof missedReads>;

export const runningState = z
  .object({
    device: z.string(),
    name: z.string(),
    latest: runningVersion.optional().describe("Absent if no read has been recorded."),
    readAt: z.string().optional().describe("When `latest` was last read."),
    missed: missedReads.optional().describe("Since `readAt`."),
    ...platformShape,
  })
  .meta({ id: "RunningState" });
export type RunningState = Output<typeof runningState>;

export const versionList = runningState
  .extend({
    total: z.int().describe("The number of versions that are kept."),
    rows: z.array(runningVersion).describe("Newest first."),
    removedDevices: strings.optional().describe("The ids of removed devices that had this name, and have versions."),
  })
  .meta({ id: "VersionList" });
export type VersionList = Output<typeof versionList>;

export const versionFeed = z
  .object({
    rows: z.array(runningVersion).describe("Oldest first."),
    cursor: z.string().describe("Give it as `after` to continue."),
    more: z.boolean(),
  })
  .meta({ id: "VersionFeed" });
export type VersionFeed = Output<typeof versionFeed>;

export const runningText = z
  .object({
    version: runningVersion,
    readAt: z.string().describe("When this version was last read."),
    missed: missedReads.optional().describe("Since `readAt`, if this is the latest version."),
    format: z.enum(["cli", "tree", "xml", "json"]),
    text: z.string().describe("Secrets appear as fingerprints."),
    omitted: strings.describe("What the device had and `text` does not show, one line each."),
  })
  .meta({ id: "RunningText" });
export type RunningText = Output<typeof runningText>;

export const runningDiff = z
  .object({
    from: runningVersion.optional().describe("Absent for the desired configuration, and before the first version."),
    revision: z.int().optional().describe("The revision of the desired configuration, if that is compared."),
    to: runningVersion,
    added: z.int(),
    removed: z.int(),
    patch: z.string().describe("The hunks of a unified diff, without file headers. Empty if nothing differs."),
  })
  .meta({ id: "RunningDiff" });
export type RunningDiff = Output<typeof runningDiff>;

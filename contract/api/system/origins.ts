import { z } from "zod";
import { revisionFacts } from "../../../plan/documents/revision-facts.ts";
import { PlanState } from "../../plan-state.ts";
import { commitLink } from "../ci/commits.ts";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";

/** The first that holds. */
export const ORIGIN_STATES = ["behind", "changed", "not-merged", "not-pulled", "unknown", "up-to-date"] as const;

const unappliedCommit = z
  .object({
    commit: commitLink,
    title: z.string().optional().describe("Of its pull request, or else of the commit."),
    state: z
      .enum([...Object.values(PlanState), "refused", "no-job", "recorded", "undone"])
      .describe("That of its latest plan, if it has one."),
    plan: z.string().optional(),
    job: z.string().optional(),
    devices: strings.optional().describe("Desired state has the commit, but these devices lack it."),
  })
  .meta({ id: "UnappliedCommit" });
export type UnappliedCommit = Output<typeof unappliedCommit>;

const changedService = z
  .object({
    name: z.string(),
    difference: z.enum(["changed", "removed", "no-file", "overridden"]),
    cause: z.object(revisionFacts.shape).optional().describe("The revision that changed it last, if that is known."),
  })
  .meta({ id: "ChangedService" });
export type ChangedService = Output<typeof changedService>;

const originShare = z
  .object({
    devices: z.int().describe("Those that its services target."),
    uncounted: z.int().describe("How many of them are still being counted. The other fields leave them out."),
    values: z.int(),
    inFiles: z
      .int()
      .describe("The values that its services would give empty devices, as `tenure discover` counts them."),
    lacking: z
      .int()
      .describe(
        "The values that no service would, apart from defaults, unmanaged nodes and the secrets that a service refers to or no document can.",
      ),
    incomplete: strings.describe("The devices that have those."),
  })
  .meta({ id: "OriginShare" });
export type OriginShare = Output<typeof originShare>;

export const originStatus = z
  .object({
    origin: z.string(),
    state: z.enum(ORIGIN_STATES),
    applied: z
      .object({
        commit: commitLink,
        revision: z.int(),
        notMerged: z.literal(true).optional().describe("It was applied before its merge."),
      })
      .optional()
      .describe("The last commit that desired state took. It is also in `unapplied` while devices lack it."),
    lastPut: z.int().optional().describe("The revision after its last put, with or without a commit."),
    unapplied: z.array(unappliedCommit).describe("Oldest first."),
    changedServices: z
      .array(changedService)
      .describe("They differ from their files in the last applied commit, or else in the last put."),
    changedDefinitions: z
      .array(changedService)
      .describe("The same for definitions, pools, vendor documents and compliance rules."),
    notPulled: z
      .object({ values: z.int(), devices: strings })
      .optional()
      .describe(
        "The values that were added outside the files, and that no service states. On a device that the origin mostly leaves out, those since its last put.",
      ),
    pulled: z
      .object({ hasDeletion: z.boolean().describe("The put needs `--prune`.") })
      .optional()
      .describe("A pull has written the present desired state into files that are not put yet."),
    branch: z
      .object({
        name: z.string(),
        head: z.string().optional(),
        read: z.string().optional().describe("When the forge gave that head."),
      })
      .optional()
      .describe("Absent without a forge. Then only commits that were put are known."),
    share: originShare
      .optional()
      .describe("How completely it states its devices. Only with `shares=true`, and if it has services."),
    unknown: strings.describe("Why the lists may be incomplete."),
  })
  .meta({ id: "OriginStatus" });
export type OriginStatus = Output<typeof originStatus>;

export const devicesNotInGit = z
  .object({
    devices: strings.describe("Their desired configuration has changes that the files of an origin lack."),
    isComplete: z.boolean().describe("False if something is unknown about an origin."),
  })
  .meta({ id: "DevicesNotInGit" });
export type DevicesNotInGit = Output<typeof devicesNotInGit>;

/** Names and counts only: it is sent to webhooks. */
export const originSummary = z.object({
  state: z.enum(ORIGIN_STATES),
  commit: z.string().optional(),
  unappliedCount: z.int(),
  unapplied: strings.describe("The first 20 commits."),
  serviceCount: z.int(),
  services: strings.describe("The first 20."),
  definitions: strings.describe("The first 20."),
});

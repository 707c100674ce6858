import { z } from "zod";
import { errorBody, runningShape, strings } from "../common.ts";
import { planDetail, planReviewPage, scheduleSlot } from "../plans/views.ts";
import type { Output } from "../schema.ts";
import { reasonList } from "../reasons.ts";

const submission = z.string();

export const submissionView = z
  .discriminatedUnion("kind", [
    z.object({ ...runningShape, submission, plan: z.string() }).meta({ id: "RunningSubmission" }),
    z.object({ kind: z.literal("planned"), submission, plan: planDetail }).meta({ id: "PlannedSubmission" }),
    z
      .object({
        kind: z.literal("compiled"),
        submission,
        proposal: z.string().describe("The digest of the document that lists the changes."),
        revision: z.int().optional().describe("Present if the change was recorded."),
        blockers: z.array(z.string()).optional().describe("Of a preview: what is known to stop the apply."),
        blockedBy: reasonList.describe("`blockers` as data."),
      })
      .meta({ id: "CompiledSubmission", description: "A preview, a recorded change, or no change." }),
    z
      .object({ kind: z.literal("failed"), submission, plan: z.string(), error: errorBody })
      .meta({ id: "FailedSubmission" }),
  ])
  .meta({ id: "Submission" });
export type SubmissionView = Output<typeof submissionView>;

export const previewReview = planReviewPage
  .extend({
    cautions: strings.describe("Further warnings: skipped lines, obstacles, and approved changes that it affects."),
    isEmpty: z.boolean().describe("It changes neither a device nor desired state."),
    leavesDrift: z.boolean().describe("A device has other drift, which `includeDrift` would correct."),
    schedule: z.array(scheduleSlot).optional().describe("If a calendar applies: the next windows, the first 50."),
  })
  .meta({ id: "PreviewReview" });
export type PreviewReview = Output<typeof previewReview>;

import { z } from "zod";
import { errorBody, strings } from "../common.ts";
import type { Output } from "../schema.ts";
import { commitLink } from "./commits.ts";
import { reasonList } from "../reasons.ts";

export const ciJobView = z
  .object({
    job: z.string(),
    kind: z.enum(["plan", "apply"]),
    state: z.enum(["running", "planned", "refused"]).describe("`planned` does not say that the plan was applied."),
    repository: z.string(),
    directory: z.string(),
    commit: commitLink,
    digest: z.string().optional().describe("The change digest, which a review approves."),
    header: z.string().optional().describe("The digest of the document that describes the plan."),
    plan: z.string().optional().describe("Only `apply` opens a plan."),
    blockers: strings
      .optional()
      .describe("What is known to stop the apply. The status of the commit is then a failure."),
    late: z
      .array(z.string())
      .optional()
      .describe("The only devices that lack the change. They catch up by themselves."),
    unsent: z.literal(true).optional().describe("No device has the change yet, because all are `late`."),
    pendingReason: z.string().optional().describe("The save or the waiting resource that keeps the status pending."),
    incomplete: z
      .string()
      .optional()
      .describe("Of a merge: the devices that its pull request's plans have not reached."),
    sentBy: strings.optional().describe("The later plans that applied the change of a superseded or partial plan."),
    outdated: strings.optional().describe("What has changed since a preview was made. Its status is then pending."),
    blockedBy: reasonList.describe("The `blockers` of a preview as data."),
    outdatedReasons: reasonList.describe("`outdated` as data."),
    review: z
      .object({ state: z.enum(["pending", "success", "failure"]), description: z.string() })
      .optional()
      .describe("Whether the reviews of a preview satisfy the approval policy."),
    warnings: strings.optional().describe("The services that one plan removes and another moves."),
    notes: strings.describe("Why reviews do not count."),
    error: errorBody.optional().describe("Why it was refused."),
    comment: z.string().optional().describe("The URL of the comment."),
    awaitedWindow: z.string().optional().describe("Of a running per-device plan: the window of its next devices."),
    procedure: z.string().optional().describe("The name of the procedure that the job plans in place of a put."),
    procedureNotes: strings
      .optional()
      .describe("The procedures that do not run again, that no job has run, or that the merge cancels."),
    awaitedStep: z.string().optional().describe("Of a running procedure: the step that waits for a person."),
    reported: z.string().optional().describe("The state that the forge shows, such as `planned` or `applied`."),
    reportedPlan: z.string().optional().describe("The plan that the forge shows: `plan`, or its newest replacement."),
    reportError: errorBody.optional().describe("Why the forge does not show the latest state. The server tries again."),
  })
  .meta({ id: "CiJob" });
export type CiJobView = Output<typeof ciJobView>;

export const ciCheckView = z
  .object({
    repository: z.string(),
    checks: z
      .array(
        z.object({
          name: z.string(),
          result: z.enum(["ok", "warning", "failed"]),
          code: z.string().optional(),
          message: z.string().optional(),
          remedy: z.string().optional(),
        }),
      )
      .describe("If the branch cannot be read, nothing else is tried."),
  })
  .meta({ id: "CiCheck" });
export type CiCheckView = Output<typeof ciCheckView>;

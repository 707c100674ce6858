import { z } from "zod";
import { changeOptionsShape, repairShape } from "../changes/requests.ts";
import type { Output } from "../schema.ts";
import { allowDiverged, checkout, commitId } from "./commits.ts";
import { procedureFiles } from "../plans/requests.ts";

const path = z
  .string()
  .max(1000)
  .refine(
    (text) => text === "." || text.split("/").every((part) => /^(?!\.\.?$)[^\p{Cc}\p{Cs}]+$/u.test(part)),
    "expected a path relative to the repository's root",
  );

const procedure = procedureFiles.extend({
  changedBy: commitId.describe("The last commit that changed one of its files."),
});
export type CiProcedure = Output<typeof procedure>;

const content = z.strictObject({
  files: z.array(z.strictObject({ name: path, text: z.string() })),
  skipped: z
    .array(path)
    .optional()
    .describe("Subdirectories whose files were left out because they hold tests or procedures."),
  procedures: z.array(procedure).max(1000).optional().describe("All that the directory has. A job runs at most one."),
  options: z.strictObject(changeOptionsShape).omit({ at: true, until: true, mode: true, title: true, comment: true }),
  allTargets: repairShape.allTargets,
  repair: repairShape.repair.describe(
    "The services whose overrides and known drift are corrected. The default is none.",
  ),
});
export type CiContent = Output<typeof content>;

const shared = {
  repository: z.string().min(1).optional().describe("Its name. The default is the only one, or the checkout's remote."),
  directory: path.refine((text) => text.length <= 200, "at most 200 characters"),
  checkout,
  pipeline: z.int().min(1).optional().describe("The job's GitLab pipeline, which the statuses join."),
  content: z.union([
    content,
    z.strictObject({
      problem: z.string().min(1).max(4000).describe("Why the job could not read the files."),
      code: z.literal("ci-procedure").optional().describe("The code of the job's error. The default is `ci-files`."),
      remedy: z.string().max(1000).optional(),
    }),
  ]),
};

export const ciPlanRequest = z.strictObject({
  ...shared,
  pullRequest: z.int().min(1),
  head: commitId.optional().describe("The pull request's head that the job runs for."),
  mergeGroup: z.string().min(1).max(1000).optional().describe("The checkout's ref in a merge queue or merge train."),
});
export type CiPlanRequest = Output<typeof ciPlanRequest>;

export const ciApplyRequest = z.strictObject({
  ...shared,
  allowDiverged,
  pullRequest: ciPlanRequest.shape.pullRequest.optional().describe("An open one is applied before its merge."),
  head: ciPlanRequest.shape.head,
});
export type CiApplyRequest = Output<typeof ciApplyRequest>;

export const ciMergesRequest = z.strictObject({
  repository: shared.repository,
  remote: checkout.shape.remote,
  directory: shared.directory,
  commits: z.array(commitId).max(1000).describe("The commits of one push along first parents, newest first."),
});
export type CiMergesRequest = Output<typeof ciMergesRequest>;

export const ciCheckRequest = z.strictObject({
  repository: z.string().min(1).optional().describe("Its name. The default is the only one."),
  pullRequest: z.int().min(1).optional().describe("It gets the test comment. The default is the newest."),
});
export type CiCheckRequest = Output<typeof ciCheckRequest>;

/** Waits for a job's plan, and records the reviews that approved it. */
import { shortCommit } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { type ChangeServiceResult, workflowId } from "../../../contract/workflows.ts";
import { supersededText } from "../../delivery/commits/superseded.ts";
import type { Review } from "../../base/forges/forge.ts";
import { planOfSubmission } from "../../base/new-id.ts";
import { approvePlan } from "../../delivery/plans/decisions/decide.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import { RequestError, failureBody } from "../../base/request-error.ts";
import { changeDigest } from "./change-digest.ts";
import type { CiContext } from "./ci-context.ts";
import { type CiJob, type JobPlan, type JobResult, pullRecord, saveJob, savePull } from "./ci-log.ts";
import { notCounted, reviewedShowings } from "./count-reviews.ts";
import { changesSincePreview } from "./previews/outdated.ts";
import { changesText } from "./report-text.ts";
import { readReviews } from "./reviews/read-reviews.ts";
import { approvalTimes, missedWindow } from "./terms/stated-window.ts";
import type { PreviewedStep } from "../../../contract/activities/procedure.ts";
import type { List } from "../../../contract/list.ts";
import { draftProcedure } from "../../delivery/procedures/preview/store-procedure.ts";
import { RefusedError } from "../../base/refused-error.ts";

/** Returns the job as it is while it is still planning. Safe to repeat after a crash. */
export async function withResult(context: CiContext, job: CiJob): Promise<CiJob> {
  const result = job.result === undefined ? await resultOf(context, job) : undefined;
  if (result === undefined) return job;
  if (result.kind === "refused" || result.plan === undefined) return saveJob(context.log, { ...job, result });
  const { operations, body } = (await findPlan(context.store, result.plan)).plan;
  if (operations === 0 && body === undefined && job.procedure === undefined)
    return saveJob(context.log, { ...job, result, notes: [] });
  const changes = job.isRepeat ? [] : await changesSincePreview(context, { ...job, result });
  const notes = await approveByReviews(context, job, { ...result, plan: result.plan });
  return saveJob(context.log, { ...job, result, notes: [...job.notes, ...notes, ...changesText(changes)] });
}

async function resultOf(context: CiContext, job: CiJob): Promise<JobResult | undefined> {
  const { store, temporal } = context;
  const { submission = "", permissions } = job;
  const planned = async (
    documents: JobPlan,
    plan?: string,
  ): Promise<Extract<JobResult, { readonly kind: "planned" }>> => {
    const digest = await changeDigest(context, documents, permissions?.digest ?? "");
    return { kind: "planned", ...documents, digest, plan };
  };
  // In this order: a workflow that has ended has stored its plan.
  const run = await temporal.state(planningWorkflow(job));
  const stored = await store.plan(planOfSubmission(submission) ?? "");
  if (stored !== undefined)
    return planned({ header: stored.plan.digest, contents: stored.plan.contents }, stored.plan.plan);
  if (run?.kind === "running") return undefined;
  if (run?.kind === "failed") return { kind: "refused", error: failureBody(run.failure) };
  try {
    const draft = run && (await draftOf(context, job, run.result));
    if (draft !== undefined) return await planned(draft);
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    return { kind: "refused", error: { code: "Refused", message: error.message } };
  }
  return { kind: "refused", error: { code: "Internal", message: "planning ended without a plan; repeat the job" } };
}

function planningWorkflow({ kind, procedure, submission = "" }: CiJob): string {
  if (procedure === undefined) return workflowId.changeService(submission);
  const plan = planOfSubmission(submission) ?? "";
  return kind === "plan" ? workflowId.previewProcedure(plan) : workflowId.planAndApply(plan);
}

/** The digest of its header. */
async function draftOf(context: CiContext, { procedure }: CiJob, result: unknown): Promise<JobPlan | undefined> {
  if (procedure?.request !== undefined)
    return draftProcedure(context, { request: procedure.request, steps: result as List<PreviewedStep> });
  const { draft, draftContents } = (result as ChangeServiceResult | undefined) ?? {};
  return draft === undefined ? undefined : { header: draft, contents: draftContents };
}

interface OpenedPlan extends JobPlan {
  readonly plan: string;
  readonly digest: string;
}

/** Returns why reviews do not count. */
async function approveByReviews(context: CiContext, job: CiJob, opened: OpenedPlan): Promise<readonly string[]> {
  const { store, log } = context;
  const isWaiting = async (): Promise<boolean> => (await store.plan(opened.plan))?.state === PlanState.waiting;
  const number = job.commit.pullRequest?.number;
  if (job.needsManualApproval === true || number === undefined || !(await isWaiting())) return [];
  const superseded = supersededText(store, await findPlan(store, opened.plan));
  if (superseded !== undefined) return [`No review counts: ${superseded}.`];
  const missed = missedWindow(job, context.timeZone);
  if (missed !== undefined) return [`No review counts: ${missed}. Nothing was sent.`];
  const record = pullRecord(log, job);
  // The reviews of an open pull request can still be withdrawn, so they count for each attempt.
  if (!job.isBeforeMerge && (record.usedBy ?? opened.plan) !== opened.plan)
    return [`No review counts: the reviews were already used for plan ${record.usedBy ?? ""}.`];
  const counted = await readReviews(context, job, opened);
  const notes = [...counted.notes];
  for (const { user, review } of counted.approvals) {
    if (!(await isWaiting())) break;
    // Before the approval, so that a crash cannot make it usable twice.
    await savePull(log, { ...record, usedBy: opened.plan });
    const [shown] = reviewedShowings(record.shown, [review]);
    const refusal = await approve(context, job, { ...opened, user, review, preview: shown?.change?.header });
    if (refusal !== undefined) notes.push(notCounted(review, refusal));
  }
  const isUnused = !(await store.approvals(opened.plan)).some(({ kind }) => kind === "approval");
  if (counted.approvals.length > 0 && isUnused) await savePull(log, { ...record, usedBy: undefined });
  return notes;
}

interface CountedReview {
  readonly user: string;
  readonly review: Review;
  /** The digest of the preview that the reviewer saw. */
  readonly preview: string | undefined;
}

async function approve(
  context: CiContext,
  job: CiJob,
  { plan, header, digest, user, review, preview }: OpenedPlan & CountedReview,
): Promise<string | undefined> {
  const { commit } = job;
  const what = `commit ${shortCommit(review.commit ?? "")} and change digest ${shortCommit(digest)}`;
  const comment = `Review by ${review.reviewer} at ${review.time ?? ""} of ${what} in ${commit.pullRequest?.url ?? ""}`;
  try {
    const credential = { kind: "review", id: commit.pullRequest?.url } as const;
    const approval = { digest: header, comment, hold: "start" as const, ...approvalTimes(job) };
    await approvePlan(context, plan, approval, { approver: user, credential, preview });
    return undefined;
  } catch (error) {
    if (error instanceof RequestError && [400, 403, 409].includes(error.status)) return error.message;
    throw error;
  }
}

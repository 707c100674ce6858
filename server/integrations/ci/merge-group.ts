/** `ci plan` for the commit that a merge queue or merge train is about to merge. It gets statuses, and no comment. */
import type { CiPlanRequest } from "../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../contract/commit.ts";
import type { PullRequest } from "../../base/forges/forge.ts";
import { reviewOf } from "../../delivery/plans/plan-review.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { conflict } from "../../base/request-error.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";
import { draftBlockers } from "./previews/draft-blockers.ts";
import { type Draft, readDraft, shownPreviews } from "./previews/draft.ts";
import { outdatedBecause } from "./previews/outdated.ts";
import { type Status, publish } from "./publish.ts";
import { reviewVerdict } from "./reviews/review-verdict.ts";
import { reasonMessages, reasonsLine } from "../../../plan/review/reason.ts";

/** The forge must confirm the commit, or a job could get one pull request's statuses for another's. */
export async function groupCheckout(
  { forge }: CiContext,
  { checkout, mergeGroup: ref = "", pipeline }: CiPlanRequest,
  { number, headCommit }: PullRequest,
): Promise<CiPlanRequest["checkout"]> {
  if ((await forge.queuedCommit(number, { ref, pipeline })) !== checkout.id)
    throw conflict(
      "ci-outdated",
      `${shortCommit(checkout.id)} is not the commit of pull request ${String(number)} in the merge queue`,
      "plan the queue's commit without a further merge, or queue the pull request again",
    );
  // A squash or rebase has the head's changes without descending from it.
  return { ...checkout, ancestors: [...checkout.ancestors, headCommit] };
}

/** No status stays pending, because that would hold up the whole queue. */
export async function reportMergeGroup(context: CiContext, job: CiJob): Promise<Partial<CiJob>> {
  const { result } = job;
  const draft = await readDraft(context, job);
  const blockedBy = draft === undefined ? [] : await draftBlockers(context, draft);
  const blockers = reasonMessages(blockedBy);
  const statuses = draft
    ? await groupStatuses(context, draft, blockers)
    : [status("plan", false, `Refused: ${result?.kind === "refused" ? result.error.message : ""}`)];
  await publish(context, job, { statuses });
  return {
    reported: { state: result?.kind ?? "", details: "" },
    ...(blockers.length > 0 && { blockers, blockedBy }),
    isDone: true,
  };
}

async function groupStatuses(
  context: CiContext,
  { job, isEmpty, headerDigest }: Draft,
  blockers: readonly string[],
): Promise<Status[]> {
  const { apply, reviewStatus } = context.settings;
  const statuses = [
    blockers.length > 0
      ? status("plan", false, `Cannot be applied: ${blockers.join("; ")}`)
      : status("plan", true, (await reviewOf(context, headerDigest)).summary),
  ];
  if (reviewStatus)
    statuses.push(isEmpty ? status("review", true, "No changes to approve") : await ownReviews(context, job));
  if (apply === "before-merge")
    statuses.push(
      status("apply", isEmpty, isEmpty ? "The merge changes nothing" : "The merge has changes that are not applied"),
    );
  return statuses;
}

/** Reviews approve the pull request's own plan. The group's also has the changes of those ahead in the queue. */
async function ownReviews(context: CiContext, job: CiJob): Promise<Status> {
  const pull = await context.forge.pullRequest(job.commit.pullRequest?.number ?? 0);
  const preview = shownPreviews(context, job)
    .filter(({ commit }) => commit.id === pull.headCommit)
    .at(-1);
  // Without ancestors, a pull request that the queue has just merged does not outdate it.
  const draft = await unlessPruned(readDraft(context, preview && { ...preview, ancestors: undefined }));
  if (draft === undefined) return status("review", false, "The pull request shows no plan for its head");
  const outdated = await outdatedBecause(context, draft);
  if (outdated.length > 0) return status("review", false, `The reviewed plan is outdated: ${reasonsLine(outdated)}`);
  const { state, description } = await reviewVerdict(context, draft, pull);
  return status("review", state === "success", description);
}

function status(check: Status["check"], isGood: boolean, description: string): Status {
  return { check, state: isGood ? "success" : "failure", description };
}

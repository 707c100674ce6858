/** `ci plan` for the commit that a merge queue or merge train is about to merge. It gets statuses, and no comment. */
import type { CiPlanRequest } from "../../contract/api/ci/requests.ts";
import { shortCommit } from "../../contract/commit.ts";
import type { PullRequest } from "../forges/forge.ts";
import { inGroups } from "../in-groups.ts";
import { readHeader, sectionFacts } from "../plans/plan-document.ts";
import { reviewOf } from "../plans/plan-review.ts";
import { conflict } from "../request-error.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob, JobResult } from "./ci-log.ts";
import { type Status, publish } from "./publish.ts";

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

/** `inherited` are statuses of the pull request that hold for the group too. */
export async function reportMergeGroup(
  context: CiContext,
  job: CiJob,
  result: JobResult,
  inherited: readonly Status[] = [],
): Promise<Partial<CiJob>> {
  await publish(context, job, { statuses: [...(await groupStatuses(context, result)), ...inherited] });
  return { reported: { state: result.kind, details: "" }, isDone: true };
}

async function groupStatuses(context: CiContext, result: JobResult): Promise<Status[]> {
  if (result.kind === "refused")
    return [{ check: "plan", state: "failure", description: `Refused: ${result.error.message}` }];
  if (result.blockers !== undefined)
    return [{ check: "plan", state: "failure", description: `Cannot be applied: ${result.blockers.join("; ")}` }];
  const plan: Status = {
    check: "plan",
    state: "success",
    description: (await reviewOf(context, result.header)).summary,
  };
  if (context.settings.apply === "after-merge") return [plan];
  const { revisionBody, sections } = await readHeader(context.store, result.header);
  const facts = await inGroups(Object.values(sections), (section) => sectionFacts(context, section));
  return revisionBody === undefined && facts.every(({ operations }) => operations === 0)
    ? [plan, { check: "apply", state: "success", description: "The merge changes nothing" }]
    : [plan, { check: "apply", state: "failure", description: "The merge has changes that are not applied" }];
}

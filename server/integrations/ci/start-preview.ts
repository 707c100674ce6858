/** `ci plan`: plans the merge result of an open pull request without opening a plan. */
import type { CiPlanRequest } from "../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { RequestError, conflict } from "../../base/request-error.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";
import { groupCheckout } from "./merge-group.ts";
import { previewAncestors, previewJob } from "./previews/preview-job.ts";
import { publish } from "./publish.ts";
import { commitLink, newJob, submitJob } from "./submit-job.ts";
import type { Checkout } from "../../../contract/api/ci/commits.ts";
import { shallowClone } from "../../delivery/commits/put-commit.ts";
import type { Repository, NamedCommit } from "../../base/forges/repositories.ts";
import type { PullRequest } from "../../base/forges/forge.ts";

export async function startPreview(context: CiContext, request: CiPlanRequest, actor: string): Promise<CiJob> {
  const { directory, content, pipeline } = request;
  const pull = await context.forge.pullRequest(request.pullRequest);
  const { number, state, headCommit: head } = pull;
  const name = `pull request ${String(number)}`;
  if (state !== "open") throw conflict("ci-outdated", `${name} is ${state}`);
  const isMergeGroup = request.mergeGroup !== undefined || undefined;
  const checkout = isMergeGroup ? await groupCheckout(context, request, pull) : request.checkout;
  // A late job must not replace the comment of a newer commit.
  if (request.head === undefined ? !contains(checkout, head) && checkout.shallow !== true : request.head !== head)
    throw conflict("ci-outdated", `this job is not for ${shortCommit(head)}, the head of ${name}`, "plan that commit");
  const link = commitLink(context, isMergeGroup ? checkout.id : head, pull);
  const job = { ...newJob(context, "plan", directory, link), pipeline, isMergeGroup };
  try {
    await publish(context, job, { statuses: [{ check: "plan", state: "pending", description: "Planning" }] });
  } catch (error) {
    // The result's report sets this status again, and its comment names the problem.
    if (!(error instanceof RequestError)) throw error;
  }
  const commit = () => previewCommit(context, { checkout, directory }, pull);
  const started = isMergeGroup
    ? { ...job, ancestors: previewAncestors(context, job, checkout) }
    : await previewJob(context, job, pull, checkout);
  return submitJob(context, started, { content, checkout, commit, pull, actor, draft: true });
}

/** Checks that a checkout holds what the protected branch will hold after the merge. */
function contains({ id, ancestors }: Checkout, commit: string): boolean {
  return id === commit || ancestors.includes(commit);
}

async function previewCommit(
  { forge, settings: { branch } }: Repository,
  { checkout, directory }: Pick<CiPlanRequest, "checkout" | "directory">,
  { number, baseBranch, headCommit: head }: PullRequest,
): Promise<NamedCommit> {
  const name = `pull request ${String(number)}`;
  if (baseBranch !== branch)
    throw conflict("ci-wrong-branch", `${name} merges into ${baseBranch}; only ${branch} is applied`);
  const has = (commit: string): boolean => contains(checkout, commit);
  const base = await forge.branchHead(branch);
  if (checkout.shallow === true && !(has(base) && has(head)))
    throw shallowClone(`it contains ${branch} and the head of ${name}`);
  if (!has(head))
    throw conflict("ci-outdated", `the checkout does not contain ${shortCommit(head)}, the head of ${name}`);
  const named = { link: { id: checkout.id }, ancestors: checkout.ancestors, shallow: checkout.shallow, authors: [] };
  if (has(base)) return named;

  // The forge does not know a merge that the job made.
  const newer = (await forge.commitsSince(head, base, ".")).map(({ commit }) => commit);
  const changes = await forge.commitsSince(newer.filter(has).at(-1) ?? head, base, directory);
  const lacking = changes.find(({ commit }) => !has(commit));
  if (lacking !== undefined)
    throw conflict(
      "ci-behind",
      `the branch is behind ${branch}: the checkout lacks ${shortCommit(lacking.commit)}, so its plan could undo newer changes`,
      `update the branch, or merge it into ${branch} in the job before tenure ci plan`,
    );
  // One of them may be the last applied commit, although it changed nothing.
  return { ...named, ancestors: [...new Set([...checkout.ancestors, ...newer])] };
}

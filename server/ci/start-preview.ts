/** `ci plan`: plans the merge result of an open pull request without opening a plan. */
import type { CiPlanRequest } from "../../contract/api/ci/requests.ts";
import { shortCommit } from "../../contract/commit.ts";
import { RequestError, conflict } from "../request-error.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";
import { groupCheckout } from "./merge-group.ts";
import { contains, previewCommit } from "./preview-commit.ts";
import { previewJob } from "./previews/preview-job.ts";
import { publish } from "./publish.ts";
import { commitLink, newJob, submitJob } from "./submit-job.ts";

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
  const started = isMergeGroup ? job : await previewJob(context, job, pull, checkout);
  return submitJob(context, started, { content, commit, actor, draft: true });
}

/** `ci plan`: plans the merge result of an open pull request without opening a plan. */
import type { CiPlanRequest } from "../../contract/api/ci/requests.ts";
import { shortCommit } from "../../contract/commit.ts";
import { shallowClone } from "../commits/put-commit.ts";
import { conflict } from "../request-error.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";
import { previewJob } from "./previews/preview-job.ts";
import { publish } from "./publish.ts";
import { commitLink, newJob, submitJob } from "./submit-job.ts";

export async function startPreview(context: CiContext, request: CiPlanRequest, actor: string): Promise<CiJob> {
  const { forge, settings } = context;
  const { checkout, directory, content } = request;
  const pull = await forge.pullRequest(request.pullRequest);
  const { number, state, headCommit: head, baseBranch } = pull;
  const name = `pull request ${String(number)}`;
  if (state !== "open") throw conflict("ci-outdated", `${name} is ${state}`);
  const contains = (commit: string): boolean => checkout.id === commit || checkout.ancestors.includes(commit);
  const lacksHead = `the checkout does not contain ${shortCommit(head)}, the head of ${name}`;
  // A late job must not replace the comment of a newer commit.
  if (request.head === undefined ? !contains(head) && checkout.shallow !== true : request.head !== head)
    throw conflict("ci-outdated", `this job is not for ${shortCommit(head)}, the head of ${name}`, "plan that commit");
  const job = newJob(context, "plan", directory, commitLink(context, head, pull));
  await publish(context, job, { statuses: [{ check: "plan", state: "pending", description: "Planning" }] });
  const commit = async () => {
    const { branch } = settings;
    if (baseBranch !== branch)
      throw conflict("ci-wrong-branch", `${name} merges into ${baseBranch}; only ${branch} is applied`);
    const base = await forge.branchHead(branch);
    if (checkout.shallow === true && !(contains(base) && contains(head)))
      throw shallowClone(`it contains ${branch} and the head of ${name}`);
    if (!contains(head)) throw conflict("ci-outdated", lacksHead);
    if (!contains(base))
      throw conflict(
        "ci-behind",
        `the branch is behind ${branch}: the checkout lacks ${shortCommit(base)}, so its plan could undo newer changes`,
        `update the branch, or merge it into ${branch} in the job before tenure ci plan`,
      );
    return { link: { id: checkout.id }, ancestors: checkout.ancestors, shallow: checkout.shallow, authors: [] };
  };
  return submitJob(context, await previewJob(context, job, pull, checkout), { content, commit, actor, draft: true });
}

/** What an open pull request must satisfy to be applied. A refusal here starts no job, so the comment keeps its plan. */
import type { CiApplyRequest } from "../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../contract/commit.ts";
import type { PullRequest } from "../../base/forges/forge.ts";
import { conflict } from "../../base/request-error.ts";
import type { CiContext } from "./ci-context.ts";
import type { Draft } from "./previews/draft.ts";
import { outdatedBecause } from "./previews/outdated.ts";
import type { ReviewVerdict } from "./reviews/review-verdict.ts";
import { reasonsLine } from "../../../plan/review/reason.ts";
import { heldError, heldRival } from "./applied-pulls.ts";

/** The open pull request that the request names. Undefined if it names none, or a merged one. */
export async function openPull(context: CiContext, request: CiApplyRequest): Promise<PullRequest | undefined> {
  const { forge, settings } = context;
  const { checkout, pullRequest } = request;
  const pull = pullRequest === undefined ? undefined : await forge.pullRequest(pullRequest);
  if (pull === undefined || pull.state === "merged") return undefined;
  const { branch } = settings;
  const { state, baseBranch, headCommit: head } = pull;
  const name = `pull request ${String(pull.number)}`;
  if (state !== "open") throw conflict("ci-outdated", `${name} is ${state}`);
  if (settings.apply !== "before-merge")
    throw conflict(
      "ci-not-merged",
      `${name} is not merged`,
      `merge it, or set apply: before-merge for repository ${settings.name} in config.yaml`,
    );
  if (baseBranch !== branch)
    throw conflict("ci-wrong-branch", `${name} merges into ${baseBranch}; only ${branch} is applied`);
  if ((request.head ?? head) !== head || ![checkout.id, ...checkout.ancestors.slice(0, 2)].includes(head))
    throw conflict("ci-outdated", `this job is not for ${shortCommit(head)}, the head of ${name}`, "apply that commit");
  const base = await forge.branchHead(branch);
  if (!(await forge.descendsFrom(head, base)))
    throw conflict("ci-behind", `${name} is behind ${branch}: it lacks ${shortCommit(base)}`, "update the branch");
  return pull;
}

export async function requireReviewed(
  context: CiContext,
  draft: Draft | undefined,
  verdict: ReviewVerdict | undefined,
): Promise<void> {
  if (draft === undefined || verdict === undefined)
    throw conflict(
      "ci-not-reviewed",
      "the pull request shows no plan for its head",
      "run tenure ci plan, and have it reviewed",
    );
  const rival = await heldRival(context, draft);
  if (rival !== undefined) throw await heldError(context, rival);
  const outdated = await outdatedBecause(context, draft);
  if (outdated.length > 0)
    throw conflict(
      "ci-not-reviewed",
      `the pull request's plan is outdated: ${reasonsLine(outdated)}`,
      "repeat tenure ci plan",
    );
  if (verdict.state !== "success")
    throw conflict(
      "ci-not-reviewed",
      [`${verdict.description}.`, ...verdict.notes].join(" "),
      "repeat this job after the review",
    );
}

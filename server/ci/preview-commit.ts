/** Checks that a checkout holds what the protected branch will hold after the merge. */
import type { CiPlanRequest } from "../../contract/api/ci/requests.ts";
import type { Checkout } from "../../contract/api/ci/commits.ts";
import { shortCommit } from "../../contract/commit.ts";
import { type NamedCommit, shallowClone } from "../commits/put-commit.ts";
import type { Repository } from "../commits/repositories.ts";
import type { PullRequest } from "../forges/forge.ts";
import { conflict } from "../request-error.ts";

export function contains({ id, ancestors }: Checkout, commit: string): boolean {
  return id === commit || ancestors.includes(commit);
}

export async function previewCommit(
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

/** A merge queue can push several pull requests at once. Reviews approve the change of one, so each needs its own plan. */
import type { CiMergesRequest } from "../../../contract/api/ci/requests.ts";
import type { CommitLink } from "../../../contract/commit.ts";
import { ancestorsAmong, appliedCommits, applyJobs } from "./branch-history.ts";
import type { CiContext } from "./ci-context.ts";
import { commitLink } from "./submit-job.ts";

/** Oldest first. A repeated job does not go back behind a commit that is applied or has a job. */
export async function earlierMerges(
  context: CiContext,
  { directory, commits }: CiMergesRequest,
): Promise<CommitLink[]> {
  const { forge, settings } = context;
  // An earlier commit would undo a later pull request that is applied already.
  if (settings.apply === "before-merge") return [];
  const [applied, jobs] = [new Set(appliedCommits(context, directory)), applyJobs(context, directory)];
  const isAhead = async (id: string): Promise<boolean> =>
    !applied.has(id) && (await ancestorsAmong(context, id, [...applied])).length === applied.size;
  const merges = new Map<number, CommitLink>();
  for (const id of commits) {
    const pull = await forge.mergedPullRequest(id);
    if (pull !== undefined && !merges.has(pull.number)) {
      if (!(await isAhead(id))) break;
      merges.set(pull.number, commitLink(context, id, pull));
    }
    if (jobs.some(({ commit }) => commit.id === id)) break;
  }
  return [...merges.values()].filter(({ id }) => id !== commits[0]).reverse();
}

/** A merge queue can push several pull requests at once. Reviews approve the change of one, so each needs its own plan. */
import type { CiMergesRequest } from "../../contract/api/ci/requests.ts";
import type { CommitLink } from "../../contract/commit.ts";
import { appliedTo } from "../commits/origins.ts";
import { unlessMissing } from "../forges/forge-error.ts";
import type { CiContext } from "./ci-context.ts";
import { commitLink, originOf } from "./submit-job.ts";

/** Oldest first. A repeated job does not go back behind a commit that is applied or has a job. */
export async function earlierMerges(
  context: CiContext,
  { directory, commits }: CiMergesRequest,
): Promise<CommitLink[]> {
  const { forge, settings, store, log } = context;
  // An earlier commit would undo a later pull request that is applied already.
  if (settings.apply === "before-merge") return [];
  const applied = appliedTo(store, [originOf(context, directory)]);
  const jobs = log.table.jobs.filter(
    (job) => job.kind === "apply" && job.repository === settings.name && job.directory === directory,
  );
  const isAhead = async (id: string): Promise<boolean> => {
    for (const { commit } of applied)
      if (commit === id || (await unlessMissing(forge.descendsFrom(id, commit))) !== true) return false;
    return true;
  };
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

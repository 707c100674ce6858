/** A merged procedure that has not started ends when a later commit deletes or changes its files. */
import type { CiApplyRequest } from "../../../contract/api/ci/requests.ts";
import { laterCommitText, supersede, supersededText } from "../../commits/superseded.ts";
import { isUndecided } from "../../plans/plan-views.ts";
import { ancestorsAmong } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { type Attempt, attemptOf, attemptText, procedureDigest, procedureJobs } from "./procedure-jobs.ts";

type Content = CiApplyRequest["content"];

/** For the comment of a preview. */
export async function droppedNotes(context: CiContext, job: CiJob, content: Content): Promise<readonly string[]> {
  const open = (await droppedAttempts(context, job, content)).filter(({ view }) => view && isUndecided(view));
  return open.map((each) => `Merging cancels procedure ${each.job.procedure?.name ?? ""}: ${attemptText(each)}.`);
}

export async function endDroppedProcedures(context: CiContext, job: CiJob, content: Content): Promise<void> {
  if (job.isOffBranch) return;
  const dropped = await droppedAttempts(context, job, content);
  const commits = dropped.map((each) => each.job.commit.id);
  const ancestors = await ancestorsAmong(context, job.commit.id, commits);
  const earlier = dropped.filter((each) => ancestors.includes(each.job.commit.id));
  await endAttempts(context, earlier, laterCommitText(job.commit.id));
}

/** The report of each job then withdraws its plan. */
export async function endAttempts({ store }: CiContext, attempts: readonly Attempt[], reason: string): Promise<void> {
  for (const { view, hasRun } of attempts)
    if (view !== undefined && !hasRun && supersededText(store, view) === undefined)
      await supersede(store, view, reason);
}

/** Files that could not be read may lack any procedure. */
async function droppedAttempts(context: CiContext, job: CiJob, content: Content): Promise<readonly Attempt[]> {
  const kept = "problem" in content ? [] : (content.procedures ?? []).map(procedureDigest);
  const dropped = procedureJobs(context).filter(
    ({ directory, commit, procedure, isBeforeMerge, isDone }) =>
      directory === job.directory &&
      commit.id !== job.commit.id &&
      (isBeforeMerge ?? isDone) === undefined &&
      !kept.includes(procedure?.digest ?? ""),
  );
  return Promise.all(dropped.map((each) => attemptOf(context, each)));
}

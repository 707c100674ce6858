/** A merged procedure that has not started ends when a later commit deletes or changes its files. */
import type { CiApplyRequest, CiContent } from "../../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { supersede, supersedeUnstored, supersededText } from "../../../delivery/commits/superseded.ts";
import { planOfSubmission } from "../../../base/new-id.ts";
import { decide } from "../../../delivery/plans/decisions/decide.ts";
import { RequestError } from "../../../base/request-error.ts";
import { ancestorsAmong } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { type Attempt, attemptOf, attemptText, procedureDigest, procedureJobs } from "./procedure-jobs.ts";
import { isUndecided } from "../../../../plan/lifecycle/change.ts";

type Content = CiApplyRequest["content"];

/** For the comment of a preview. */
export async function droppedNotes(context: CiContext, job: CiJob, content: CiContent): Promise<readonly string[]> {
  const dropped = missingJobs(context, job, content);
  return cancelNotes(await Promise.all(dropped.map((each) => attemptOf(context, each))));
}

export function cancelNotes(attempts: readonly Attempt[]): readonly string[] {
  return attempts
    .filter(({ view, hasRun }) => view !== undefined && isUndecided(view) && !hasRun)
    .map((each) => `Merging cancels procedure ${each.job.procedure?.name ?? ""}: ${attemptText(each)}.`);
}

/** Returns the notes for the job's comment. */
export async function endDroppedProcedures(
  context: CiContext,
  job: CiJob,
  content: Content,
): Promise<readonly string[]> {
  if (job.isOffBranch) return [];
  const { id } = job.commit;
  const dropped: Attempt[] = [];
  for (const each of missingJobs(context, job, content)) {
    if ((await ancestorsAmong(context, id, [each.commit.id])).length === 0) continue;
    if ("problem" in content && !(await hasChangedFiles(context, each, id))) continue;
    dropped.push(await attemptOf(context, each));
  }
  return endAttempts(context, dropped, `the later commit ${shortCommit(id)} deletes or changes its files`);
}

/** Returns the notes for the comment of the job that ends them. */
export async function endAttempts(
  context: CiContext,
  attempts: readonly Attempt[],
  reason: string,
): Promise<readonly string[]> {
  const notes: string[] = [];
  for (const attempt of attempts) {
    const { job } = attempt;
    const name = `procedure ${job.procedure?.name ?? ""}`;
    const plan = await (job.result === undefined ? endPlanning(context, job, reason) : end(context, attempt, reason));
    const { view } = await attemptOf(context, job);
    if (view?.state === PlanState.applying)
      notes.push(`Warning: this commit does not stop ${name}. To stop it, run: tenure plan cancel ${view.plan.plan}`);
    else if (plan !== undefined) notes.push(`This commit cancels ${name}: plan ${plan}.`);
  }
  return notes;
}

/** Returns its plan, if that was waiting or held. It is withdrawn at once, because its window may be about to open. */
async function end(context: CiContext, { view, hasRun }: Attempt, reason: string): Promise<string | undefined> {
  const { store } = context;
  if (view === undefined || hasRun || supersededText(store, view) !== undefined) return undefined;
  await supersede(store, view, reason);
  if (!isUndecided(view)) return undefined;
  const { plan, author: actor } = view.plan;
  try {
    await decide(context, plan, { name: "withdraw", args: { actor, comment: supersededText(store, view) } });
  } catch (error) {
    // It has just started, or no worker answers. The report of its job withdraws it if it still waits.
    if (!(error instanceof RequestError)) throw error;
  }
  return plan;
}

/** No review approves a superseded plan, and the report of its job withdraws it. */
async function endPlanning({ store }: CiContext, job: CiJob, reason: string): Promise<string | undefined> {
  const plan = planOfSubmission(job.submission ?? "") ?? "";
  const stored = await store.plan(plan);
  if (stored !== undefined && !isUndecided(stored)) return undefined;
  await supersedeUnstored(store, plan, reason, new Date(job.created));
  return plan;
}

/** The unfinished jobs of merged procedures that the content lacks. Files that could not be read lack all. */
function missingJobs(context: CiContext, job: CiJob, content: Content): readonly CiJob[] {
  const kept = "problem" in content ? [] : (content.procedures ?? []).map(procedureDigest);
  return procedureJobs(context).filter(
    ({ directory, commit, procedure, isBeforeMerge, isDone }) =>
      directory === job.directory &&
      commit.id !== job.commit.id &&
      (isBeforeMerge ?? isDone) === undefined &&
      !kept.includes(procedure?.digest ?? ""),
  );
}

async function hasChangedFiles({ forge }: CiContext, earlier: CiJob, commit: string): Promise<boolean> {
  for (const path of earlier.procedure?.files ?? [earlier.directory])
    if ((await forge.commitsSince(earlier.commit.id, commit, path)).length > 0) return true;
  return false;
}

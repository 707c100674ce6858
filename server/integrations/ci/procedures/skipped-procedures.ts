/** If the job of a procedure's commit was refused or never ran, no later job runs the procedure. Each one warns of it. */
import type { CiProcedure } from "../../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { ancestorsAmong, applyJobs } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { attemptOf, procedureDigest, procedureJobs } from "./procedure-jobs.ts";

/** Whether these files have started, or a job has submitted them since they were merged. */
export async function wasSubmitted(context: CiContext, procedure: CiProcedure): Promise<boolean> {
  const digest = procedureDigest(procedure);
  for (const job of procedureJobs(context).filter((each) => each.procedure?.digest === digest)) {
    if (job.reported?.state === PlanState.applied || (await attemptOf(context, job)).hasStarted) return true;
    if (job.isOffBranch) continue;
    if ((await ancestorsAmong(context, job.commit.id, [procedure.changedBy])).length > 0) return true;
  }
  return false;
}

export function skippedProcedures(
  context: CiContext,
  { directory }: CiJob,
  skipped: readonly CiProcedure[],
): NonNullable<CiJob["skippedProcedures"]> {
  const refused = applyJobs(context, directory).filter(
    ({ result, isOffBranch }) => result?.kind === "refused" && !isOffBranch,
  );
  return skipped.map(({ file: { name }, changedBy: id }) => {
    const own = refused.filter(({ procedureFiles }) => procedureFiles?.includes(name)).at(-1);
    return { file: name, commit: own?.commit ?? { id, url: context.forge.commitUrl(id) } };
  });
}

export function skippedWarnings({ skippedProcedures: skipped = [] }: CiJob): readonly string[] {
  return skipped.map(
    ({ file, commit }) =>
      `Warning: no job has run procedure ${file} of commit ${shortCommit(commit.id)}. ` +
      "To run it, change that file in a new pull request. Otherwise delete its files.",
  );
}

/** Starts the draft or the plan of a job's procedure. */
import type { CiContent } from "../../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../../contract/commit.ts";
import type { PlanLink } from "../../../../contract/workflows.ts";
import { draftProcedure, submitProcedure } from "../../../delivery/procedures/start-procedure.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, pullKey } from "../ci-log.ts";
import type { ChosenProcedure } from "./choose-procedure.ts";
import { cancelNotes, endAttempts } from "./dropped-procedures.ts";
import { type DirectoryPut, requireOnlyProcedure } from "./only-procedure.ts";
import { otherRunWarnings } from "./other-runs.ts";
import { type Attempt, attemptText, procedureRefusal } from "./procedure-jobs.ts";
import { isUndecided } from "../../../../plan/lifecycle/change.ts";

type Options = CiContent["options"];

interface ProcedureStart extends DirectoryPut {
  /** With the terms of the pull request. */
  readonly options: Options;
  readonly jobOptions: Options;
  readonly follows: PlanLink | undefined;
}

/** Returns what the job keeps of it. Error: `ci-procedure`. */
export async function startJobProcedure(
  context: CiContext,
  job: CiJob,
  chosen: ChosenProcedure,
  start: ProcedureStart,
): Promise<Partial<CiJob>> {
  const { name, digest, startedBy, attempts } = chosen;
  const { actor, follows } = start;
  const request = { file: chosen.files.file, files: chosen.files.files, ...procedureOptions(start) };
  await requireOnlyProcedure(context, job, chosen.files, start);
  if (startedBy !== undefined) {
    const { procedure, submission, result } = startedBy;
    return { procedure, submission, result, notes: [] };
  }
  for (const attempt of attempts) refuseReplacing(job, attempt);
  const warnings = await otherRunWarnings(context.store, name);
  if (job.kind === "plan") {
    const draft = await draftProcedure(context, request, actor);
    const notes = cancelNotes(attempts.filter((each) => pullKey(each.job) !== pullKey(job)));
    const procedure = { name, digest, request: draft.request };
    return { procedure, submission: draft.submission, procedureNotes: [...warnings, ...notes] };
  }
  const commit = { link: job.commit, authors: job.authors };
  const { submission } = await submitProcedure(context, request, actor, { commit, follows });
  const replaced = attempts.filter(({ view }) => view?.plan.plan !== follows?.plan);
  const reason = `commit ${shortCommit(job.commit.id)} has a procedure of the same name`;
  const notes = await endAttempts(context, replaced, reason);
  const files = [request.file, ...request.files].map((each) => each.name);
  return { procedure: { name, digest, files }, submission, procedureNotes: [...warnings, ...notes] };
}

/** Only a merge in its own directory may cancel a merged procedure that waits. */
function refuseReplacing(job: CiJob, attempt: Attempt): void {
  const { job: earlier, view } = attempt;
  if (view === undefined || !isUndecided(view) || earlier.isOffBranch || earlier.isBeforeMerge) return;
  const isUnmerged = job.kind === "apply" && job.isOffBranch === true && job.commit.id !== earlier.commit.id;
  if (earlier.directory === job.directory && !isUnmerged) return;
  throw procedureRefusal(
    `a procedure of this name was merged in ${earlier.directory}, and has ${attemptText(attempt)}`,
    `give this one another name, or run: tenure plan cancel ${view.plan.plan}`,
  );
}

/** The job's own policy and rollout are meant for its puts. */
function procedureOptions({ options, jobOptions }: ProcedureStart): Options {
  const statesPerDevice = options.policy === "per-device" && jobOptions.policy !== "per-device";
  if (statesPerDevice || options.rollout !== jobOptions.rollout)
    throw procedureRefusal(
      "a procedure has neither a rollout nor the policy per-device",
      "remove them from the tenure block; to change one device at a time, use each",
    );
  return { ...options, rollout: undefined };
}

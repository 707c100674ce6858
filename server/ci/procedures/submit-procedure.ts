/** Starts the draft or the plan of a job's procedure. */
import type { CiContent } from "../../../contract/api/ci/requests.ts";
import { shortCommit } from "../../../contract/commit.ts";
import type { PlanLink } from "../../../contract/workflows.ts";
import { draftProcedure, submitProcedure } from "../../procedures/start-procedure.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import type { ChosenProcedure } from "./choose-procedure.ts";
import { endAttempts } from "./dropped-procedures.ts";
import { type DirectoryPut, requireOnlyProcedure } from "./only-procedure.ts";
import { procedureRefusal } from "./procedure-jobs.ts";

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
  if (job.kind === "plan") {
    const draft = await draftProcedure(context, request, actor);
    return { procedure: { name, digest, request: draft.request }, submission: draft.submission };
  }
  const commit = { link: job.commit, authors: job.authors };
  const { submission } = await submitProcedure(context, request, actor, { commit, follows });
  const replaced = attempts.filter(({ view }) => view?.plan.plan !== follows?.plan);
  await endAttempts(context, replaced, `commit ${shortCommit(job.commit.id)} has a procedure of the same name`);
  return { procedure: { name, digest }, submission };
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

/** Decides which procedure a job runs: one that its own commits add or change, and that has not run. */
import type { CiContent, CiProcedure } from "../../../../contract/api/ci/requests.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { readProcedure } from "../../../../services/procedures/read-procedure.ts";
import { RequestError } from "../../../base/request-error.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, pullKey } from "../ci-log.ts";
import {
  type Attempt,
  attemptOf,
  attemptText,
  procedureDigest,
  procedureJobs,
  procedureRefusal,
} from "./procedure-jobs.ts";

export interface ChosenProcedure {
  readonly files: CiProcedure;
  readonly name: string;
  readonly digest: string;
  /** The earlier ones of this name. */
  readonly attempts: readonly Attempt[];
  /** The job that started it for the same pull request. This job only reports that plan. */
  readonly startedBy?: CiJob | undefined;
}

/** A copy that keeps the name would take the place of its original. */
function refuseSharedName(procedure: CiProcedure, all: readonly CiProcedure[]): void {
  const name = nameOf(procedure);
  const other = all.find((each) => each !== procedure && nameOf(each) === name);
  if (name === undefined || other === undefined) return;
  const files = `${procedure.file.name} and ${other.file.name}`;
  throw procedureRefusal(`${files} both have the name ${name}`, "give the new one another name");
}

function nameOf({ file }: CiProcedure): string | undefined {
  const document = readProcedure(file.name, file.text);
  return document.kind === "ok" ? document.value.name : undefined;
}

/** Without `chosen`, the job puts its directory. Error: `ci-procedure`. */
export async function chooseProcedure(
  context: CiContext,
  job: CiJob,
  changed: readonly CiProcedure[],
  { procedures = [] }: CiContent,
): Promise<{ readonly chosen: ChosenProcedure | undefined; readonly notes: readonly string[] }> {
  const open: ChosenProcedure[] = [];
  const notes: string[] = [];
  for (const files of changed) {
    refuseSharedName(files, procedures);
    const procedure = await withAttempts(context, files);
    const twin = startedTwin(procedure);
    if (twin === undefined) open.push(procedure);
    else if (isUnfinishedOwn(job, twin)) open.push({ ...procedure, startedBy: twin.job });
    else notes.push(skippedNote(job, procedure.name, twin));
  }
  if (open.length > 1)
    throw procedureRefusal(
      `only one procedure can run at a time, and these are new or changed: ${namesText(open.map(({ files }) => files.file.name))}`,
      "give each a pull request of its own",
    );
  const [chosen] = open;
  if (job.kind === "apply" && chosen?.startedBy === undefined) await refuseAbandoning(context, job);
  return { chosen, notes };
}

/** A push that deletes or renames a started procedure must not turn its pull request green. */
async function refuseAbandoning(context: CiContext, job: CiJob): Promise<void> {
  for (const earlier of procedureJobs(context).filter((each) => pullKey(each) === pullKey(job))) {
    const { view, hasRun } = await attemptOf(context, earlier);
    if (view === undefined || !hasRun || view.state === PlanState.applied) continue;
    throw procedureRefusal(
      `this pull request no longer has procedure ${earlier.procedure?.name ?? ""}, but its plan ${view.plan.plan} is ${view.state}`,
      `finish that plan or go back, then repeat this job: tenure plan show ${view.plan.plan}`,
    );
  }
}

async function withAttempts(context: CiContext, files: CiProcedure): Promise<ChosenProcedure> {
  const document = readProcedure(files.file.name, files.file.text);
  if (document.kind === "error") {
    const { diagnostics } = document;
    throw new RequestError(400, { code: "Refused", message: "the procedure is invalid", diagnostics });
  }
  const { name } = document.value;
  const attempts: Attempt[] = [];
  for (const each of procedureJobs(context))
    if (each.procedure?.name === name) attempts.push(await attemptOf(context, each));
  return { files, name, digest: procedureDigest(files), attempts };
}

/** The attempt that started the same files. Error: `ci-procedure` if other files have run under the name. */
function startedTwin({ files, name, digest, attempts }: ChosenProcedure): Attempt | undefined {
  const twin = attempts.filter(({ job, hasStarted }) => hasStarted && job.procedure?.digest === digest).at(-1);
  const other = attempts.find(({ hasRun }) => hasRun);
  if (twin !== undefined || other === undefined) return twin;
  refusePlanning(name, other);
  throw procedureRefusal(
    `${files.file.name} or a file of its steps was changed, but procedure ${name} has already run as ${attemptText(other)}`,
    "to run it again, give it another name; otherwise restore or delete its files",
  );
}

/** Error: `ci-procedure`, if the job would turn green although the procedure is not applied. */
function skippedNote(job: CiJob, name: string, twin: Attempt): string {
  const isApplied = (twin.view?.state ?? twin.job.reported?.state) === PlanState.applied;
  const isOwnPreview = job.kind === "plan" && pullKey(twin.job) === pullKey(job);
  if (isApplied || isOwnPreview) return `Procedure ${name} does not run again. It ran as ${attemptText(twin)}.`;
  refusePlanning(name, twin);
  throw procedureRefusal(
    `procedure ${name} runs only once, and was submitted as ${attemptText(twin)}`,
    "continue or refresh that plan, or give the procedure another name",
  );
}

function refusePlanning(name: string, { job }: Attempt): void {
  if (job.result === undefined)
    throw procedureRefusal(`job ${job.id} is still planning procedure ${name}`, "repeat this job after that one");
}

/** A put of the directory would report success for it. */
function isUnfinishedOwn(job: CiJob, { job: earlier, view }: Attempt): boolean {
  const isUnfinished = view !== undefined && view.state !== PlanState.applied;
  return isUnfinished && job.kind === "apply" && pullKey(earlier) === pullKey(job);
}

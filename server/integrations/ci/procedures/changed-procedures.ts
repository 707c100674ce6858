/** Finds the procedures that a job's own commits add or change, and those of earlier commits that never got a plan. */
import type { Checkout } from "../../../../contract/api/ci/commits.ts";
import type { CiContent, CiProcedure } from "../../../../contract/api/ci/requests.ts";
import { shallowClone } from "../../../delivery/commits/put-commit.ts";
import type { PullRequest } from "../../../base/forges/forge.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, pullKey } from "../ci-log.ts";
import { wasSubmitted } from "./skipped-procedures.ts";

interface JobCommits {
  readonly pull: PullRequest | undefined;
  readonly checkout: Checkout;
}

/** Only an apply job has `skipped` ones. Error: `shallow-clone`. */
export async function changedProcedures(
  context: CiContext,
  job: CiJob,
  { procedures = [] }: CiContent,
  commits: JobCommits,
): Promise<Readonly<Record<"changed" | "skipped", readonly CiProcedure[]>>> {
  if (procedures.length === 0) return { changed: [], skipped: [] };
  // Its oldest commit seems to add every file.
  if (commits.checkout.shallow === true) throw shallowClone("a procedure is new");
  const isOwn = await ownTest(context, job, commits);
  const changed = procedures.filter(isOwn);
  const skipped: CiProcedure[] = [];
  const others = job.kind === "apply" ? procedures.filter((each) => !isOwn(each)) : [];
  for (const procedure of others) {
    if (await wasSubmitted(context, procedure)) continue;
    if (await isRebased(context, job, commits.pull, procedure)) changed.push(procedure);
    else skipped.push(procedure);
  }
  return { changed, skipped };
}

async function ownTest(
  { forge, log }: CiContext,
  job: CiJob,
  { pull, checkout }: JobCommits,
): Promise<(procedure: CiProcedure) => boolean> {
  const commits = pull === undefined ? [] : await forge.commits(pull.number);
  const own = new Set([checkout.id, ...commits.map(({ commit }) => commit)]);
  // A rebase gives the commits new hashes. The preview knew the old ones, and so did an earlier job of the merge.
  const ids = job.kind === "apply" ? [pull?.headCommit, job.commit.id] : [];
  const known = log.table.jobs
    .filter((each) => ids.includes(each.commit.id) && pullKey(each) === pullKey(job))
    .flatMap(({ procedureFiles = [] }) => procedureFiles);
  return ({ file, changedBy }) => own.has(changedBy) || known.includes(file.name);
}

/** Whether the pull request changed it in a commit that the merge has rewritten. */
async function isRebased(
  { forge }: CiContext,
  job: CiJob,
  pull: PullRequest | undefined,
  { file, files }: CiProcedure,
): Promise<boolean> {
  if (pull === undefined) return false;
  for (const { name } of [file, ...files])
    if ((await forge.commitsSince(job.commit.id, pull.headCommit, name)).length > 0) return true;
  return false;
}

/** The origins that have a put, a plan, a CI job or an entry in `config.yaml`. */
import { posix } from "node:path";
import type { OriginFiles } from "../../../graph/access/origin-files-log.ts";
import type { AppliedCommit } from "../../../graph/access/origin-log.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import type { CiJob } from "../ci/ci-log.ts";
import type { Repository } from "../../base/forges/repositories.ts";
import { revisionCommit } from "../../intent/history/revision-people.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { committedRevision } from "../../base/stored/stored-plan.ts";
import { devicesLacking, unresolvedPartialPlans } from "../../inventory/transactions/unfinished-plans.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { lastPutOf, putOrigins } from "../../delivery/commits/put-origins.ts";
import { filesOf } from "../../delivery/commits/record-files.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { OUTSTANDING_BY_ORIGIN } from "../../base/stored/groups/groupings.ts";
import { inGroups } from "../../base/in-groups.ts";
import { type CommitPlan, currentPlans } from "./origin-plans.ts";

export interface KnownOrigin {
  readonly origin: string;
  readonly repository: Repository | undefined;
  readonly applied: AppliedCommit | undefined;
  readonly files: OriginFiles | undefined;
  /** The revision after its last put, with or without a commit. */
  readonly lastPut: number | undefined;
  /** Its apply jobs, oldest first. */
  readonly jobs: readonly CiJob[];
  /** See `currentPlans`. */
  readonly plans: readonly CommitPlan[];
  /** Partial plans of a commit whose origin cannot be read. */
  readonly damaged: readonly string[];
}

export async function knownOrigins(context: RequestContext, all: readonly CiJob[]): Promise<readonly KnownOrigin[]> {
  const { store, repositories } = context;
  const damaged: string[] = [];
  for (const view of await unresolvedPartialPlans(store)) {
    const { commit } = await planSubject(context, view.plan);
    if (commit === undefined && (await hasUnsentCommit(context, view))) damaged.push(view.plan.plan);
  }
  const jobs = grouped(
    all.filter(({ kind, result }) => kind === "apply" || result?.kind === "planned"),
    ({ repository, directory }) => posix.join(repository, directory),
  );
  const names = new Set([
    ...(await putOrigins(store)),
    ...(await plansBy(context, OUTSTANDING_BY_ORIGIN)).keys(),
    ...jobs.keys(),
    ...repositories.flatMap(({ settings: { name, directories = [] } }) =>
      directories.map((each) => posix.join(name, each)),
    ),
  ]);
  const known = await inGroups(sortNaturally(names, String), async (origin) => {
    const applied = store.origins.table.find((each) => each.origin === origin);
    return {
      origin,
      repository: repositories.find(({ settings }) => isAtOrBelow(origin, settings.name)),
      applied,
      damaged,
      files: applied && filesOf(store, applied),
      lastPut: lastPutOf(store, origin),
      jobs: (jobs.get(origin) ?? []).filter(({ kind }) => kind === "apply"),
      plans: await currentPlans(context, origin, applied?.commit),
    };
  });
  const services = known.every(isAllowed) ? [] : await store.services();
  return known.filter(
    (each) => isAllowed(each) || services.some(({ details }) => isAtOrBelow(details?.origin ?? "", each.origin)),
  );
}

async function hasUnsentCommit({ store }: RequestContext, view: PlanView): Promise<boolean> {
  const revision = await committedRevision(store, view);
  if (revision === undefined || revisionCommit(await store.revision(revision)) === undefined) return false;
  return (await devicesLacking(store, view))?.length !== 0;
}

/** False for a directory that CI may no longer apply, such as one that was renamed. */
function isAllowed({ origin, repository }: KnownOrigin): boolean {
  const { name = "", directories } = repository?.settings ?? {};
  return directories?.some((each) => isAtOrBelow(origin, posix.join(name, each))) ?? true;
}

export function mergedJobs({ jobs }: KnownOrigin): readonly CiJob[] {
  return jobs.filter(({ isBeforeMerge, isOffBranch }) => !isBeforeMerge && !isOffBranch);
}

/** The commit from which the branch is compared. */
export function baseCommit(known: KnownOrigin): string | undefined {
  return known.applied?.commit ?? mergedJobs(known)[0]?.commit.id;
}

/** The number of the pull request, if the commit is a head that had a job before its merge. */
export function earlyPull({ jobs }: KnownOrigin, id: string | undefined): number | undefined {
  return jobs.find(({ commit, isBeforeMerge }) => isBeforeMerge === true && commit.id === id)?.commit.pullRequest
    ?.number;
}

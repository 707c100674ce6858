/** The commits of an origin that the network lacks: from its plans, its CI jobs and the last reading of its branch. */
import type { UnappliedCommit } from "../../../contract/api/system/origins.ts";
import type { CommitHistory, CommitLink } from "../../../contract/commit.ts";
import { OPEN_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";
import type { CiJob } from "../ci/ci-log.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { planOfSubmission } from "../../base/new-id.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { devicesLacking } from "../../inventory/transactions/unfinished-plans.ts";
import { type BranchReading, listedCommits } from "./branch-readings.ts";
import { type KnownOrigin, earlyPull, mergedJobs } from "./known-origins.ts";
import { stillUnsent } from "../../delivery/commits/record-files.ts";
import { lastPlanOf } from "./origin-plans.ts";
import { followsEvent } from "../../../graph/clock/event-order.ts";
import { openedAt } from "../../../graph/plans/plan-view.ts";
import { separateMerges } from "../../delivery/commits/separate/separate-commits.ts";
import { planChain } from "../ci/plan-chain.ts";

export async function unappliedCommits(
  context: CacheContext,
  known: KnownOrigin,
  reading: BranchReading | undefined,
): Promise<readonly UnappliedCommit[]> {
  const tried = (await triedCommits(context, known)).filter(({ id }) => reading?.onBranch.get(id) !== false);
  const titles = new Map(listedCommits(known, reading).map(({ commit, title }) => [commit, title]));
  const listed = [...titles.keys()].map((id) => ({ id, url: known.repository?.forge.commitUrl(id) }));
  const all = new Map((await onlyDesired(context.store, known)).map((each) => [each.commit.id, each]));
  const separate = new Set(separateMerges(context.store, known.origin).map(({ commit }) => commit.link.id));
  // Before the first applied commit, the branch is read from the first job on.
  const isPassed = ({ id }: CommitLink): boolean => !titles.has(id) && separate.has(id);
  for (const commit of [...(known.applied ? tried.filter(isPassed) : tried.slice(0, 1)), ...listed, ...tried])
    if (!all.has(commit.id)) all.set(commit.id, await lastAttempt(context, known, commit));
  for (const job of procedureJobs(known).values())
    if (wasApplied(job)) all.delete(job.commit.id);
    else if (isPending(job)) all.set(job.commit.id, await lastAttempt(context, known, job.commit));
  for (const commit of skippedCommits(known)) all.set(commit.id, await lastAttempt(context, known, commit));
  return [...all.values()].map((each) => ({
    ...each,
    title: each.commit.pullRequest?.title ?? titles.get(each.commit.id),
  }));
}

/** Those with a job or a plan since the applied one, and those that it left out. */
export async function triedCommits(context: CacheContext, known: KnownOrigin): Promise<readonly CommitLink[]> {
  const separate = separateMerges(context.store, known.origin).map(({ commit }) => commit.link);
  return [...separate, ...jobCommits(known), ...(await plannedCommits(context, known))];
}

/** The merged commits whose first job came after that of the applied one. */
function jobCommits(known: KnownOrigin): readonly CommitLink[] {
  const { applied, files, jobs } = known;
  const position = jobs.findIndex(({ commit }) => commit.id === applied?.commit);
  const isEarlier = (job: CiJob, index: number): boolean => {
    if (position >= 0) return index <= position;
    if (files === undefined) return applied !== undefined;
    // Equal numbers, or those that earlier releases omit, leave only the times.
    if (job.createdAfter === undefined || files.after === undefined || job.createdAfter === files.after)
      return job.created <= files.time;
    return job.createdAfter < files.after;
  };
  const earlier = new Set(
    jobs.flatMap((job, index) => (isEarlier(job, index) || wasApplied(job) ? job.commit.id : [])),
  );
  const early = earlyPull(known, applied?.commit);
  // The merge of an applied head counts only if its job does not find it applied.
  const isExpected = ({ commit, result }: CiJob): boolean =>
    early !== undefined && commit.pullRequest?.number === early && result === undefined;
  return mergedJobs(known).flatMap((job) => (earlier.has(job.commit.id) || isExpected(job) ? [] : job.commit));
}

/** The newest of each merged commit. Such a commit changes no service, and no later one applies its procedure. */
function procedureJobs(known: KnownOrigin): ReadonlyMap<string, CiJob> {
  return new Map(mergedJobs(known).flatMap((job) => (job.procedure === undefined ? [] : [[job.commit.id, job]])));
}

/** Those whose procedures no job has submitted, according to the newest job that was not refused at once. */
function skippedCommits(known: KnownOrigin): readonly CommitLink[] {
  const newest = mergedJobs(known)
    .filter(({ submission }) => submission !== undefined)
    .at(-1);
  return newest?.skippedProcedures?.map(({ commit }) => commit) ?? [];
}

function isPending({ reported, isDone }: CiJob): boolean {
  return isDone !== true && OPEN_PLAN_STATES.some((state) => state === reported?.state);
}

function wasApplied({ reported }: CiJob): boolean {
  return reported?.state === PlanState.applied;
}

const DESCENTS: CacheKind<{ readonly descends: boolean }> = { name: "commit-descents", bytes: () => 0 };

/** The commits of plans that follow the applied commit, or replace it. */
async function plannedCommits(
  context: CacheContext,
  { origin, plans, applied }: KnownOrigin,
): Promise<readonly CommitLink[]> {
  const { store, caches } = context;
  const found: CommitLink[] = [];
  for (const id of new Set(plans.map(({ commit }) => commit.link.id))) {
    const last = await lastPlanOf(context, origin, id);
    if (last === undefined || last.view.state === PlanState.withdrawn) continue;
    const { link, history, overrides = [], unmerged } = last.commit;
    if (unmerged || id === applied?.commit) continue;
    const { descends } = await caches.load(DESCENTS, `${history} ${applied?.commit ?? ""}`, async () => {
      const read = await unlessPruned(sharedDocument<CommitHistory>((each) => store.documents.getText(each), history));
      return { descends: applied === undefined || read?.ancestors.includes(applied.commit) === true };
    });
    if (descends || overrides.includes(applied?.commit ?? "")) found.push(link);
  }
  return found;
}

async function lastAttempt(
  context: CacheContext,
  { origin, jobs }: KnownOrigin,
  link: CommitLink,
): Promise<UnappliedCommit> {
  const job = jobs.filter(({ commit }) => commit.id === link.id).at(-1);
  const { view, commit: planned } = (await lastPlanOf(context, origin, link.id)) ?? {};
  const known = { commit: job?.commit ?? planned?.link ?? link, job: job?.id };
  const procedure = job?.procedure && (await planChain(context.store, job)).at(-1);
  if (procedure !== undefined) return { ...known, state: procedure.state, plan: procedure.plan.plan };
  const isLatest =
    view?.plan.plan === planOfSubmission(job?.submission ?? "") ||
    (view !== undefined && followsEvent(openedAt(view), job?.createdAfter, job?.created ?? 0));
  if (view !== undefined && isLatest) return { ...known, state: view.state, plan: view.plan.plan };
  if (job === undefined) return { ...known, state: "no-job" };
  if (job.result?.kind === "refused") return { ...known, state: "refused" };
  // An older commit has replaced it since.
  if (wasApplied(job)) return { ...known, state: "undone" };
  return {
    ...known,
    state: Object.values(PlanState).find((state) => state === job.reported?.state) ?? PlanState.planning,
  };
}

/** Commits that desired state has and some devices lack. A later commit does not send them. */
async function onlyDesired(store: GraphStore, { plans, files }: KnownOrigin): Promise<readonly UnappliedCommit[]> {
  const recorded = await stillUnsent(store, files?.recorded ?? []);
  const found = recorded.map(({ commit, devices }): UnappliedCommit => ({ commit, devices, state: "recorded" }));
  for (const { view, commit } of plans) {
    const devices = (await devicesLacking(store, view)) ?? [];
    if (devices.length > 0) found.push({ commit: commit.link, state: view.state, plan: view.plan.plan, devices });
  }
  const names = found.length === 0 ? undefined : await deviceNames(store);
  return found.map(({ devices = [], ...each }) => ({
    ...each,
    devices: sortNaturally(
      devices.map((id) => names?.get(id) ?? id),
      String,
    ),
  }));
}

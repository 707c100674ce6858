/** A pull request that was applied before its merge holds its origin until it is merged or reverted. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { heldFor } from "../../delivery/calendars/schedule-views.ts";
import { planContents, unlessPruned } from "../../base/stored/stored-plan.ts";
import { type RequestError, conflict } from "../../base/request-error.ts";
import { ancestorsAmong, appliedCommits, applyJobs } from "./branch-history.ts";
import { type CiContext, originOf } from "./ci-context.ts";
import { type CiJob, pullKey } from "./ci-log.ts";
import { planChain } from "./plan-chain.ts";
import { changedOutsideGit } from "./previews/changed-state.ts";
import { independentCommits, servicesAt } from "./previews/outdated.ts";
import { appliedTo } from "../../base/stored/origins.ts";
import type { Draft } from "./previews/draft.ts";

export const ORIGIN_HELD = "ci-origin-held";

/** The jobs of other pull requests that are applied or being applied, and not merged as far as the store knows. */
async function appliedHolders(context: CiContext, job: CiJob): Promise<readonly CiJob[]> {
  const applied = appliedCommits(context, job.directory);
  const holders: CiJob[] = [];
  for (const other of unmergedJobs(context, job)) {
    const isApplied = applied.includes(other.commit.id) && !(await isReverted(context, other));
    if (isApplied || other.result === undefined || (await stateOf(context, other)) === PlanState.applying)
      holders.push(other);
  }
  return holders;
}

function unmergedJobs(context: CiContext, job: CiJob): readonly CiJob[] {
  const jobs = applyJobs(context, job.directory);
  const merged = new Set([job, ...jobs.filter((each) => !each.isBeforeMerge)].map(pullKey));
  return jobs.filter((each) => !merged.has(pullKey(each)));
}

async function stateOf({ store }: CiContext, job: CiJob): Promise<PlanState | undefined> {
  return job.isDone ? undefined : (await planChain(store, job)).at(-1)?.state;
}

/** The job of a held pull request that changes the same documents as the preview. A procedure changes none. */
export async function heldRival(context: CiContext, draft: Draft): Promise<CiJob | undefined> {
  for (const other of unmergedJobs(context, draft.job)) {
    const hasProcedure = (other.procedure ?? draft.job.procedure) !== undefined;
    if (hasProcedure || (await stateOf(context, other)) !== PlanState.held) continue;
    if (!(await independentCommits(context, draft)).includes(other.commit.id)) return other;
  }
  return undefined;
}

/** The job of another pull request for which the preview must wait. */
export async function holderOf(context: CiContext, draft: Draft): Promise<CiJob | undefined> {
  const { job } = draft;
  // The job checked with the forge that an earlier holder was merged.
  const isNew = ({ commit }: CiJob): boolean => job.ancestors?.includes(commit.id) !== true;
  return (await appliedHolders(context, job)).find(isNew) ?? heldRival(context, draft);
}

export async function heldError(context: CiContext, holder: CiJob): Promise<RequestError> {
  const { commit, directory } = holder;
  const last = (await planChain(context.store, holder)).at(-1);
  if (last?.state === PlanState.held) {
    const { plan } = last.plan;
    const window = await heldFor(context, last);
    return conflict(
      ORIGIN_HELD,
      `plan ${plan} of pull request ${String(commit.pullRequest?.number)} is scheduled for ${window}`,
      `update this branch once that pull request is applied and merged, or run: tenure plan cancel ${plan}`,
    );
  }
  const verb = appliedCommits(context, directory).includes(commit.id) ? "is applied" : "is being applied";
  return conflict(
    ORIGIN_HELD,
    `pull request ${String(commit.pullRequest?.number)} ${verb} to ${originOf(context, directory)}, and is not merged yet`,
    `merge it, or close it and repeat the last job of ${context.settings.branch} to revert it; then update this branch`,
  );
}

/**
 * The applied heads of pull requests that the job may replace without descending from them, as after a squash, a rebase
 * or a revert. `reverts` is set if that undoes a closed pull request. Error: `ci-origin-held`.
 */
export async function replacedHeads(
  context: CiContext,
  job: CiJob,
): Promise<{ readonly heads: readonly string[]; readonly reverts?: number | undefined }> {
  const { forge } = context;
  const isOnBranch = job.kind === "apply" && !job.isBeforeMerge;
  let reverts: number | undefined;
  for (const holder of await appliedHolders(context, job)) {
    const { state, number } = await forge.pullRequest(holder.commit.pullRequest?.number ?? 0);
    if (isOnBranch && state === "closed") reverts = number;
    else if (state !== "merged") throw await heldError(context, holder);
  }
  const applied = appliedCommits(context, job.directory);
  const last = applyJobs(context, job.directory).filter(
    (each) => each.isBeforeMerge && applied.includes(each.commit.id),
  );
  if (last.length === 0) return { heads: [] };
  // A job of a pull request has been checked to contain the branch. An old commit of the branch must not undo the head.
  const isCurrent =
    !isOnBranch ||
    last.some((each) => pullKey(each) === pullKey(job)) ||
    (await ancestorsAmong(context, job.commit.id, [await forge.branchHead(context.settings.branch)])).length > 0;
  return isCurrent ? { heads: [...new Set(last.map(({ commit }) => commit.id))], reverts } : { heads: [] };
}

/** The apply jobs of a head, without those that another commit replaced before it came back by a forced push or a reopening. */
export function headAttempts(context: CiContext, job: CiJob): readonly CiJob[] {
  const [jobs, applied] = [applyJobs(context, job.directory), appliedCommits(context, job.directory)];
  const replaces = (each: CiJob): boolean =>
    each.commit.id !== job.commit.id &&
    each.result?.kind === "planned" &&
    (applied.includes(each.commit.id) || pullKey(each) === pullKey(job));
  return jobs.slice(jobs.map(replaces).lastIndexOf(true) + 1).filter(({ commit }) => commit.id === job.commit.id);
}

/** The plans of the job's pull request that changed desired state or devices before the merge. */
export async function writtenPlans(context: CiContext, job: CiJob): Promise<readonly PlanView[]> {
  const plans = new Map<string, PlanView>();
  for (const each of applyJobs(context, job.directory))
    if (each.isBeforeMerge && pullKey(each) === pullKey(job))
      for (const view of await planChain(context.store, each)) plans.set(view.plan.plan, view);
  return [...plans.values()].filter(
    ({ state, plan }) => plan.body !== undefined && (state === PlanState.applied || state === PlanState.partial),
  );
}

/** Those of the plans that `plan revert` has undone. */
async function revertedAmong({ store }: CiContext, plans: readonly PlanView[]): Promise<readonly PlanView[]> {
  const reverted = new Set<string>();
  const index = await store.planIndex();
  // The revert may have been refreshed.
  const later = plans.flatMap(({ plan }) => index.descendants(plan.plan));
  for (const { plan, state } of later) {
    if (state !== PlanState.applied || plan.direction !== "change") continue;
    const { submission } = (await unlessPruned(planContents(store, plan))) ?? {};
    if (submission?.kind === "revert") reverted.add(submission.plan);
  }
  return plans.filter(({ plan }) => reverted.has(plan.plan));
}

export async function isReverted(context: CiContext, job: CiJob): Promise<boolean> {
  const plans = await writtenPlans(context, job);
  return plans.length > 0 && (await revertedAmong(context, plans)).length === plans.length;
}

/** Why the pull request must not be merged, although the job's own plan is applied, as `revision` unless it was empty. */
export async function mergeBlockers(
  context: CiContext,
  job: CiJob,
  revision = job.revision,
): Promise<readonly string[]> {
  const { store } = context;
  const plans = await writtenPlans(context, job);
  const [reverted] = await revertedAmong(context, plans.slice(-1));
  if (reverted !== undefined) return [`plan ${reverted.plan.plan} of this pull request was reverted`];
  const applied = appliedCommits(context, job.directory);
  const isLast = applyJobs(context, job.directory).some(
    (each) => pullKey(each) === pullKey(job) && applied.includes(each.commit.id),
  );
  if (plans.length > 0 && !isLast) return ["another commit has replaced this pull request's changes"];
  if (plans.length === 0 || revision === undefined || revision >= (await store.currentRevision())) return [];
  // A held pull request may have been applied since.
  const passed = appliedTo(store, [originOf(context, job.directory)]).filter(({ beside }) => beside !== undefined);
  const since = Math.max(revision, ...passed.map((each) => each.revision), (await store.prunedAt())?.revision ?? 0);
  const then = await servicesAt(store, since);
  const [changed] = changedOutsideGit(originOf(context, job.directory), then, await servicesAt(store));
  return changed === undefined ? [] : [`${changed} after the apply. Push a new commit and apply it`];
}

/** Once the pull request is reverted, the commit before it is the last applied one again. */
export async function releaseIfReverted(context: CiContext, job: CiJob): Promise<void> {
  const { store } = context;
  const own = applyJobs(context, job.directory).filter((each) => pullKey(each) === pullKey(job));
  const isOwn = (id: string): boolean => own.some((each) => each.commit.id === id);
  const commit = own
    .flatMap(({ appliedBefore }) => appliedBefore ?? [])
    .filter((id) => !isOwn(id))
    .at(-1);
  if (commit === undefined || !(await isReverted(context, job))) return;
  const [origin, revision] = [originOf(context, job.directory), await store.currentRevision()];
  await store.origins.record((table) => {
    const last = table.find((each) => each.origin === origin && isOwn(each.commit));
    const [before = commit, ...beside] = last?.beside ?? [];
    return last && { applied: [{ origin, commit: before, revision, ...(beside.length > 0 && { beside }) }] };
  });
}

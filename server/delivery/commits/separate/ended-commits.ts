/** Forgets the commits that are no longer separate once a commit is applied. */
import { type DocumentNames, type PutCommit, type SeparateCommit, shortCommit } from "../../../../contract/commit.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { plannedPut } from "../../changes/newer-puts/last-files.ts";
import { readFiled } from "../record-files.ts";
import { UNAPPLIED_BY_COMMIT } from "../../../base/stored/groups/groupings.ts";
import { plansBy } from "../../../base/stored/groups/plans-by.ts";
import { planCommit, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { appliedTo, coveredCommits, descendsFrom, isSamePut } from "../../../base/stored/origins.ts";
import { supersede, supersededText } from "../superseded.ts";
import { separateCommits } from "./separate-commits.ts";

/**
 * These are the applied commit itself, those that it includes or replaces, and those that could only undo it.
 * `left` are those that it left out.
 * Call it after its files were recorded. Safe to repeat.
 */
export async function endSeparate(
  context: CacheContext,
  applied: PutCommit,
  left: readonly SeparateCommit[],
): Promise<void> {
  const changed: { readonly commit: PutCommit; readonly rest: SeparateCommit | undefined }[] = [];
  for (const each of separateCommits(context.store)) {
    const { commit } = each;
    if (left.some((other) => isSamePut(other.commit, commit))) continue;
    const rest = await remainder(context, each, applied);
    if (rest === each) continue;
    if (rest !== undefined) await supersedePlans(context, commit, applied);
    changed.push({ commit, rest });
  }
  if (changed.length === 0) return;
  await context.store.originFiles.record(({ definitions, services, separate = [] }) => ({
    origins: [],
    definitions,
    services,
    separate: separate.flatMap((each) => {
      const change = changed.find(({ commit }) => isSamePut(commit, each.commit));
      return change === undefined ? each : (change.rest ?? []);
    }),
  }));
}

/** Returns `separate` itself if it keeps all its documents, and undefined if it ends. */
async function remainder(
  context: CacheContext,
  separate: SeparateCommit,
  applied: PutCommit,
): Promise<SeparateCommit | undefined> {
  const isCovered = separate.commit.origins.every((origin) => applied.origins.includes(origin));
  if (!isCovered) return outsideSubdirectory(context, separate, applied);
  return (await outlasts(context, separate.commit, applied)) ? separate : undefined;
}

async function outlasts(context: CacheContext, commit: PutCommit, applied: PutCommit): Promise<boolean> {
  const { store } = context;
  if ((await coveredCommits(store, applied)).has(commit.link.id)) return false;
  if (commit.unmerged !== true) return (await unlessPruned(descendsFrom(store, commit, applied))) === true;
  // A stale plan may be about to be replaced.
  const plans = (await plansBy(context, UNAPPLIED_BY_COMMIT)).of([commit.link.id]);
  return plans.some(({ state }) => state === PlanState.stale || !FINAL_PLAN_STATES.has(state));
}

/**
 * A put of a subdirectory leaves no commit out. It decides on each document that it has, or that was in it.
 * A merged commit keeps its other documents, because nothing else shows that desired state lacks them.
 */
async function outsideSubdirectory(
  context: CacheContext,
  separate: SeparateCommit,
  applied: PutCommit,
): Promise<SeparateCommit | undefined> {
  const { store } = context;
  const { commit } = separate;
  const shared = appliedTo(store, commit.origins).filter(({ origin }) => applied.origins.includes(origin));
  if (shared.length === 0 || (await coveredCommits(store, commit)).has(applied.link.id)) return separate;
  const own = await ownFiles(context, commit);
  if (own === undefined) return undefined;
  const later = store.originFiles.table.origins.filter(({ origin }) => applied.origins.includes(origin));
  const outside = (kind: keyof DocumentNames): readonly string[] => {
    const earlier = own[kind].filter(({ directory }) => isSubmitted({ directories: applied.origins }, directory));
    const inside = new Set([earlier, ...later.map((files) => files[kind])].flat().map(({ name }) => name));
    return separate[kind].filter((name) => !inside.has(name));
  };
  const rest = { ...separate, services: outside("services"), definitions: outside("definitions") };
  if (countOf(rest) === countOf(separate)) return separate;
  return countOf(rest) === 0 || commit.unmerged === true ? undefined : rest;
}

function countOf({ services, definitions }: DocumentNames): number {
  return services.length + definitions.length;
}

/** They have documents that the commit has lost to `applied`. */
async function supersedePlans(context: CacheContext, commit: PutCommit, applied: PutCommit): Promise<void> {
  const { store } = context;
  const reason = `the later commit ${shortCommit(applied.link.id)} was applied to ${namesText(applied.origins)}`;
  for (const view of (await plansBy(context, UNAPPLIED_BY_COMMIT)).of([commit.link.id])) {
    const planned = await unlessPruned(planCommit(store, view.plan));
    if (planned !== undefined && isSamePut(planned, commit) && supersededText(store, view) === undefined)
      await supersede(store, view, reason);
  }
}

/** Undefined if its plans were pruned. */
async function ownFiles(context: CacheContext, commit: PutCommit): ReturnType<typeof readFiled> {
  for (const { plan } of (await plansBy(context, UNAPPLIED_BY_COMMIT)).of([commit.link.id])) {
    const put = await plannedPut(context.store, plan);
    if (put?.commit !== undefined && isSamePut(put.commit, commit)) return readFiled(context, put.document);
  }
  return undefined;
}

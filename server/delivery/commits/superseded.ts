/** An approval must not outlive the intent that it approved: a later commit ends the earlier plans that wrote nothing. */
import { type PutCommit, homeOrigins, shortCommit } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { planCommit, unlessPruned } from "../../base/stored/stored-plan.ts";
import { ancestorsOf } from "../../base/stored/origins.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { submitterScope } from "../scopes/proposal-scope.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { UNAPPLIED_BY_COMMIT } from "../../base/stored/groups/groupings.ts";
import type { CacheContext } from "../../base/caches.ts";

const WRITTEN: readonly PlanState[] = [PlanState.applied, PlanState.partial];

export function laterCommitText(commit: string, plan?: string): string {
  return `the later commit ${shortCommit(commit)} ${plan === undefined ? "was merged" : `has plan ${plan}`}`;
}

export async function supersede(
  store: GraphStore,
  { plan, state, latest }: PlanView,
  reason: string,
  by?: string,
): Promise<void> {
  if (!WRITTEN.includes(state))
    await store.superseded.record(() => ({ plan: plan.plan, reason, by, after: latest.time }));
}

/** For a plan that may not be stored yet. `since` is when its planning began. */
export async function supersedeUnstored(store: GraphStore, plan: string, reason: string, since: Date): Promise<void> {
  await store.superseded.record(() => ({ plan, reason, after: since.toISOString() }));
}

export interface Submitter {
  readonly actor: string;
  readonly agent?: string | undefined;
}

/** Nobody approves that a put supersedes plans or applies its commit. An agent must not do so, nor a scoped role. */
export function actsWithoutApproval(store: GraphStore, { actor, agent }: Submitter): boolean {
  return agent === undefined && submitterScope(store, actor) === undefined;
}

interface LaterPlan {
  /** The ids of the commits whose documents it leaves out. */
  readonly leftOut: readonly string[];
  /** Whether its files restore a document that the earlier plan changes. */
  readonly reverts: (earlier: PlanView) => Promise<boolean>;
  readonly waitsFor: (earlier: PlanView) => Promise<boolean>;
  /** Decides for a plan of single files that have no origin. */
  readonly coversFiles: (earlier: PlanView) => Promise<boolean>;
}

/** Supersedes the plans of the commit's ancestors that its plan replaces. Safe to repeat. */
export async function supersedeAncestors(
  context: CacheContext,
  commit: PutCommit,
  plan: string,
  later: LaterPlan,
): Promise<void> {
  if (commit.unmerged === true) return;
  const { store } = context;
  const ancestors = new Set((await ancestorsOf(store, commit)).filter((each) => each !== commit.link.id));
  for (const id of later.leftOut) ancestors.delete(id);
  const known = new Set(store.superseded.table.map((each) => each.plan));
  for (const view of (await plansBy(context, UNAPPLIED_BY_COMMIT)).of(ancestors)) {
    if (WRITTEN.includes(view.state) || known.has(view.plan.plan)) continue;
    const earlier = await unlessPruned(planCommit(store, view.plan));
    if (earlier === undefined) continue;
    const isReplaced =
      commit.origins.length === 0
        ? await later.reverts(view)
        : await coversPlan(commit, later, view, homeOrigins(earlier));
    if (isReplaced) await supersede(store, view, laterCommitText(commit.link.id, plan), plan);
  }
}

/** A directory replaces an earlier plan if it puts all its origins and need not wait for it. */
async function coversPlan(
  commit: PutCommit,
  later: LaterPlan,
  earlier: PlanView,
  origins: readonly string[],
): Promise<boolean> {
  if (await later.waitsFor(earlier)) return false;
  return origins.length === 0 ? later.coversFiles(earlier) : origins.every((origin) => commit.origins.includes(origin));
}

/** Why the plan may not be applied, retried or refreshed. */
export function supersededText(store: GraphStore, { plan: { plan }, state, latest }: PlanView): string | undefined {
  const found = store.superseded.table.find((each) => each.plan === plan);
  if (found === undefined || WRITTEN.includes(state)) return undefined;
  const mayFinish = state === PlanState.applying && (latest.time === found.after || latest.revision !== undefined);
  return mayFinish ? undefined : `plan ${plan} is superseded: ${found.reason}`;
}

export async function supersededReasons(store: GraphStore, plan: string | undefined): Promise<readonly Reason[]> {
  const view = store.superseded.table.some((each) => each.plan === plan) ? await store.plan(plan ?? "") : undefined;
  const message = view && supersededText(store, view);
  return message === undefined ? [] : [{ code: "superseded", message, remedy: "apply the newest commit" }];
}

/** An approval must not outlive the intent that it approved: a later commit ends the earlier plans that wrote nothing. */
import { type PutCommit, homeOrigins, shortCommit } from "../../contract/commit.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { planCommit, unlessPruned } from "../plans/stored-plan.ts";
import { ancestorsOf } from "./origins.ts";
import type { Reason } from "../../plan/review/reason.ts";

const WRITTEN: readonly PlanState[] = [PlanState.applied, PlanState.partial];

export function laterCommitText(commit: string, plan?: string): string {
  return `the later commit ${shortCommit(commit)} ${plan === undefined ? "was merged" : `has plan ${plan}`}`;
}

export async function supersede(store: GraphStore, { plan, state, latest }: PlanView, reason: string): Promise<void> {
  if (!WRITTEN.includes(state)) await store.superseded.record(() => ({ plan: plan.plan, reason, after: latest.time }));
}

interface LaterPlan {
  readonly waitsFor: (earlier: PlanView) => Promise<boolean>;
  /** Decides for a plan of single files that have no origin. */
  readonly coversFiles: (earlier: PlanView) => Promise<boolean>;
}

/** Supersedes the plans of the commit's ancestors, if it puts all their origins and need not wait for them. Safe to repeat. */
export async function supersedeAncestors(
  store: GraphStore,
  commit: PutCommit,
  plan: string,
  { waitsFor, coversFiles }: LaterPlan,
): Promise<void> {
  if (commit.unmerged === true || commit.origins.length === 0) return;
  const ancestors = new Set((await ancestorsOf(store, commit)).filter((each) => each !== commit.link.id));
  const known = new Set(store.superseded.table.map((each) => each.plan));
  for (const view of await store.plans(Object.values(PlanState).filter((state) => !WRITTEN.includes(state)))) {
    const earlier = known.has(view.plan.plan) ? undefined : await unlessPruned(planCommit(store, view.plan));
    if (earlier === undefined || !ancestors.has(earlier.link.id)) continue;
    if (await waitsFor(view)) continue;
    const origins = homeOrigins(earlier);
    const isCovered =
      origins.length === 0 ? await coversFiles(view) : origins.every((origin) => commit.origins.includes(origin));
    if (isCovered) await supersede(store, view, laterCommitText(commit.link.id, plan));
  }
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

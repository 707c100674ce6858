/** The runs of a plan. Each lasts from a transition to `applying` until the next transition. */
import type { PlanRunView } from "../../../contract/api/plans/plan-run.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { attemptId, workflowId } from "../../../contract/workflows.ts";
import { mayFollow } from "../../../graph/journal/plan-transitions.ts";
import type { ApprovalView, PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CacheKind } from "../../base/caches.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { timelineUrl, workflowRunsUrl } from "./temporal-links.ts";
import { planContents, unlessPruned } from "../../base/stored/stored-plan.ts";

interface StoredRun extends Omit<PlanRunView, "workflowUrl"> {
  /** The id of the retry of a plan. */
  readonly retry?: string | undefined;
}

const RUNS: CacheKind<readonly PlanRunView[]> = { name: "plan runs", bytes: (runs) => 2 * JSON.stringify(runs).length };

/** A run can end so before it has started a child workflow. No run follows it. */
const EARLY_ENDS: ReadonlySet<PlanState> = new Set([
  PlanState.stale,
  PlanState.expired,
  PlanState.cancelled,
  PlanState.failed,
]);

/** Oldest first. A run whose start has been pruned is left out. */
export async function planRuns(context: RequestContext, view: PlanView): Promise<readonly PlanRunView[]> {
  const { store, caches } = context;
  if (view.state !== PlanState.applying && !mayFollow(PlanState.applying, view.state)) return [];
  // A journal that has lost records uses their numbers again.
  const key = `${view.plan.plan} ${String(view.changed)} ${view.latest.time}`;
  return caches.load(RUNS, key, async () => withLinks(context, view, await storedRuns(store, view)));
}

async function storedRuns(store: GraphStore, view: PlanView): Promise<readonly StoredRun[]> {
  const { plan } = view.plan;
  const approval = (await store.approvals(plan))
    .filter((entry) => entry.kind === "approval")
    .findLast(({ isRenewal }) => !isRenewal);
  const { transitions, isComplete } = await store.planHistory(view, approval?.record ?? view.record);
  // Beyond a gap, the next transition may be the end of another run.
  const runs: StoredRun[] = isComplete && approval !== undefined ? startedBy(approval) : [];
  for (const { state, time, actor, comment, reason } of transitions) {
    const last = runs.at(-1);
    if (state === PlanState.applying) {
      // The start of a retry has a reason. That of a first run has one only if it was recorded after a loss of data.
      const isRetry = last !== undefined || (!isComplete && reason !== undefined);
      const starter = isRetry || reason === undefined ? actor : undefined;
      runs.push({ plan, started: time, actor: starter, isRetry, state, retry: isRetry ? comment : undefined });
    } else if (last?.state === PlanState.applying) runs[runs.length - 1] = { ...last, ended: time, state, reason };
  }
  return runs;
}

/** The last approval starts the plan in its own record, unless it holds it. */
function startedBy(approval: Extract<ApprovalView, { readonly kind: "approval" }>): StoredRun[] {
  const { plan, time, approver, carriedFrom, hold } = approval;
  const state = approval.state ?? (hold === "hold" ? PlanState.held : PlanState.applying);
  if (state !== PlanState.applying) return [];
  return [{ plan, started: time, actor: carriedFrom === undefined ? approver : undefined, isRetry: false, state }];
}

async function withLinks(
  context: RequestContext,
  view: PlanView,
  runs: readonly StoredRun[],
): Promise<readonly PlanRunView[]> {
  const hasOneChild = runs.length > 0 && (await runsInOneChild(context.store, view));
  const idOf = (run: StoredRun): string =>
    hasOneChild && !EARLY_ENDS.has(run.state) ? childId(view, run) : workflowId.planAndApply(run.plan);
  const ids = runs.map(idOf);
  return runs.map((stored, index) => {
    const { retry: _retry, ...run } = stored;
    const id = idOf(stored);
    // The page of a workflow shows only its newest run.
    const isNewest = ids.lastIndexOf(id) === index;
    return { ...run, workflowUrl: isNewest ? timelineUrl(context, id) : workflowRunsUrl(context, id) };
  });
}

/** An export and a decommission start no child workflow, and a device test starts two. */
async function runsInOneChild(store: GraphStore, { plan }: PlanView): Promise<boolean> {
  if (plan.direction === "export") return false;
  const contents = await unlessPruned(planContents(store, plan));
  return contents?.options.test === undefined && contents?.submission?.kind !== "decommission";
}

function childId({ plan: { plan, policy, isProcedure } }: PlanView, { retry }: StoredRun): string {
  if (isProcedure) return workflowId.runProcedure(plan);
  const attempt = attemptId({ plan, retry: retry === undefined ? undefined : { id: retry } });
  return policy === "per-device" ? workflowId.rollOut(attempt) : workflowId.applyTransaction(attempt);
}

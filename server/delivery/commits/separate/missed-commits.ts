/** The merged commits that were approved, but missed their window or failed. Desired state lacks them. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { OUTSTANDING_BY_ORIGIN } from "../../../base/stored/groups/groupings.ts";
import { plansBy } from "../../../base/stored/groups/plans-by.ts";
import { approvedHold, isLifted } from "../../plans/holds/holds.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { committedRevision, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { isSamePut } from "../../../base/stored/origins.ts";
import { type HeldCommit, heldCommit, heldCommits } from "./held-commits.ts";

const ATTEMPTED: readonly PlanState[] = [PlanState.aborted, PlanState.failed];
const STATES: readonly PlanState[] = [...ATTEMPTED, PlanState.expired, PlanState.stale, PlanState.waiting];

/** The held and missed commits that a put of these origins may leave out. */
export async function passableCommits(
  context: CacheContext,
  origins: readonly string[],
): Promise<readonly HeldCommit[]> {
  if (origins.length === 0) return [];
  const held = await heldCommits(context, (each) => origins.includes(each));
  const missed = (await missedCommits(context, origins)).filter(
    ({ separate }) => !held.some((each) => isSamePut(each.separate.commit, separate.commit)),
  );
  return [...missed, ...held];
}

async function missedCommits(context: CacheContext, origins: readonly string[]): Promise<readonly HeldCommit[]> {
  const { store } = context;
  const index = await store.planIndex();
  const superseded = new Set(store.superseded.table.map(({ plan }) => plan));
  const found = new Map<string, HeldCommit>();
  for (const view of (await plansBy(context, OUTSTANDING_BY_ORIGIN)).of(origins)) {
    const { plan } = view.plan;
    if (!STATES.includes(view.state) || superseded.has(plan) || index.refreshes(plan).length > 0) continue;
    const { commit } = await planSubject(context, view.plan);
    if (commit === undefined || commit.unmerged || !commit.origins.every((each) => origins.includes(each))) continue;
    if ((await committedRevision(store, view)) !== undefined || !(await wasMissed(store, view))) continue;
    const missed = await unlessPruned(heldCommit(store, view, commit));
    if (missed !== undefined) found.set([commit.link.id, ...commit.origins].join(), { ...missed, isMissed: true });
  }
  return [...found.values()];
}

/** A refresh without an approval counts as the plan that it replaces. */
async function wasMissed(store: GraphStore, view: PlanView): Promise<boolean> {
  const hold = await approvedHold(store, view);
  if (hold !== undefined && (await isLifted(store, hold))) return false;
  if (hold !== undefined || ATTEMPTED.includes(view.state)) return true;
  const [earlier] = (await store.planIndex()).refreshed(view.plan);
  return earlier !== undefined && wasMissed(store, earlier);
}

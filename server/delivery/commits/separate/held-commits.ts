/** The commits whose plans wait for a window or for `plan apply`, and have not changed desired state yet. */
import type { PutCommit, SeparateCommit } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { inCreationOrder } from "../../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { approvedHold, isLifted } from "../../plans/holds/holds.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { committedRevision, planContents, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { separateCommit } from "../../../base/stored/origins.ts";
import { supersededText } from "../superseded.ts";
import { type Footprint, asSeparate, proposalFootprint } from "./footprint.ts";
import { isOutstanding } from "./separate-commits.ts";
import { awaitsCarriedApprovals, awaitsReplacement } from "../../plans/lifecycle/plan-questions.ts";

export interface HeldCommit {
  readonly view: PlanView;
  readonly separate: SeparateCommit;
  readonly footprint: Footprint;
  /** Digest of its submission. */
  readonly document: string;
  /** It is no longer held, and needs another attempt. */
  readonly isMissed?: true;
}

const STATES = [PlanState.held, PlanState.waiting, PlanState.applying, PlanState.stale];

/** Those that put directories for which `isCovered` is true. Oldest first, each with its newest plan. */
export async function heldCommits(
  context: CacheContext,
  isCovered: (origin: string) => boolean,
): Promise<readonly HeldCommit[]> {
  const { store } = context;
  const found = new Map<string, HeldCommit>();
  for (const view of inCreationOrder(await store.plans(STATES))) {
    if (view.state === PlanState.stale && !(await awaitsReplacement(store, view))) continue;
    const { commit } = await planSubject(context, view.plan);
    if (commit === undefined || commit.origins.length === 0 || !commit.origins.every(isCovered)) continue;
    const held = (await isHeld(store, view, commit)) ? await unlessPruned(heldCommit(store, view, commit)) : undefined;
    if (held !== undefined) found.set([commit.link.id, ...commit.origins].join(), held);
  }
  return [...found.values()];
}

/** Undefined unless desired state still lacks the commit. */
export async function heldCommit(
  store: GraphStore,
  view: PlanView,
  commit: PutCommit,
): Promise<HeldCommit | undefined> {
  const { proposal, body } = view.plan;
  const { submission } = await planContents(store, view.plan);
  if (submission?.kind !== "put" || proposal === undefined || body === undefined) return undefined;
  if (!(await isOutstanding(store, commit))) return undefined;
  return {
    view,
    separate: separateCommit(store, commit) ?? (await asSeparate(store, { ...submission, commit }, proposal)),
    footprint: await proposalFootprint(store, proposal),
    document: submission.document,
  };
}

/** A commit stays held while Tenure plans it again, and while it is being sent. */
async function isHeld(store: GraphStore, view: PlanView, commit: PutCommit): Promise<boolean> {
  if (supersededText(store, view) !== undefined || (await committedRevision(store, view)) !== undefined) return false;
  const hold = await approvedHold(store, view);
  if (hold !== undefined) return !(await isLifted(store, hold));
  if (view.state === PlanState.held) return true;
  if (view.state !== PlanState.waiting) return separateCommit(store, commit) !== undefined;
  const earlier = (await awaitsCarriedApprovals(store, view)) ? await store.plan(view.plan.follows ?? "") : undefined;
  return earlier !== undefined && isHeld(store, earlier, commit);
}

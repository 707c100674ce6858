/** A prune or its preview. It keeps what unfinished changes and holds need, and names them. */
import type { PruneReport, PruneRequest } from "../../../graph/history/prune.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { earliestTime, keptHolds } from "../../delivery/plans/holds/kept-holds.ts";
import type { HoldContext } from "../../delivery/plans/holds/planned-changes.ts";
import { type HistoryNeed, neededHistory } from "./needed-history.ts";

export interface HistoryPruneReport extends Omit<PruneReport, "lastOldRecord"> {
  /** Ended plans whose changes are still held. They and all later plans were kept. */
  readonly heldPlans?: string[];
  /** The unfinished changes for which history was kept that is old enough. The oldest revision is first. */
  readonly keptFor?: Pick<HistoryNeed, "plan" | "revision">[];
}

export async function pruneUnneeded(
  context: HoldContext,
  request: Pick<PruneRequest, "before" | "actor" | "key">,
  mode: "prune" | "preview" = "prune",
): Promise<HistoryPruneReport> {
  const { store } = context;
  // Read first: a change that starts after the needs are listed may need this revision.
  const current = await store.currentRevision();
  const needs = await neededHistory(store);
  const holds = await keptHolds(context, request, mode);
  const index = await store.planIndex();
  const keepRevision = needs.reduce((oldest, { revision }) => Math.min(oldest, revision), current);
  const [plansSince] = [
    ...holds.map((hold) => earliestTime(index, hold)),
    ...needs.flatMap(({ plans }) => plans.map(({ latest }) => latest.time)),
  ].sort();
  const { lastOldRecord, ...report } =
    mode === "preview"
      ? await store.previewPrune(request.before, plansSince, keepRevision)
      : await store.prune({ ...request, plansSince, keepRevision });
  const keptFor = lastOldRecord === undefined ? [] : await needsUpTo(store, needs, lastOldRecord);
  return {
    ...report,
    ...(holds.length > 0 && { heldPlans: holds.map(({ view }) => view.plan.plan) }),
    ...(keptFor.length > 0 && { keptFor }),
  };
}

/** Those whose revision would be lost with the records up to this one. */
async function needsUpTo(
  store: GraphStore,
  needs: readonly HistoryNeed[],
  record: number,
): Promise<NonNullable<HistoryPruneReport["keptFor"]>> {
  const found: NonNullable<HistoryPruneReport["keptFor"]> = [];
  for (const { plan, revision } of needs) {
    const next = await store.revision(revision + 1);
    if (next !== undefined && next.record <= record) found.push({ plan, revision });
  }
  return found.sort((a, b) => a.revision - b.revision);
}

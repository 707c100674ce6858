/** Which devices still have the temporary change of a plan. No device is contacted. */
import { PlanState } from "../../../contract/plan-state.ts";
import { changedAt } from "../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { isFoundAfter } from "../../../graph/reads/condition-reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { formatInstancePath, isWithin } from "../../../model/path.ts";
import type { CacheKind } from "../../caches.ts";
import { unsentRevisions } from "../../changes/own-changes.ts";
import { compareStoredRead } from "../../devices/comparable-goal.ts";
import { IN_SYNC } from "../../devices/device-views.ts";
import { unlessPruned } from "../../plans/stored-plan.ts";
import { isBehind } from "../../plans/unfinished-plans.ts";
import type { RequestContext } from "../../request-context.ts";
import { devicesWithChange, writtenPaths } from "../run/step-changes.ts";

const UNDONE: CacheKind<{ readonly isUndone: boolean }> = { name: "undone-out-of-band", bytes: () => 200 };

/** The ids of the devices from which no plan has taken it. A partial plan may have left it outside desired state. */
export async function notRevertedByPlan(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const ids = new Set(await devicesWithChange(store, view));
  if (view.state !== PlanState.applied)
    for (const id of (await writtenPaths(store, view)).keys())
      if (await isBehind(store, id, changedAt(view))) ids.add(id);
  return [...ids];
}

/** Whether the last read of the device differs from desired state at each path that the plan wrote. */
export async function isUndoneOutOfBand(context: RequestContext, view: PlanView, id: string): Promise<boolean> {
  const { store, caches } = context;
  const subject = { kind: "device", id } as const;
  const sync = await store.condition(subject, IN_SYNC);
  if (sync?.status !== "false" || sync.observation === undefined || !isFoundAfter(sync, changedAt(view))) return false;
  // In these cases, a difference from desired state can mean that the device has the change.
  if (view.state !== PlanState.applied || (await unsentRevisions(store, id)).length > 0) return false;
  const { observation } = sync;
  const key = [view.plan.plan, id, observation, await store.newestRevision(subject)].join();
  const { isUndone } = await caches.load(UNDONE, key, async () => {
    const compared = await unlessPruned(compareStoredRead(context, observation, await store.currentRevision()));
    const differing = new Set(compared?.operations.map(({ path }) => formatInstancePath(path)));
    const written = (await writtenPaths(store, view)).get(id) ?? [];
    return { isUndone: [...written].every((path) => isWithin(path, differing)) };
  });
  return isUndone;
}

/** Which devices still have the temporary change of a plan. No device is contacted. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { changedAt } from "../../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { isFoundAfter } from "../../../../graph/reads/condition-reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { formatInstancePath } from "../../../../model/path.ts";
import { type UndoneShare, undoneShare } from "../../../../plan/procedure/undone-share.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { unsentRevisions } from "../../changes/own-changes.ts";
import { compareStoredRead } from "../../../inventory/devices/comparable-goal.ts";
import { IN_SYNC } from "../../../inventory/devices/device-views.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { isBehind } from "../../../inventory/transactions/unfinished-plans.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { devicesWithChange, writtenPaths } from "../run/step-changes.ts";

type Share = UndoneShare | "unknown";

const UNDONE: CacheKind<{ readonly share: Share }> = { name: "undone-out-of-band", bytes: () => 200 };

/** The ids of the devices from which no plan has taken it. A partial plan may have left it outside desired state. */
export async function notRevertedByPlan(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const ids = new Set(await devicesWithChange(store, view));
  if (view.state !== PlanState.applied)
    for (const id of (await writtenPaths(store, view)).keys())
      if (await isBehind(store, id, changedAt(view))) ids.add(id);
  return [...ids];
}

/** Whether the device has certainly lost the whole change. */
export async function isUndoneOutOfBand(context: ServerContext, view: PlanView, id: string): Promise<boolean> {
  // In these cases, a difference from desired state can mean that the device has the change.
  if (view.state !== PlanState.applied || (await unsentRevisions(context.store, id)).length > 0) return false;
  return (await undoneOutOfBand(context, view, id)) === "all";
}

/** How much of the plan's change the last read of a device lacks. The plan must have written to that device. */
export async function undoneOutOfBand(context: ServerContext, view: PlanView, id: string): Promise<Share> {
  const { store, caches } = context;
  const subject = { kind: "device", id } as const;
  const sync = await store.condition(subject, IN_SYNC);
  if (sync === undefined || !isFoundAfter(sync, changedAt(view))) return "unknown";
  if (sync.status === "true") return "none";
  const { observation } = sync;
  if (sync.status !== "false" || observation === undefined) return "unknown";
  const key = [view.plan.plan, id, observation, await store.newestRevision(subject)].join();
  const { share } = await caches.load(UNDONE, key, async () => {
    const compared = await unlessPruned(compareStoredRead(context, observation, await store.currentRevision()));
    const written = (await writtenPaths(store, view)).get(id);
    if (compared === undefined || written === undefined) return { share: "unknown" as const };
    const differing = new Set(compared.operations.map(({ path }) => formatInstancePath(path)));
    return { share: undoneShare(written, differing) };
  });
  return share;
}

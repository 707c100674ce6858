/** The changes that end while a device still lacks them. No journal record needs to say so. */
import type { ItemVersion } from "../../../graph/reads/item-reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { currentPlan } from "../../../plan/lifecycle/change.ts";
import { statusOf } from "../../../plan/lifecycle/status.ts";
import type { DeviceWrites } from "../../../services/desired-state.ts";
import { sameValue } from "../../../services/ownership/revert.ts";
import { planParts } from "../../base/stored/stored-plan.ts";
import { changeReader } from "../../delivery/plans/lifecycle/change-views.ts";
import type { ObservedChange } from "../../delivery/plans/lifecycle/situation.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { DROPPED } from "./plan-event.ts";

/** The plans that have reached only some of their devices. */
export function partialPlans(unfinished: readonly ObservedChange[]): readonly string[] {
  return unfinished
    .map(({ change }) => currentPlan(change))
    .flatMap(({ id, state }) => (state === "partial" ? id : []));
}

/** For a plan that was partial. Writes an audit entry if its change is now cancelled. */
export async function announceIfDropped(context: RequestContext, plan: string): Promise<void> {
  const { store } = context;
  const view = await store.plan(plan);
  if (view === undefined) return;
  const { change, situation } = await changeReader(context)(view);
  const { status, reason } = statusOf(change, situation);
  if (status !== "cancelled") return;
  const dropped = change.remainders.get(plan)?.devices.filter(({ state }) => state === "dropped") ?? [];
  const ids = new Set(dropped.map(({ id }) => id));
  const writes = (await planParts(store, view.plan))?.body?.devices.filter(({ device }) => ids.has(device)) ?? [];
  const revisions = await replacingRevisions(store, writes);
  const replacement = revisions.length === 0 ? undefined : `revision ${revisions.join(", ")} replaced it`;
  const detail = [reason, replacement].filter(Boolean).join(": ");
  await store.audit.record({ action: DROPPED, result: "failed", subject: plan, detail });
}

/** For each device that is still managed, the revision that replaced the last of its writes. Sorted. */
export async function replacingRevisions(
  store: GraphStore,
  writes: readonly DeviceWrites[],
): Promise<readonly number[]> {
  const revisions = new Set<number>();
  for (const { device, put, remove } of writes) {
    if (((await store.device(device))?.state ?? "removed") === "removed") continue;
    const endOf = async (path: string, isWritten: (version: ItemVersion) => boolean): Promise<number> =>
      (await store.history(device, path)).find(isWritten)?.until ?? 0;
    let last = 0;
    for (const { item } of put)
      last = Math.max(last, await endOf(item.path, (each) => each.kind === "present" && sameValue(each.item, item)));
    for (const path of remove) last = Math.max(last, await endOf(path, ({ kind }) => kind === "deleted"));
    if (last > 0) revisions.add(last);
  }
  return [...revisions].sort((a, b) => a - b);
}

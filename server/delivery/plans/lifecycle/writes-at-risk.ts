/** Reads the writes that devices have applied and may not keep, and those for which a resource waits. */
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { writeFacts } from "../../../../graph/plans/write-facts.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { WriteAtRisk } from "../../../../plan/lifecycle/change.ts";
import { unsavedState } from "../../../inventory/transactions/save-state.ts";
import { waitingWrites } from "./waiting-writes.ts";

/** Longer than the retries of the workflow `saveDevice`. A lost workflow must not leave a change pending. */
const SAVE_RETRIES_MS = 15 * 60_000;

/** Of these plans and their steps. */
export async function writesAtRisk(store: GraphStore, plans: ReadonlySet<string>): Promise<readonly WriteAtRisk[]> {
  const index = await store.planIndex();
  const isAsked = ({ plan }: { readonly plan: string }): boolean =>
    plans.has(plan) || plans.has(index.get(plan)?.plan.step?.procedure ?? "");
  const writes: WriteAtRisk[] = [];
  for (const write of (await waitingWrites(store)).filter(isAsked))
    writes.push({ ...write, name: (await store.device(write.device))?.name ?? write.device });
  const lost = (await writeFacts(store, "Lost")).filter(isAsked);
  for (const { plan, device, message, since } of (await writeFacts(store, "Unsaved")).filter(isAsked)) {
    const record = await store.device(device);
    if (record === undefined || record.state === "removed") continue;
    if (lost.some((each) => each.plan === plan && each.device === device)) continue;
    const latest = await unsavedState(store, device);
    const retriedUntil = latest?.hasFailed === true ? since + SAVE_RETRIES_MS : undefined;
    writes.push({
      plan,
      device,
      name: record.name,
      message: latest?.message ?? message,
      retriedUntil,
    });
  }
  for (const { plan, device, message } of lost) {
    const record = await store.device(device);
    if (record !== undefined && record.state !== "removed")
      writes.push({ plan, device, name: record.name, message, isLost: true });
  }
  return writes;
}

/** The plans that may have such a write. A procedure stands for its steps. */
export async function plansAtRisk(store: GraphStore): Promise<readonly PlanView[]> {
  const index = await store.planIndex();
  const writes = [
    ...(await writeFacts(store, "Unsaved")),
    ...(await writeFacts(store, "Lost")),
    ...(await waitingWrites(store)),
  ];
  const plans = writes.map(({ plan }) => index.get(plan)?.plan.step?.procedure ?? plan);
  return [...new Set(plans)].flatMap((plan) => index.get(plan) ?? []);
}

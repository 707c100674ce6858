/** The window that a plan takes over from the approvals of the plan that it replaces. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { DEFAULT_WINDOW_MS, type RequestedWindow } from "../../../../plan/approval/requested-window.ts";
import { planWindow } from "../../../base/stored/stored-plan.ts";

/** Undefined if no approver chose a start, or if that window has ended. Unlike a requested window, it binds nobody. */
export async function keptWindow(store: GraphStore, plan: PlanRecord): Promise<RequestedWindow | undefined> {
  for (const earlier of (await store.planIndex()).refreshed(plan)) {
    const window = await planWindow(store, earlier.plan.plan);
    if (window.at === undefined) continue;
    const until = window.until ?? window.at + DEFAULT_WINDOW_MS;
    if (until <= Date.now()) return undefined;
    return { at: new Date(window.at).toISOString(), until: new Date(until).toISOString() };
  }
  return undefined;
}

/** The window that the approvers of a change chose last, for this plan or for one that it replaces. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { DEFAULT_WINDOW_MS, type RequestedWindow } from "../../../../plan/approval/requested-window.ts";
import { planWindow } from "../../../base/stored/stored-plan.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";

/** Undefined if no approver chose a start, or if that window has ended. Unlike a requested window, it binds nobody. */
export async function approvedWindow(store: GraphStore, record: PlanRecord): Promise<RequestedWindow | undefined> {
  // A request for a window is newer than the approvals of the plans before it.
  const isRequested = (await readHeader(store, record.digest)).window !== undefined;
  const earlier = isRequested ? [] : (await store.planIndex()).refreshed(record);
  for (const { plan } of [record, ...earlier.map((each) => each.plan)]) {
    const window = await planWindow(store, plan);
    if (window.at === undefined) continue;
    const until = window.until ?? window.at + DEFAULT_WINDOW_MS;
    if (until <= Date.now()) return undefined;
    return { at: new Date(window.at).toISOString(), until: new Date(until).toISOString() };
  }
  return undefined;
}

/** The alert for approved plans that ended without reaching their window. */
import type { Alert } from "../../../contract/api/system/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { correctedTime } from "../../../graph/clock/ages.ts";
import { type PlanView, changedAt } from "../../../graph/plans/plan-view.ts";
import { isWindowLost } from "../../../contract/lost-window.ts";
import { counted } from "../../../plan/text/value-text.ts";
import type { CacheContext } from "../../base/caches.ts";
import type { Grouping } from "../../base/stored/groups/grouped-plans.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { planWindow } from "../../base/stored/stored-plan.ts";

const SHOWN_MS = 7 * 86_400_000;
const SHOWN_PLANS = 20;
const KEY = "missed";

const CANDIDATES: Grouping = {
  states: [PlanState.expired, PlanState.partial, PlanState.aborted],
  keysOf: (view) => (view.state === PlanState.expired || lostItsWindow(view) ? [KEY] : []),
};

function lostItsWindow({ latest }: PlanView): boolean {
  return latest.reasons?.some(isWindowLost) === true;
}

/** A plan is listed for a week, or until it is retried or refreshed. */
export async function missedWindowAlerts(context: CacheContext): Promise<readonly Alert[]> {
  const { store } = context;
  const index = await store.planIndex();
  const lines: string[] = [];
  for (const view of (await plansBy(context, CANDIDATES)).of([KEY])) {
    const { plan } = view.plan;
    const isRecent = Date.now() - correctedTime(changedAt(view), store.clock.history()) < SHOWN_MS;
    if (!isRecent || index.refreshes(plan).length > 0) continue;
    if (!lostItsWindow(view) && (await planWindow(store, plan)).at === undefined) continue;
    const command = view.state === PlanState.expired ? "refresh" : "retry";
    lines.push(`${plan}: ${view.latest.reason ?? view.state}. Run: tenure plan ${command} ${plan}`);
  }
  if (lines.length === 0) return [];
  const message = `a maintenance window ended before ${counted(lines.length, "plan")} could be sent`;
  return [{ code: "window-missed", severity: "warning", message, details: lines.slice(-SHOWN_PLANS) }];
}

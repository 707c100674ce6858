/** When a plan is expected to run, for lists. */
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ApprovalWindow, hasExpired } from "../../../plan/approval/approval-window.ts";
import type { RequestedWindow } from "../../../plan/approval/requested-window.ts";
import { planWindow } from "../../base/stored/stored-plan.ts";
import { allowedSpan, earliest, planSchedule } from "./schedule.ts";
import { endOf } from "./schedule-text.ts";

type Window = PlanSummary["plannedWindow"];

/** Every approval expires, so its end alone is no window. */
export async function plannedStart(
  store: GraphStore,
  view: PlanView,
  requested: RequestedWindow | undefined,
): Promise<Pick<PlanSummary, "plannedWindow" | "startsManually">> {
  const approved = await planWindow(store, view.plan.plan);
  const chosen = approved.at === undefined ? requested : shownWindow(approved.at, approved.until);
  if (view.state !== PlanState.held) return { plannedWindow: chosen };
  if (approved.start === "manual") return { plannedWindow: chosen, startsManually: true };
  // `waitsFor` reports why the calendars cannot be read.
  return { plannedWindow: await withinCalendars(store, view, approved, chosen).catch(() => undefined) };
}

/** Undefined if they do not open while the approval lasts. */
async function withinCalendars(
  store: GraphStore,
  { plan }: PlanView,
  approved: ApprovalWindow,
  chosen: Window,
): Promise<Window> {
  const now = Date.now();
  const [batch] = hasExpired(approved, now) ? [] : await planSchedule(store, plan, allowedSpan(approved, now));
  if (batch === undefined) return chosen;
  const span = earliest(batch)?.span;
  if (span === undefined) return undefined;
  return span.from <= now ? chosen : shownWindow(span.from, endOf(span));
}

function shownWindow(at: number, until: number | undefined): Window {
  return { at: new Date(at).toISOString(), until: until === undefined ? undefined : new Date(until).toISOString() };
}

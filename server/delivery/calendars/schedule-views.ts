/** What `status`, a plan's review and the console show of calendars. */
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { hasExpired, heldText } from "../../../plan/approval/approval-window.ts";
import { reasonsLine } from "../../../plan/review/reason.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { planWindow, isDeferred } from "../../base/stored/stored-plan.ts";
import { EXCEPTION, exceptionSubject } from "./restrictions.ts";
import { type Slot, allowedSpan, earliest, isStatedWindow, neverOpen, planSchedule } from "./schedule.ts";
import { calendarNames, endOf, noWindow, slotText } from "./schedule-text.ts";
import { storedCalendars } from "./stored-calendars.ts";
import { awaitsCarriedApprovals } from "../plans/lifecycle/plan-questions.ts";

type SlotView = NonNullable<PlanDetail["schedule"]>[number];

const SHOWN_DEVICES = 20;
const SHOWN_SLOTS = 50;

/** What a held plan waits for. A replacement has the window of the approvals that it is about to get. */
export async function heldFor(store: GraphStore, view: PlanView): Promise<string> {
  const { plan, follows = plan } = view.plan;
  const window = await planWindow(store, (await awaitsCarriedApprovals(store, view)) ? follows : plan);
  const now = Date.now();
  const within = allowedSpan(window, now);
  const schedule = hasExpired(window, now) ? [] : await planSchedule(store, view.plan, within);
  const never = neverOpen(schedule);
  if (never !== undefined) return `an exception: ${reasonsLine([noWindow(view.plan.plan, never, within)])}`;
  const first = earliest(schedule[0]);
  if (first === undefined) return (await isDeferred(store, view)) ? "its start" : heldText(window);
  return `${window.start === "manual" ? "plan apply in " : ""}${slotText(first, now)}`;
}

export async function calendarFacts(
  store: GraphStore,
  { plan, state }: PlanView,
): Promise<Pick<PlanDetail, "schedule" | "exceptions">> {
  const exceptions: NonNullable<PlanDetail["exceptions"]>[number][] = [];
  for (const { name } of await storedCalendars(store)) {
    const granted = await store.condition(exceptionSubject(plan.plan, name), EXCEPTION);
    if (granted !== undefined) exceptions.push({ calendar: name, message: granted.message });
  }
  const now = Date.now();
  const within = allowedSpan(await planWindow(store, plan.plan), now);
  const batches = FINAL_PLAN_STATES.has(state) ? [] : await planSchedule(store, plan, within);
  const slots = batches.flatMap((batch) => batch.map((slot) => slotView(slot, now)).sort(byStart));
  return {
    ...(slots.length > 0 && { schedule: slots.slice(0, SHOWN_SLOTS) }),
    ...(exceptions.length > 0 && { exceptions }),
  };
}

function byStart(a: SlotView, b: SlotView): number {
  const start = ({ from }: SlotView): number => (from === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(from));
  return start(a) - start(b);
}

function slotView(slot: Slot, now: number): SlotView {
  const { devices, span } = slot;
  const end = span && endOf(span);
  const selected = devices.filter(({ restrictions }) => restrictions.length > 0).map(({ name }) => name);
  return {
    devices: devices.slice(0, SHOWN_DEVICES).map(({ name }) => name),
    deviceCount: devices.length,
    calendars: calendarNames(slot),
    selected: selected.length === 0 || selected.length === devices.length ? undefined : namesText(selected),
    isStated: isStatedWindow(slot, now) || undefined,
    isOpen: span !== undefined && span.from <= now,
    from: span && new Date(span.from).toISOString(),
    until: end === undefined ? undefined : new Date(end).toISOString(),
  };
}

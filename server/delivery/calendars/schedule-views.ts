/** What `status`, a plan's review and the console show of calendars. */
import { stateAt } from "../../../analysis/calendars/open-times.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ApprovalWindow, LATEST_TIME, hasExpired, heldText } from "../../../plan/approval/approval-window.ts";
import { timesOf } from "../../../plan/approval/requested-window.ts";
import { reasonsLine } from "../../../plan/review/reason.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Calendar } from "../../../services/documents/calendars/calendar-types.ts";
import { planWindow, isDeferred } from "../../base/stored/stored-plan.ts";
import { zoneRulesWarnings } from "../../base/zone-rules.ts";
import type { ZoneContext } from "../../inventory/server-context.ts";
import { closedAt, exceptionHint, exceptionsBy } from "./exception-hints.ts";
import { EXCEPTION_MS, exceptionOf, restrictedDevices, restrictionsOf } from "./restrictions.ts";
import {
  type Schedule,
  type Slot,
  allowedSpan,
  earliest,
  isStatedWindow,
  neverOpen,
  planSchedule,
  separateSlots,
  slotOf,
  writtenDevices,
} from "./schedule.ts";
import { calendarNames, calendarsOf, endOf, freezeOf, noWindow, slotText } from "./schedule-text.ts";
import { storedCalendars } from "./stored-calendars.ts";
import { awaitsCarriedApprovals } from "../plans/lifecycle/plan-questions.ts";
import { readHeader } from "../../base/stored/plan-document.ts";

type SlotView = NonNullable<PlanDetail["schedule"]>[number];

const SHOWN_DEVICES = 20;
const SHOWN_SLOTS = 50;

/** What a held plan waits for. A replacement has the window of the approvals that it is about to get. */
export async function heldFor({ store, timeZone }: ZoneContext, view: PlanView): Promise<string> {
  const { plan, follows = plan } = view.plan;
  const window = await planWindow(store, (await awaitsCarriedApprovals(store, view)) ? follows : plan);
  const now = Date.now();
  const within = allowedSpan(window, now);
  const schedule = hasExpired(window, now) ? [] : await planSchedule(store, view.plan, within);
  const never = neverOpen(schedule);
  if (never !== undefined) return `an exception: ${reasonsLine([noWindow(view.plan.plan, never, within)])}`;
  const first = earliest(schedule[0]);
  if (first === undefined) return (await isDeferred(store, view)) ? "its start" : heldText(window, timeZone);
  return `${window.start === "manual" ? "plan apply in " : ""}${slotText(first, now, timeZone)}`;
}

export async function calendarFacts(
  { store, timeZone }: ZoneContext,
  view: PlanView,
): Promise<Pick<PlanDetail, "schedule" | "exceptions" | "exceptionHint" | "exceptionsBy" | "exceptionsFrom">> {
  const exceptions: NonNullable<PlanDetail["exceptions"]>[number][] = [];
  for (const { name } of await storedCalendars(store)) {
    const granted = await exceptionOf(store, view.plan.plan, name);
    if (granted !== undefined) exceptions.push({ calendar: name, message: granted.message });
  }
  const now = Date.now();
  const batches = await presentSchedule(store, view, now);
  const hint = emergencyHint(view, closedCalendars(view, batches.flat(), now));
  return {
    ...shownSchedule(batches, now, timeZone),
    ...(exceptions.length > 0 && { exceptions }),
    ...(hint !== undefined && { exceptionHint: hint }),
    ...exceptionOffer(batches.flat(), now),
  };
}

/** An exception that is granted this long before a start still lasts for an hour after it. */
const EXCEPTION_LEAD_MS = EXCEPTION_MS - 3_600_000;

/** For the calendars that are closed now, or else for those that are closed for all of a later window. */
function exceptionOffer(slots: readonly Slot[], now: number): Pick<PlanDetail, "exceptionsBy" | "exceptionsFrom"> {
  const lost = slots.filter(
    ({ span, within }) => span === undefined && now < within.from && within.from < within.until,
  );
  const closedNow = closedAt(dueRestrictions(slots, now), now);
  const closedLater = lost.flatMap(({ devices, within }) => closedAt(restrictionsOf(devices), within.from));
  const grantors = exceptionsBy(closedNow.length > 0 ? closedNow : closedLater);
  if (grantors === undefined) return {};
  const start = lost.reduce((first, { within }) => Math.min(first, within.from), Infinity);
  const from = closedNow.length > 0 ? now : start - EXCEPTION_LEAD_MS;
  return { exceptionsBy: grantors, ...(from > now && { exceptionsFrom: new Date(from).toISOString() }) };
}

/** For a plan that is not opened yet. `written` has the ids of its devices with operations. */
export async function draftSchedule(
  { store, timeZone }: ZoneContext,
  { plan, policy }: Pick<PlanView["plan"], "plan" | "policy">,
  written: readonly string[],
): Promise<Pick<PlanDetail, "schedule">> {
  const now = Date.now();
  const within = { from: now, until: LATEST_TIME };
  const devices = await restrictedDevices(store, plan, written);
  const slots = policy === "all-or-nothing" ? [slotOf(devices, within)] : separateSlots(devices, within);
  return shownSchedule([slots], now, timeZone);
}

function shownSchedule(batches: Schedule, now: number, teamZone: string): Pick<PlanDetail, "schedule"> {
  const slots = batches.flatMap((batch) => batch.map((slot) => slotView(slot, now, teamZone)).sort(byStart));
  return slots.some(({ calendars }) => calendars.length > 0) ? { schedule: slots.slice(0, SHOWN_SLOTS) } : {};
}

/** For the reply to an approval that leaves the plan waiting. */
export async function exceptionNotices(store: GraphStore, view: PlanView): Promise<readonly string[]> {
  const now = Date.now();
  const slots = (await presentSchedule(store, view, now)).flat();
  const hint = emergencyHint(view, closedCalendars(view, slots, now));
  return hint === undefined ? [] : [hint];
}

/** For the review of a plan whose start or end its request or a calendar states in local time. */
export async function zoneWarnings({ store, timeZone }: ZoneContext, view: PlanView): Promise<readonly string[]> {
  const now = Date.now();
  const restrictions = restrictionsOf(await writtenDevices(store, view.plan));
  const timed = restrictions.filter((each) => each.calendar.windows.length > 0 || !stateAt(each, now).isOpen);
  const { window } = await readHeader(store, view.plan.digest);
  return zoneRulesWarnings([
    ...(window === undefined ? [] : [timeZone]),
    ...timed.map(({ calendar }) => calendar.zone),
  ]);
}

export async function presentSchedule(store: GraphStore, view: PlanView, now: number): Promise<Schedule> {
  if (FINAL_PLAN_STATES.has(view.state)) return [];
  return planSchedule(store, view.plan, allowedSpan(await presentWindow(store, view), now));
}

/** That of its approvals, or else that of its request. */
export async function presentWindow(store: GraphStore, { plan }: PlanView): Promise<ApprovalWindow> {
  const approved = await planWindow(store, plan.plan);
  const { window } = await readHeader(store, plan.digest);
  const requested = window && timesOf(window);
  return { ...approved, at: approved.at ?? requested?.at, until: approved.until ?? requested?.until };
}

/**
 * Those that an exception would open. It does not bring forward a start that a person chose. A weekly window is no
 * news before the approval.
 */
export function closedCalendars({ state }: PlanView, slots: readonly Slot[], now: number): readonly Calendar[] {
  const isFrozen = slots.some((slot) => slot.within.from <= now && freezeOf(slot, now) !== undefined);
  return state === PlanState.waiting && !isFrozen ? [] : closedAt(dueRestrictions(slots, now), now);
}

function dueRestrictions(slots: readonly Slot[], now: number): ReturnType<typeof restrictionsOf> {
  return restrictionsOf(slots.flatMap(({ within, devices }) => (within.from <= now ? devices : [])));
}

function emergencyHint({ plan }: PlanView, closed: readonly Calendar[]): string | undefined {
  const hint = exceptionHint(plan.plan, closed);
  return hint && `In an emergency, ${hint}`;
}

function byStart(a: SlotView, b: SlotView): number {
  const start = ({ from }: SlotView): number => (from === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(from));
  return start(a) - start(b);
}

function slotView(slot: Slot, now: number, teamZone: string): SlotView {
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
    zones: [...new Set([...calendarsOf(slot).map(({ zone }) => zone), teamZone])],
    freeze: freezeOf(slot, now),
  };
}

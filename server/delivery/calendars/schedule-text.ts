/** Slots as text, and as the reasons that stop a plan. */
import { hasEnded, stateAt } from "../../../analysis/calendars/open-times.ts";
import { LATEST_TIME } from "../../../plan/approval/approval-window.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { DEFAULT_ZONE, appointmentText, spanText } from "../../../plan/text/time-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Calendar, Span } from "../../../services/documents/calendars/calendar-types.ts";
import { closedAt, exceptionHint } from "./exception-hints.ts";
import { EXCEPTION_MS, restrictionsOf } from "./restrictions.ts";
import { type OpenSlot, type Slot, isStatedWindow } from "./schedule.ts";

/** Those with windows come first, because the times of a slot are mostly theirs. */
export function calendarsOf({ devices }: Slot): readonly Calendar[] {
  const calendars = restrictionsOf(devices).map(({ calendar }) => calendar);
  const inForce = calendars.filter((calendar) => !hasEnded(calendar, Date.now()));
  return inForce.sort((a, b) => Math.sign(b.windows.length) - Math.sign(a.windows.length));
}

export function calendarNames(slot: Slot): readonly string[] {
  return calendarsOf(slot)
    .map(({ name }) => name)
    .sort();
}

function zoneOf(slot: Slot): string {
  return calendarsOf(slot)[0]?.zone ?? DEFAULT_ZONE;
}

/** The reason of a freeze that applies to it at `now`. */
export function freezeOf({ devices }: Slot, now: number): string | undefined {
  return restrictionsOf(devices).flatMap((each) => stateAt(each, now).freeze?.reason ?? [])[0];
}

function calendarsText(slot: Slot): string {
  const names = calendarNames(slot);
  return `calendar${names.length === 1 ? "" : "s"} ${namesText(names)}`;
}

function devicesText({ devices }: Slot): string {
  const restricted = devices.filter(({ restrictions }) => restrictions.length > 0);
  return namesText((restricted.length > 0 ? restricted : devices).map(({ name }) => name));
}

export function endOf({ until }: Span): number | undefined {
  return until < LATEST_TIME ? until : undefined;
}

/** `the window of calendar core from Sat 11 Jan 2031 22:00 CET until Sun 12 Jan 2031 02:00 CET (freeze: year end)`. */
export function slotText(slot: OpenSlot, now: number, teamZone = zoneOf(slot)): string {
  const span = { from: slot.span.from, until: endOf(slot.span) };
  if (calendarNames(slot).length === 0 || isStatedWindow(slot, now))
    return `the maintenance window ${spanText(span, teamZone)}`;
  const freeze = freezeOf(slot, now);
  if (freeze !== undefined && calendarsOf(slot).every(({ windows }) => windows.length === 0))
    return `the end of the freeze on ${appointmentText(span.from, zoneOf(slot))}: ${freeze} (${calendarsText(slot)})`;
  const window = `the window of ${calendarsText(slot)} ${spanText(span, zoneOf(slot))}`;
  return freeze === undefined ? window : `${window} (freeze: ${freeze})`;
}

/** `within` is the time that was searched. `isRequested`: the request states it, so no approval can extend it. */
export function noWindow(plan: string, slot: Slot, within: Span, { isRequested = false } = {}): Reason {
  const end = endOf(within);
  const limit = end === undefined ? "" : ` before the approval ends at ${appointmentText(end, zoneOf(slot))}`;
  const names = calendarNames(slot);
  if (names.length === 0) return { code: "no-window", message: `a batch of plan ${plan} cannot start${limit}` };
  const verb = names.length === 1 ? "has no window" : "have no common window";
  const otherTime = isRequested
    ? `move its window with: tenure plan refresh ${plan} --at TIME`
    : "approve it for a longer time";
  // An exception would have ended before a later start.
  const exception = within.from < Date.now() + EXCEPTION_MS ? hintAt(plan, slot, within.from) : undefined;
  const remedies = [
    ...(end === undefined ? [] : [otherTime]),
    ...(names.length > 1 && slot.devices.length > 1 ? ["plan it with --policy per-device"] : []),
    exception ?? "change the calendar",
  ];
  return {
    code: "no-window",
    subject: { kind: "plan", name: plan },
    message: `${calendarsText(slot)} ${verb} for ${devicesText(slot)}${limit}`,
    remedy: remedies.join(", or "),
  };
}

/** For a write at `now`. `slot` has the next window. */
export function outsideWindow(plan: string, slot: Slot, now: number): Reason {
  const next = slot.span && `; wait for ${slotText({ ...slot, span: slot.span }, now)}`;
  const [first, second] = slot.devices;
  return {
    code: "outside-window",
    subject: first && second === undefined ? { kind: "device", name: first.name } : { kind: "plan", name: plan },
    message: `${devicesText(slot)} may not be written now${next ?? `; there is no further window in ${calendarsText(slot)}`}`,
    remedy: hintAt(plan, slot, now),
  };
}

export function missedWindow(plan: string, end: number, zone: string): Reason {
  return {
    code: "window-missed",
    subject: { kind: "plan", name: plan },
    message: `the window ended at ${appointmentText(end, zone)}, before Tenure could start`,
  };
}

function hintAt(plan: string, { devices }: Slot, time: number): string | undefined {
  return exceptionHint(plan, closedAt(restrictionsOf(devices), time));
}

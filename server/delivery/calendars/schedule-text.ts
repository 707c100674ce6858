/** Slots as text, and as the reasons that stop a plan. */
import { stateAt } from "../../../analysis/calendars/open-times.ts";
import { LATEST_TIME, utcText } from "../../../plan/approval/approval-window.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Span } from "../../../services/documents/calendars/calendar-types.ts";
import { restrictionsOf } from "./restrictions.ts";
import { type OpenSlot, type Slot, isStatedWindow } from "./schedule.ts";

export function calendarNames({ devices }: Slot): readonly string[] {
  return restrictionsOf(devices)
    .map(({ calendar }) => calendar.name)
    .sort();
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

function spanText(span: Span): string {
  const end = endOf(span);
  return `from ${utcText(span.from)}${end === undefined ? "" : ` until ${utcText(end)}`}`;
}

/** `the window of calendar core from 2031-01-11 21:00:00Z until 2031-01-12 01:00:00Z (freeze: year end)`. */
export function slotText(slot: OpenSlot, now: number): string {
  if (calendarNames(slot).length === 0 || isStatedWindow(slot, now))
    return `the maintenance window ${spanText(slot.span)}`;
  const [freeze] = restrictionsOf(slot.devices).flatMap((each) => stateAt(each, now).freeze ?? []);
  return `the window of ${calendarsText(slot)} ${spanText(slot.span)}${freeze === undefined ? "" : ` (freeze: ${freeze.reason})`}`;
}

/** `within` is the time that was searched. */
export function noWindow(plan: string, slot: Slot, within: Span): Reason {
  const end = endOf(within);
  const limit = end === undefined ? "" : ` before the approval ends at ${utcText(end)}`;
  const names = calendarNames(slot);
  if (names.length === 0) return { code: "no-window", message: `a batch of plan ${plan} cannot start${limit}` };
  const verb = names.length === 1 ? "has no window" : "have no common window";
  const remedies = [
    ...(end === undefined ? [] : ["approve it for a longer time"]),
    ...(names.length > 1 && slot.devices.length > 1 ? ["plan it with --policy per-device"] : []),
    exceptionCommand(plan, slot) ?? "change the calendar",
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
    remedy: exceptionCommand(plan, slot),
  };
}

export function missedWindow(plan: string, closedAt: number): Reason {
  return {
    code: "window-missed",
    subject: { kind: "plan", name: plan },
    message: `the window ended at ${utcText(closedAt)}, before Tenure could start`,
  };
}

function exceptionCommand(plan: string, { devices }: Slot): string | undefined {
  const hasGroup = restrictionsOf(devices).some(({ calendar }) => calendar.exceptionGroup !== undefined);
  return hasGroup ? `tenure plan except ${plan} --reason TEXT` : undefined;
}

/** How a new text of a calendar may allow writes that the old one did not. */
import type { SelectableDevice } from "../../model/device-selector.ts";
import { spanText } from "../../plan/text/time-text.ts";
import { namesText } from "../../plan/text/value-text.ts";
import {
  type Calendar,
  type CalendarWindow,
  DAY_MS,
  type Span,
  WEEKDAYS,
} from "../../services/documents/calendars/calendar-types.ts";
import { lostCoverage } from "../compliance/weakening.ts";
import { startsOn } from "./window-days.ts";

/** A window can reach into the next week. */
const DAYS_APART = Array.from({ length: 15 }, (_, index) => index - 7);
/** When the clocks change, a window with a local end and one with a length differ by this much. */
const CLOCK_CHANGE_MS = 3_600_000;

export function calendarWeakenings(
  before: Calendar,
  after: Calendar,
  inventory: readonly SelectableDevice[],
): readonly string[] {
  const found = [...lostCoverage(before, after, inventory), ...widerWindows(before, after)];
  for (const freeze of before.freezes)
    if (!isCovered(freeze, after.freezes))
      found.push(`the freeze ${spanText(freeze, before.zone)} is shortened or removed`);
  if (after.exceptionGroup !== undefined && after.exceptionGroup !== before.exceptionGroup)
    found.push(`group ${after.exceptionGroup} may grant exceptions`);
  if (after.exceptionRole !== undefined && before.exceptionRole === undefined)
    found.push("admins may grant exceptions");
  return found;
}

function widerWindows(before: Calendar, after: Calendar): readonly string[] {
  if (before.windows.length === 0) return [];
  if (after.windows.length === 0) return ["it no longer limits writes to windows"];
  if (before.zone !== after.zone) return [`its windows move from ${before.zone} to ${after.zone}`];
  const added = after.windows.filter((each) => !wasAllowed(each, before));
  const days = [...added].sort((a, b) => (a.day ?? a.weekday) - (b.day ?? b.weekday)).map(dayText);
  return days.length === 0 ? [] : [`it has new or longer windows on ${namesText([...new Set(days)])}`];
}

function dayText({ day, weekday }: CalendarWindow): string {
  return day === undefined ? (WEEKDAYS[weekday] ?? "") : new Date(day * DAY_MS).toISOString().slice(0, 10);
}

function wasAllowed(window: CalendarWindow, { windows, zone }: Calendar): boolean {
  const allowed = DAYS_APART.flatMap((days) =>
    windows
      .filter((old) => alwaysStarts(old, days, window))
      .map(({ startMs, lengthMs, hasLocalEnd }) => {
        const from = days * DAY_MS + startMs;
        const margin = hasLocalEnd === window.hasLocalEnd || zone === "UTC" ? 0 : CLOCK_CHANGE_MS;
        return { from, until: from + lengthMs - margin };
      }),
  );
  return isCovered({ from: window.startMs, until: window.startMs + window.lengthMs }, allowed);
}

/** Whether `old` starts so many days after each start of `window`. In doubt, it does not. */
function alwaysStarts(old: CalendarWindow, days: number, window: CalendarWindow): boolean {
  if (window.day !== undefined) return startsOn(old, window.day + days);
  if (old.day !== undefined || old.weekday !== (window.weekday + days + 7) % 7) return false;
  const { weeks } = old;
  return weeks === undefined || (days === 0 && window.weeks?.every((week) => weeks.includes(week)) === true);
}

function isCovered(span: Span, cover: readonly Span[]): boolean {
  let reached = span.from;
  for (const { from, until } of [...cover].sort((a, b) => a.from - b.from))
    if (from <= reached) reached = Math.max(reached, until);
  return reached >= span.until;
}

/** When calendars allow a write. A device is open while all of its calendars are. Times are epoch milliseconds. */
import { getOrCreate } from "../../model/grouped.ts";
import {
  type Calendar,
  type CalendarWindow,
  DAY_MS,
  type Freeze,
  type Span,
  WEEK_MS,
} from "../../services/documents/calendars/calendar-types.ts";
import { firstReached, instantOf } from "../../services/documents/calendars/local-time.ts";
import { nextDay, startsOn } from "./window-days.ts";

/** A calendar as it applies to one plan. */
export interface Restriction {
  readonly calendar: Calendar;
  /** The end of the plan's exception. */
  readonly exemptUntil?: number | undefined;
}

export interface CalendarState {
  readonly isOpen: boolean;
  /** The state lasts at least until then. */
  readonly until: number;
  readonly freeze?: Freeze;
}

/** Weekly windows that do not meet in a year, with all its changes of the clocks, never meet. */
const HORIZON_MS = 370 * DAY_MS;
/** A window lasts a week at most, and a local date differs from that in UTC by a day at most. */
const NEARBY_DAYS = 9;

/** A conversion of a local time takes about 0.1 ms. */
const windowsByDay = new WeakMap<Calendar, Map<number, readonly Span[]>>();

function windowsOn(calendar: Calendar, day: number): readonly Span[] {
  const known = getOrCreate(windowsByDay, calendar, () => new Map<number, readonly Span[]>());
  return getOrCreate(known, day, () =>
    calendar.windows.filter((window) => startsOn(window, day)).map((window) => spanOn(window, day, calendar.zone)),
  );
}

/** It is empty if the clocks skip its start, and that moves the start beyond its local end. */
function spanOn({ startMs, lengthMs, hasLocalEnd }: CalendarWindow, day: number, zone: string): Span {
  const start = day * DAY_MS + startMs;
  const from = instantOf(start, zone, "first");
  return { from, until: hasLocalEnd ? firstReached(start + lengthMs, zone) : from + lengthMs };
}

function windowsNear(calendar: Calendar, time: number): readonly Span[] {
  const first = Math.floor(time / DAY_MS) - NEARBY_DAYS;
  return Array.from({ length: 2 * NEARBY_DAYS + 1 }, (_, index) => windowsOn(calendar, first + index)).flat();
}

/** The windows of the first day that has any, beyond those near `time`. */
function windowsBeyond(calendar: Calendar, time: number): readonly Span[] {
  const first = Math.floor(time / DAY_MS) + NEARBY_DAYS + 1;
  const day = Math.min(...calendar.windows.map((window) => nextDay(window, first)));
  return day === Infinity ? [] : windowsOn(calendar, day);
}

function spanAt<S extends Span>(spans: readonly S[], time: number): S | undefined {
  return spans.find(({ from, until }) => from <= time && time < until);
}

function nextStart(spans: readonly Span[], time: number): number {
  return Math.min(...spans.map(({ from }) => from).filter((from) => from > time));
}

export function stateAt({ calendar, exemptUntil = -Infinity }: Restriction, time: number): CalendarState {
  if (time < exemptUntil) return { isOpen: true, until: exemptUntil };
  const freeze = spanAt(calendar.freezes, time);
  if (freeze !== undefined) return { isOpen: false, until: freeze.until, freeze };
  const nextFreeze = nextStart(calendar.freezes, time);
  if (calendar.windows.length === 0) return { isOpen: true, until: nextFreeze };
  const windows = windowsNear(calendar, time);
  const window = spanAt(windows, time);
  if (window !== undefined) return { isOpen: true, until: Math.min(window.until, nextFreeze) };
  const next = nextStart(windows, time);
  return { isOpen: false, until: next < Infinity ? next : nextStart(windowsBeyond(calendar, time), time) };
}

/** It has only freezes, and all have ended. `tenure freeze` leaves such calendars behind. */
export function hasEnded({ windows, freezes }: Calendar, time: number): boolean {
  return windows.length === 0 && freezes.length > 0 && freezes.every(({ until }) => until <= time);
}

/**
 * The first part of `within` in which all are open. Each step leaps to the latest time that a closed one names:
 *
 *     a opens Saturday 22:00 for 4h, b Sunday 00:00 for 4h
 *     Monday: both closed -> Sunday 00:00: both open, until a closes at 02:00
 */
export function nextOpenSpan(restrictions: readonly Restriction[], within: Span): Span | undefined {
  let time = within.from;
  let searchedMs = 0;
  while (time < within.until && searchedMs < HORIZON_MS) {
    const closed = statesAt(restrictions, time).filter(({ isOpen }) => !isOpen);
    if (closed.length === 0) return { from: time, until: closingTime(restrictions, { ...within, from: time }) };
    const next = Math.max(...closed.map(({ until }) => until));
    // A leap to a monthly window or a date counts as a week, so that it does not end the search.
    if (closed.every(({ freeze }) => freeze === undefined)) searchedMs += Math.min(next - time, WEEK_MS);
    time = next;
  }
  return undefined;
}

/** Windows that touch or overlap count as one. */
function closingTime(restrictions: readonly Restriction[], within: Span): number {
  let time = within.from;
  while (time < within.until) {
    const states = statesAt(restrictions, time);
    if (states.some(({ isOpen }) => !isOpen) || time - within.from > HORIZON_MS) return time;
    time = Math.min(...states.map(({ until }) => until));
  }
  return within.until;
}

function statesAt(restrictions: readonly Restriction[], time: number): readonly CalendarState[] {
  return restrictions.map((each) => stateAt(each, time));
}

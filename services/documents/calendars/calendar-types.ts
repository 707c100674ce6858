/** Calendars: the times at which devices may be written. Times are epoch milliseconds. */
import type { SourcePosition } from "../../../model/diagnostic.ts";

/** Calendars are stored as definitions. A name that users give to a definition cannot have a dot. */
export const CALENDAR_PREFIX = "calendar.";

export const WEEKDAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"] as const;
export const DAY_MS = 86_400_000;
export const WEEK_MS = 7 * DAY_MS;

/** It includes `from`, but not `until`. */
export interface Span {
  readonly from: number;
  readonly until: number;
}

/** The first to fifth occurrence of a weekday in its month, or the last. */
export type Week = number | "last";

/** It starts on each such weekday, unless `weeks` or `day` limits it. */
export interface CalendarWindow {
  /** 0 is Monday. */
  readonly weekday: number;
  readonly weeks?: readonly Week[] | undefined;
  /** A single local date, in days since 1970. */
  readonly day?: number;
  /** The local time of its start, in milliseconds after midnight. */
  readonly startMs: number;
  readonly lengthMs: number;
  /** The length is measured on the zone's clocks. Otherwise it is elapsed time, also if the clocks change meanwhile. */
  readonly hasLocalEnd: boolean;
}

export interface Freeze extends Span {
  readonly reason: string;
}

export interface Calendar {
  readonly name: string;
  /** Device names and selectors. */
  readonly devices: readonly string[];
  readonly zone: string;
  /** None: any time outside the freezes. */
  readonly windows: readonly CalendarWindow[];
  readonly freezes: readonly Freeze[];
  /** The group of the approval policy whose members may grant exceptions. */
  readonly exceptionGroup: string | undefined;
  /** The role whose holders may grant them too. */
  readonly exceptionRole: "admin" | undefined;
  readonly positionOf: (field: readonly (string | number)[]) => SourcePosition;
}

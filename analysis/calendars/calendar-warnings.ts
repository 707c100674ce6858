/** The warnings about a valid calendar. A part that has no effect may be a typo that leaves devices unprotected. */
import { type SelectableDevice, unusedValues } from "../../model/device-selector.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { type Calendar, type CalendarWindow, DAY_MS } from "../../services/documents/calendars/calendar-types.ts";
import { readingAt } from "../../services/documents/calendars/local-time.ts";
import { ALLOW_EXCEPTIONS, grantorsText } from "./grantors.ts";
import { UPDATE_RULES, outdatedRules, supersededRules } from "./zone-rules.ts";

export type CalendarDiagnosticCode = "calendar-no-effect" | "calendar-no-exceptions" | "zone-rules-outdated";

export interface CalendarSurroundings {
  readonly devices: readonly SelectableDevice[];
  /** Those of the approval policy; undefined if it is unknown. */
  readonly groups: readonly string[] | undefined;
  readonly now: number;
  /** The version of the time zone rules. */
  readonly zoneRules: string | undefined;
}

interface Doubt {
  readonly code?: CalendarDiagnosticCode;
  readonly field: readonly (string | number)[];
  readonly message: string;
  readonly remedy: string;
}

export function calendarWarnings(calendar: Calendar, surroundings: CalendarSurroundings): Diagnostic[] {
  const { devices, groups, now } = surroundings;
  const doubts = [
    ...unusedLabels(calendar, devices),
    ...passedDates(calendar, now),
    ...endedFreezes(calendar, now),
    ...unknownGroup(calendar, groups),
    ...noExceptions(calendar),
    ...oldRules(calendar, surroundings),
  ];
  return doubts.map(({ code = "calendar-no-effect", field, message, remedy }) => ({
    code,
    severity: "warning",
    message,
    remedy,
    places: [{ kind: "source", position: calendar.positionOf(field) }],
  }));
}

function unusedLabels(calendar: Calendar, devices: readonly SelectableDevice[]): Doubt[] {
  return calendar.devices.flatMap((selector, index) =>
    unusedValues(selector, devices).map((label) => ({
      field: ["devices", index],
      message: `no device has the label ${label}`,
      remedy: "check its spelling with tenure device list",
    })),
  );
}

function endedFreezes({ freezes }: Calendar, now: number): Doubt[] {
  const doubt = { message: "this freeze has ended", remedy: "check its dates, or delete it" };
  return freezes.flatMap(({ until }, index) => (until <= now ? { ...doubt, field: ["freezes", index, "to"] } : []));
}

function passedDates({ windows, zone }: Calendar, now: number): Doubt[] {
  const hasPassed = ({ day = Infinity, startMs, lengthMs }: CalendarWindow): boolean =>
    day * DAY_MS + startMs + lengthMs <= readingAt(now, zone);
  if (windows.length === 0 || !windows.every(hasPassed)) return [];
  return [{ field: ["windows"], message: "all dates have passed, so it never opens", remedy: "add a later date" }];
}

function unknownGroup({ exceptionGroup }: Calendar, groups: readonly string[] | undefined): Doubt[] {
  if (exceptionGroup === undefined || groups === undefined || groups.includes(exceptionGroup)) return [];
  const message = `the approval policy has no group ${exceptionGroup}, so that group cannot grant an exception`;
  const remedy =
    groups.length === 0 ? "add the group to the policy, or use role: admin" : `its groups are ${groups.join(", ")}`;
  return [{ field: ["exceptions", "group"], message, remedy }];
}

function noExceptions(calendar: Calendar): Doubt[] {
  if (grantorsText(calendar) !== undefined) return [];
  const message = `calendar ${calendar.name} allows no exceptions, not even in an emergency`;
  return [{ code: "calendar-no-exceptions", field: [], message, remedy: `to allow them, add ${ALLOW_EXCEPTIONS}` }];
}

/** Recurring windows depend on the rules for years, so their age matters once, when the calendar is put. */
function oldRules({ zone, windows }: Calendar, { zoneRules, now }: CalendarSurroundings): Doubt[] {
  const recurs = windows.some(({ day }) => day === undefined);
  const message = recurs ? outdatedRules([zone], { version: zoneRules, now }) : supersededRules([zone], zoneRules);
  return message === undefined ? [] : [{ code: "zone-rules-outdated", field: ["zone"], message, remedy: UPDATE_RULES }];
}

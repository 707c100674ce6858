/** The console's calendar: the windows, freezes and changes of a period. */
import { windowsIn } from "../../../analysis/calendars/period-windows.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import type { PeriodQuery } from "../../../contract/api/calendars/routes.ts";
import type { CalendarPeriod, FreezeEntry, WindowEntry } from "../../../contract/api/calendars/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import { groupBy } from "../../../model/grouped.ts";
import { type Calendar, DAY_MS, type Span } from "../../../services/documents/calendars/calendar-types.ts";
import { badRequest } from "../../base/request-error.ts";
import { storedCalendars } from "../../delivery/calendars/stored-calendars.ts";
import { listDevices } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { changeEntries } from "./change-entries.ts";
import { directoryOf, nextFreezes } from "./end-freeze.ts";
import { isoText, namedDevices, overlaps } from "./entry-parts.ts";
import { planOfFreeze } from "./start-freeze.ts";

const MAX_DAYS = 100;

export async function calendarPeriod(context: RequestContext, query: PeriodQuery): Promise<CalendarPeriod> {
  const { store } = context;
  const period = { from: Date.parse(query.from), until: Date.parse(query.until) };
  if (period.until <= period.from || period.until - period.from > MAX_DAYS * DAY_MS)
    throw badRequest(`until must be later than from, by at most ${String(MAX_DAYS)} days`);
  const devices = await listDevices(store, query);
  const isFiltered = query.selector !== undefined;
  const now = Date.now();
  const isListed = (freeze: Span): boolean => freeze.until > now || overlaps(freeze, period);
  const calendars = (await storedCalendars(store))
    .filter(({ windows, freezes }) => windows.length > 0 || freezes.some(isListed))
    .filter((calendar) => !isFiltered || devices.some((device) => appliesTo(calendar, device)));
  const freezes = await Promise.all(calendars.map((calendar) => freezeEntries(store, calendar, isListed)));
  const names = isFiltered ? new Set(devices.map(({ name }) => name)) : undefined;
  return {
    windows: windowEntries(calendars, devices, period),
    freezes: freezes.flat().sort((a, b) => compareText(a.from, b.from)),
    ...(await changeEntries(context, period, names)),
  };
}

/** Devices with the same calendars are searched once. Those that a freeze does not set apart share an entry. */
function windowEntries(
  calendars: readonly Calendar[],
  devices: readonly DeviceRecord[],
  period: Span,
): readonly WindowEntry[] {
  const selected = devices.map((device) => ({ device, own: calendars.filter((each) => appliesTo(each, device)) }));
  const times = groupBy(selected, ({ own }) => own.map(({ name }) => name).join()).flatMap((group) => {
    const [{ own }] = group;
    const names = group.map(({ device }) => device.name);
    const withWindows = own.filter(({ windows }) => windows.length > 0).map(({ name }) => name);
    return windowsIn(own, period).map((time) => ({ ...time, calendars: withWindows, names }));
  });
  times.sort((a, b) => (a.from ?? 0) - (b.from ?? 0));
  return groupBy(times, (each) => [each.from, each.until, ...each.calendars].join()).map((same) => ({
    calendars: same[0].calendars,
    ...namedDevices(same.flatMap(({ names }) => names)),
    from: isoText(same[0].from),
    until: isoText(same[0].until),
  }));
}

/** A freeze names all its devices, whatever the filter: ending it opens all of them. */
async function freezeEntries(
  store: GraphStore,
  calendar: Calendar,
  isListed: (freeze: Span) => boolean,
): Promise<readonly FreezeEntry[]> {
  const devices = (await store.devices()).filter((device) => appliesTo(calendar, device));
  const directory = directoryOf(store, calendar);
  const endable = directory === undefined ? nextFreezes(calendar, Date.now()) : [];
  const plan = await planOfFreeze(store, calendar);
  return calendar.freezes.filter(isListed).map((freeze) => ({
    calendar: calendar.name,
    reason: freeze.reason,
    selectors: calendar.devices,
    ...namedDevices(devices.map(({ name }) => name)),
    from: new Date(freeze.from).toISOString(),
    until: new Date(freeze.until).toISOString(),
    plan,
    directory,
    isEndable: endable.includes(freeze),
  }));
}

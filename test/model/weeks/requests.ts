/** The days, calendars and changes of a week as times and API requests. */
import { instanceDocument } from "../documents.ts";
import { pathOf } from "../notation.ts";
import { filesOf } from "../requests.ts";
import { CALENDARS, SERVICES, placesOf } from "./reference.ts";
import type { ChangeStep, Windows } from "./steps.ts";

const MONDAY = Date.UTC(2030, 0, 7);
const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
/** A day's window lasts from 22:00 to 02:00. Freezes begin and end at noon. */
const HOURS = { opens: 22, closes: 26, freezes: 12 };
const COMMON = { kind: "calendar", zone: "UTC", exceptions: { group: "core" } };

function timeOf(day: number, hours: number): string {
  return new Date(MONDAY + (day * 24 + hours) * 3_600_000).toISOString();
}

export const openingOf = (day: number): string => timeOf(day, HOURS.opens);

export function windowCalendars(windows: Windows): object[] {
  return Object.entries(windows).map(([name, days]) => ({
    ...COMMON,
    name,
    devices: CALENDARS[name],
    windows: [{ days: days.map((day) => DAYS[day]), from: "22:00", for: "4h" }],
  }));
}

export function freezeCalendar(days: readonly number[]): object {
  const noon = (day: number): string => timeOf(day, HOURS.freezes).slice(0, "2030-01-07T12:00".length);
  const freezes = [{ from: noon(days[0]!), to: noon(days.at(-1)! + 1), reason: "audit" }];
  return { ...COMMON, name: "freeze", devices: "*", freezes };
}

/** Without a start, the freeze begins at once. */
export function freezeRequest(days: readonly number[], today: number): object {
  const from = days[0] === today ? undefined : timeOf(days[0]!, HOURS.freezes);
  return { devices: ["*"], from, until: timeOf(days.at(-1)! + 1, HOURS.freezes), reason: "an audit" };
}

/** The route and body that plan the change. */
export function changeRequest(
  { subject, policy }: Pick<ChangeStep, "subject" | "policy">,
  value: string,
): readonly [string, object] {
  const options = { mode: "plan", policy };
  if ("leaf" in subject) {
    const edit = { kind: "set", path: pathOf(placesOf(subject)[0]!), value };
    return ["/edits", { ...options, devices: subject.devices, edit }];
  }
  const instance = SERVICES[subject.service]!;
  const document = instanceDocument({ ...instance, values: { [Object.keys(instance.values)[0]!]: value } });
  return ["/services", { ...options, files: filesOf([document], undefined), repair: false }];
}

/** Every second change that has an end states its window in the request, and is approved as `tenure approve` does. */
export function isRequestedWindow({ lasts }: ChangeStep, value: string): boolean {
  return lasts !== undefined && Number(value) % 2 === 0;
}

/** An approval with only a start ends with its first window, so a step without an end gets a distant one. */
export function windowTerms({ startsIn, lasts = 300 }: ChangeStep, today: number): object {
  return {
    ...(startsIn > 0 && { at: openingOf(today + startsIn) }),
    until: timeOf(today + startsIn + lasts - 1, HOURS.closes),
  };
}

import { readFileSync, writeFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { calendarWarnings } from "../../../../analysis/calendars/calendar-warnings.ts";
import { nextOpenSpan, stateAt } from "../../../../analysis/calendars/open-times.ts";
import { windowsIn } from "../../../../analysis/calendars/period-windows.ts";
import { calendarWeakenings } from "../../../../analysis/calendars/weakening.ts";
import { outdatedRules, supersededRules } from "../../../../analysis/calendars/zone-rules.ts";
import { slotLines } from "../../../../plan/text/schedule-text.ts";
import { type Calendar, WEEKDAYS } from "../../../../services/documents/calendars/calendar-types.ts";
import { readServiceDocuments } from "../../../../services/documents/documents.ts";
import { calendarJsonSchema } from "../../../support/schemas/service-schemas.ts";

const SATURDAY = { days: ["sat"], from: "22:00", for: "4h" };
const YEAR_END = { from: "2030-12-20T00:00", to: "2031-01-06T00:00", reason: "year end" };
const BASE = { kind: "calendar", name: "core", devices: ["role=core"], zone: "Europe/Berlin", windows: [SATURDAY] };

function calendarOf(fields: object = {}): Calendar {
  const read = readServiceDocuments("c.json", JSON.stringify({ ...BASE, ...fields }));
  const [document] = read.kind === "ok" ? read.value : [];
  if (document?.kind !== "definition" || document.calendar === undefined) throw new Error(JSON.stringify(read));
  return document.calendar;
}

function nextWindow(from: string, ...calendars: object[]): string | undefined {
  const restrictions = calendars.map((fields) => ({ calendar: calendarOf(fields) }));
  const span = nextOpenSpan(restrictions, { from: Date.parse(from), until: Date.parse("2040-01-01") });
  return span && [span.from, span.until].map((time) => new Date(time).toISOString().slice(0, 16)).join(" ");
}

test("the published schema is current", () => {
  const file = new URL("../../../../docs/schemas/calendar.schema.json", import.meta.url);
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, `${JSON.stringify(calendarJsonSchema(), null, 2)}\n`);
  expect(JSON.parse(readFileSync(file, "utf8"))).toEqual(calendarJsonSchema());
});

describe("daylight saving time", () => {
  const night = { windows: [{ days: ["sun"], from: "02:30", for: "1h" }] };
  const inNewYork = { ...night, zone: "America/New_York" };
  test.for([
    ["a window keeps its length in spring", "2030-03-25", {}, "2030-03-30T21:00 2030-03-31T01:00"],
    ["and follows the local time afterwards", "2030-04-01", {}, "2030-04-06T20:00 2030-04-07T00:00"],
    ["a window keeps its length in autumn", "2030-10-21", {}, "2030-10-26T20:00 2030-10-27T00:00"],
    ["and follows the local time afterwards", "2030-10-28", {}, "2030-11-02T21:00 2030-11-03T01:00"],
    ["a skipped start moves forward", "2030-03-25", night, "2030-03-31T01:30 2030-03-31T02:30"],
    ["also west of Greenwich", "2030-03-05", inNewYork, "2030-03-10T07:30 2030-03-10T08:30"],
    ["a repeated start is the first", "2030-10-21", night, "2030-10-27T00:30 2030-10-27T01:30"],
    ["and does not open again", "2030-10-27T01:30Z", night, "2030-11-03T01:30 2030-11-03T02:30"],
  ] as const)("%s (%s)", ([, from, fields, expected]) => {
    expect(nextWindow(from, fields)).toBe(expected);
  });

  test("a freeze covers both occurrences of a repeated time", () => {
    const { freezes } = calendarOf({ freezes: [{ from: "2030-10-27T02:15", to: "2030-10-27T02:45", reason: "r" }] });
    expect(freezes).toMatchObject([{ from: Date.parse("2030-10-27T00:15Z"), until: Date.parse("2030-10-27T01:45Z") }]);
  });

  test("two zones can meet only in the weeks in which one has changed its clocks", () => {
    const berlin = { windows: [{ days: ["mon"], from: "14:00", for: "1h" }] };
    const newYork = { zone: "America/New_York", windows: [{ days: ["mon"], from: "09:00", for: "1h" }] };
    expect(nextWindow("2030-04-01", berlin, newYork)).toBe("2030-10-28T13:00 2030-10-28T14:00");
  });

  test("a window is open exactly while an independent clock says so", async () => {
    const zones = [
      "Europe/Berlin",
      "America/Los_Angeles",
      "Australia/Lord_Howe",
      "Pacific/Kiritimati",
      "Asia/Kathmandu",
    ];
    const time = fc.integer({ min: Date.parse("2030-01-01"), max: Date.parse("2032-01-01") });
    for (const timeZone of zones) {
      const days = WEEKDAYS.slice(0, 5);
      const calendar = calendarOf({ zone: timeZone, windows: [{ days, from: "08:00", for: "12h" }] });
      const clock = new Intl.DateTimeFormat("en", { timeZone, weekday: "short", hour: "numeric", hourCycle: "h23" });
      const agrees = (at: number): boolean => {
        const part = (type: string) => clock.formatToParts(at).find((each) => each.type === type)!.value;
        const hour = Number(part("hour"));
        const isOpen = !["Sat", "Sun"].includes(part("weekday")) && hour >= 8 && hour < 20;
        return stateAt({ calendar }, at).isOpen === isOpen;
      };
      await fc.assert(fc.property(time, agrees), { seed: 1, numRuns: 60 });
    }
  });
});

describe("a local end", () => {
  const nightly = (from: string, to: string, zone = "America/New_York") => ({
    zone,
    windows: [{ days: WEEKDAYS, from, to }],
  });
  test.for([
    ["holds when the clocks go forward", "2030-03-10", nightly("02:30", "04:00"), "2030-03-10T07:30 2030-03-10T08:00"],
    ["holds when they go back", "2030-11-03", nightly("00:30", "04:00"), "2030-11-03T04:30 2030-11-03T09:00"],
    [
      "that is skipped comes with the jump",
      "2030-03-10",
      nightly("01:00", "02:30"),
      "2030-03-10T06:00 2030-03-10T07:00",
    ],
    ["that is repeated is the first", "2030-11-03", nightly("00:00", "01:30"), "2030-11-03T04:00 2030-11-03T05:30"],
    ["drops a window that is skipped", "2030-03-10", nightly("02:10", "02:50"), "2030-03-11T06:10 2030-03-11T06:50"],
    [
      "can be on the next day",
      "2030-01-01T12:00Z",
      nightly("22:00", "2:00", "UTC"),
      "2030-01-01T22:00 2030-01-02T02:00",
    ],
    ["can be midnight", "2030-01-01T12:00Z", nightly("22:00", "24:00", "UTC"), "2030-01-01T22:00 2030-01-02T00:00"],
  ] as const)("%s", ([, from, fields, expected]) => {
    expect(nextWindow(from, fields)).toBe(expected);
  });
});

describe("a monthly window", () => {
  const on = (days: object, zone = "UTC") => ({ zone, windows: [{ ...days, from: "22:00", for: "4h" }] });
  const tuesday = (...weeks: unknown[]) => on({ days: ["tue"], weeks });
  const frozen = { ...tuesday(2), freezes: [{ from: "2030-01-01T00:00", to: "2030-01-20T00:00", reason: "r" }] };
  test.for([
    ["is on the second Tuesday", "2030-01-01", [tuesday(2)], "2030-01-08T22:00"],
    ["waits for the next month", "2030-01-09T02:00Z", [tuesday(2)], "2030-02-12T22:00"],
    ["is on the last of five", "2030-01-01", [tuesday("last")], "2030-01-29T22:00"],
    ["is on the last of four", "2030-02-01", [tuesday("last")], "2030-02-26T22:00"],
    ["skips months without a fifth", "2030-02-01", [tuesday(5)], "2030-04-30T22:00"],
    ["takes several weeks", "2030-01-03", [tuesday(1, 3)], "2030-01-15T22:00"],
    ["skips a freeze", "2030-01-01", [frozen], "2030-02-12T22:00"],
    ["meets a weekly one", "2030-01-10", [tuesday(2), on({ days: ["tue"] })], "2030-02-12T22:00"],
    [
      "counts local dates",
      "2030-01-01",
      [on({ days: ["thu"], weeks: ["last"] }, "Pacific/Honolulu")],
      "2030-02-01T08:00",
    ],
    ["can be a date years ahead", "2030-01-01", [on({ dates: ["2034-05-06", "2033-02-03"] })], "2033-02-03T22:00"],
    ["is over after its last date", "2030-01-01", [on({ dates: ["2029-12-01"] })], undefined],
    ["may never meet another", "2030-01-01", [tuesday(1), tuesday(2)], undefined],
  ] as const)("%s", ([, from, calendars, expected]) => {
    expect(nextWindow(from, ...calendars)?.split(" ")[0]).toBe(expected);
  });
});

describe("the next window", () => {
  const sunday = (from: string) => ({ windows: [{ days: ["sun"], from, for: "4h" }] });
  const onlyFreeze = { windows: undefined, freezes: [YEAR_END] };
  const long = { freezes: [{ ...YEAR_END, to: "2034-01-01T12:00" }] };
  const touching = { windows: [SATURDAY, ...sunday("02:00").windows] };
  test.for([
    ["is the rest of an open one", "2030-01-05T23:00Z", [{}], "2030-01-05T23:00 2030-01-06T01:00"],
    ["excludes its end", "2030-01-06T01:00Z", [{}], "2030-01-12T21:00 2030-01-13T01:00"],
    ["skips a freeze", "2030-12-16", [{ freezes: [YEAR_END] }], "2031-01-11T21:00 2031-01-12T01:00"],
    ["skips a freeze of years", "2030-12-16", [long], "2034-01-07T21:00 2034-01-08T01:00"],
    ["ends at a freeze", "2030-12-16", [onlyFreeze], "2030-12-16T00:00 2030-12-19T23:00"],
    ["has no end after the last freeze", "2030-12-24", [onlyFreeze], "2031-01-05T23:00 2040-01-01T00:00"],
    ["joins windows that touch", "2030-01-01", [touching], "2030-01-05T21:00 2030-01-06T05:00"],
    ["is common to all calendars", "2030-01-01", [{}, sunday("00:00")], "2030-01-05T23:00 2030-01-06T01:00"],
    ["may not exist", "2030-01-01", [{}, sunday("12:00")], undefined],
  ] as const)("%s", ([, from, calendars, expected]) => {
    expect(nextWindow(from, ...calendars)).toBe(expected);
  });
});

test.for([
  ["zone: Europe/Berlin", "zone: Europe/Berlim", 4, 'unknown time zone "Europe/Berlim"'],
  ["zone: Europe/Berlin", "zone: BST", 4, "unknown time zone"],
  ["zone: Europe/Berlin", 'zone: "+01:00"', 4, "unknown time zone"],
  ["[role=core]", '["role=(core"]', 3, "invalid selector"],
  ["[role=core]", "[role=core,site=ams]", 3, "YAML splits"],
  ["[role=core]", '["r1,r2", role=core,site=ams]', 3, "YAML splits"],
  ["22:00", "24:00", 5, "00:00"],
  ["[sat]", "[saturday]", 5, "sat"],
  ["4h", "8d", 5, "invalid length"],
  ["4h", "4", 5, "duration"],
  ["for: 4h", "for: 4h, to: 02:00", 5, "both an end and a length"],
  [", for: 4h", "", 5, "no end"],
  ["for: 4h", "to: 22:00", 5, "ends at its start"],
  ["for: 4h", "to: 24:30", 5, "24:00"],
  ["[sat]", "[sat], weeks: [6]", 5, "1 to 5, or last"],
  ["[sat]", "[sat], weeks: [second]", 5, "1 to 5, or last"],
  ["days: [sat]", "weeks: [1]", 5, "no day"],
  ["[sat]", "[sat], dates: [2030-03-12]", 5, "cannot be combined"],
  ["days: [sat]", "dates: [2030-02-30]", 5, "invalid date"],
  ["freezes:", "exceptions: {}\nfreezes:", 6, "role: admin"],
  ["freezes:", "exceptions: { role: operator }\nfreezes:", 6, "admin"],
  ["2030-12-20T00:00", "2030-02-30T00:00", 6, "invalid time"],
  ["2030-12-20T00:00", "2030-12-20T00:00Z", 6, "invalid time"],
  ["2031-01-06T00:00", "2031-01-06", 6, "invalid time"],
  ["2031-01-06T00:00", "2030-01-06T00:00", 6, "does not end after its start"],
] as const)("%s as %s is refused with its place", ([good, bad, line, message]) => {
  const text = `kind: calendar
name: core
devices: [role=core]
zone: Europe/Berlin
windows: [{ days: [sat], from: 22:00, for: 4h }]
freezes: [{ from: 2030-12-20T00:00, to: 2031-01-06T00:00, reason: year end }]
`;
  expect(readServiceDocuments("c.yaml", text).kind).toBe("ok");
  expect(readServiceDocuments("c.yaml", text.replace(good, bad))).toMatchObject({
    diagnostics: [{ message: expect.stringContaining(message), places: [{ position: { source: "c.yaml", line } }] }],
  });
});

test.for([
  [{ windows: [{ days: ["sun"], from: "00:00", for: "2h" }], freezes: [YEAR_END, YEAR_END] }, []],
  [{ windows: [{ ...SATURDAY, for: "5h" }] }, ["it has new or longer windows on sat"]],
  [{ windows: [{ ...SATURDAY, weeks: [1, "last"] }] }, []],
  [{ windows: [{ dates: ["2030-01-05"], from: "23:00", for: "2h" }] }, []],
  [{ windows: [{ dates: ["2030-01-06"], from: "23:00", for: "2h" }] }, ["it has new or longer windows on 2030-01-06"]],
  [{ windows: [{ days: ["sat"], from: "22:00", to: "02:00" }] }, ["it has new or longer windows on sat"]],
  [{ exceptions: { role: "admin" } }, ["admins may grant exceptions"]],
  [{ windows: undefined }, ["it no longer limits writes to windows"]],
  [{ zone: "Europe/Paris" }, ["its windows move from Europe/Berlin to Europe/Paris"]],
  [{ devices: ["r2"] }, ["it no longer covers r1"]],
  [{ exceptions: { group: "all" } }, ["group all may grant exceptions"]],
  [{ freezes: [{ ...YEAR_END, to: "2031-01-05T00:00" }] }, [expect.stringContaining("is shortened or removed")]],
])("weakening by %j", ([fields, expected]) => {
  const inventory = [{ name: "r1", labels: { role: "core" } }];
  const before = calendarOf({ freezes: [YEAR_END] });
  const after = calendarOf({ freezes: [YEAR_END], ...fields });
  expect(calendarWeakenings(before, after, inventory)).toEqual(expected);
});

test("a further week of the month weakens a monthly window", () => {
  const monthly = (weeks: unknown[] | undefined) => calendarOf({ windows: [{ ...SATURDAY, weeks }] });
  const weakened = (weeks: unknown[] | undefined) => calendarWeakenings(monthly([2, 4]), monthly(weeks), []).length;
  expect([[2], [4, 2], [2, 3], ["last"], undefined].map(weakened)).toEqual([0, 0, 1, 1, 1]);
});

test.for([
  [{}, "2029a", []],
  [{ exceptions: undefined }, "2029a", ["calendar-no-exceptions"]],
  [{}, "2028f", ["zone-rules-outdated"]],
  [{ zone: "UTC" }, "2020a", []],
  [{ windows: undefined, freezes: [YEAR_END] }, "2025c", []],
  [{ windows: undefined, freezes: [YEAR_END], zone: "America/Vancouver" }, "2025c", ["zone-rules-outdated"]],
  [{ windows: [{ dates: ["2029-06-01"], from: "22:00", to: "23:00" }] }, "2029a", ["calendar-no-effect"]],
] as const)("the warnings about %j with the zone rules %s", ([fields, zoneRules, expected]) => {
  const calendar = calendarOf({ exceptions: { role: "admin" }, ...fields });
  const devices = [{ name: "r1", labels: { role: "core" } }];
  const warnings = calendarWarnings(calendar, { devices, groups: [], now: Date.parse("2030-06-01"), zoneRules });
  expect(warnings.map(({ code }) => code)).toEqual(expected);
});

test("outdated rules are reported for the zones whose rules can change", () => {
  const rules = { version: "2028c", now: Date.parse("2030-01-01") };
  expect(outdatedRules(["UTC", "America/Vancouver"], rules)).toMatch(/\(2028c\).* times in America\/Vancouver may/u);
  expect(outdatedRules(["UTC", "Etc/GMT+5"], rules)).toBeUndefined();
});

test.for([
  ["America/Vancouver", "2026a", true],
  ["canada/pacific", "2025c", true],
  ["America/Vancouver", "2026b", false],
  ["Europe/Berlin", "2025c", false],
  ["America/Vancouver", undefined, false],
] as const)("%s is known to have changed since the rules %s: %s", ([zone, version, hasChanged]) => {
  expect(supersededRules([zone], version) !== undefined).toBe(hasChanged);
  expect(outdatedRules([zone], { version, now: Date.parse("2026-06-01") }) !== undefined).toBe(hasChanged);
});

test("a window is shown in the calendar's zone, and once in each zone whose times differ", () => {
  const times = { from: "2030-01-12T21:00Z", until: "2030-01-13T01:00Z", isOpen: false };
  const zones = ["Europe/Berlin", "Europe/Paris", "America/New_York"];
  expect(slotLines({ devices: ["r1"], deviceCount: 1, calendars: ["core"], ...times, zones })).toEqual([
    "r1: from Sat 12 Jan 2030 22:00 CET until Sun 13 Jan 2030 02:00 CET (calendar core)",
    "  that is from Sat 12 Jan 2030 16:00 EST until Sat 12 Jan 2030 20:00 EST",
  ]);
});

describe("the windows of a period", () => {
  const windows = (from: string, until: string, ...calendars: object[]) =>
    windowsIn(calendars.map(calendarOf), { from: Date.parse(from), until: Date.parse(until) }).map((each) =>
      [each.from, each.until]
        .map((time) => (time === undefined ? "open" : new Date(time).toISOString().slice(5, 16)))
        .join(" "),
    );

  test("keep their bounds at the edges of the period, and follow summer time", () => {
    expect(windows("2030-03-31T00:00Z", "2030-04-06T21:00Z", {})).toEqual([
      "03-30T21:00 03-31T01:00",
      "04-06T20:00 04-07T00:00",
    ]);
  });

  test("are cut and left out by the freeze of another calendar", () => {
    const freeze = { windows: undefined, freezes: [{ ...YEAR_END, from: "2030-12-22T00:00" }] };
    expect(windows("2030-12-20", "2031-01-13", {}, freeze)).toEqual([
      "12-21T21:00 12-21T23:00",
      "01-11T21:00 01-12T01:00",
    ]);
    expect(windows("2030-12-20", "2031-01-13", freeze)).toEqual([]);
  });

  test("have no invented bounds if they never close", () => {
    const always = { windows: [{ days: WEEKDAYS, from: "00:00", for: "24h" }] };
    expect(windows("2030-01-01", "2030-02-01", always)).toEqual(["open open"]);
  });
});

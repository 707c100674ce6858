import { expect, test } from "vitest";
import { addMonths, hoursOn, localSpan, periodOf, weeksOf } from "../../../console/pages/calendar/days.ts";

test("a month has whole weeks from Monday, and its period covers them in every zone", () => {
  const bounds = (month: string) => [weeksOf(month).length, weeksOf(month)[0]![0], weeksOf(month).at(-1)!.at(-1)];
  expect(bounds("2027-02")).toEqual([4, "2027-02-01", "2027-02-28"]);
  expect(bounds("2030-12")).toEqual([6, "2030-11-25", "2031-01-05"]);
  expect(periodOf("2027-02")).toEqual({ from: "2027-01-31T00:00:00Z", until: "2027-03-02T00:00:00Z" });
  expect([addMonths("2030-12", 1), addMonths("2030-01", -1)]).toEqual(["2031-01", "2029-12"]);
});

test.for([
  [
    "into summer time",
    "2030-03-30T21:00Z",
    "2030-03-31T01:00Z",
    "Europe/Berlin",
    ["03-30 from 22:00", "03-31 until 03:00"],
  ],
  [
    "out of summer time",
    "2030-10-26T20:00Z",
    "2030-10-27T00:00Z",
    "Europe/Berlin",
    ["10-26 from 22:00", "10-27 until 02:00"],
  ],
  [
    "in another zone",
    "2030-03-30T21:00Z",
    "2030-03-31T01:00Z",
    "America/New_York",
    ["03-30 17:00–21:00", "03-30 17:00–21:00"],
  ],
  [
    "until midnight",
    "2030-01-05T21:00Z",
    "2030-01-05T23:00Z",
    "Europe/Berlin",
    ["01-05 22:00–24:00", "01-05 22:00–24:00"],
  ],
  ["of whole days", "2030-12-19T23:00Z", "2031-01-05T23:00Z", "Europe/Berlin", ["12-20 all day", "01-05 all day"]],
  [
    "until a midnight that is skipped",
    "2030-09-07T04:00Z",
    "2030-09-08T04:00Z",
    "America/Santiago",
    ["09-07 all day", "09-07 all day"],
  ],
] as const)("the first and last day of a span %s", ([, from, until, zone, expected]) => {
  const span = localSpan({ from, until }, zone);
  expect([span.firstDay, span.lastDay].map((day) => `${day.slice(5)} ${hoursOn(span, day)}`)).toEqual(expected);
});

import { describe, expect, test } from "vitest";
import { readTypedTime } from "../../../../analysis/calendars/typed-time.ts";
import { appointmentText, timestampText } from "../../../../plan/text/time-text.ts";

/** Wednesday, 15:00 in Berlin. */
const now = Date.parse("2030-01-09T14:00Z");
const zone = "Europe/Berlin";

function read(text, near = { after: now }) {
  const time = readTypedTime(text, { zone, now, near });
  return typeof time === "string" ? time : new Date(time).toISOString().slice(0, 16);
}

describe("a typed time", () => {
  test.each([
    ["sat 22:00", "2030-01-12T21:00"],
    [" Saturday  22:00 ", "2030-01-12T21:00"],
    ["wed 16:00", "2030-01-09T15:00"],
    ["wed 15:00", "2030-01-16T14:00"],
    ["22:00", "2030-01-09T21:00"],
    ["6:00", "2030-01-10T05:00"],
    ["tomorrow 22:00", "2030-01-10T21:00"],
    ["2030-07-01 22:00", "2030-07-01T20:00"],
    ["2030-07-01T22:00:00", "2030-07-01T20:00"],
    ["2030-07-01", "2030-06-30T22:00"],
    ["+2h", "2030-01-09T16:00"],
    ["+366d", "2031-01-10T14:00"],
    ["now", "2030-01-09T14:00"],
    ["Sat, 22:00 CET", "2030-01-12T21:00"],
    ["sat 22:00 UTC", "2030-01-12T22:00"],
    ["12 Jan 2030 22:00", "2030-01-12T21:00"],
    ["12 Jan 2030 22:00:00", "2030-01-12T21:00"],
    ["12 Jan 2030", "2030-01-11T23:00"],
    ["2030/01/12 22:00", "2030-01-12T21:00"],
    ["2030-10-27 02:30 CEST", "2030-10-27T00:30"],
    ["2030-10-27 02:30 CET", "2030-10-27T01:30"],
  ])("%j is %s UTC", (text, expected) => expect(read(text)).toBe(expected));

  test("the end of a window follows its start", () => {
    expect(read("02:00", { after: Date.parse("2030-01-12T21:00Z") })).toBe("2030-01-13T01:00");
  });

  test.each([
    ["mon", "2030-01-06T23:00"],
    ["wed 16:00", "2030-01-02T15:00"],
    ["yesterday", "2030-01-07T23:00"],
    ["-7d", "2030-01-02T14:00"],
    ["-400d", "2028-12-05T14:00"],
    ["-1w1d", "2030-01-01T14:00"],
    ["-0d", "2030-01-09T14:00"],
  ])("in a report, %j is %s UTC", (text, expected) => expect(read(text, { before: now })).toBe(expected));

  test.each(["", "sat", "sa 22:00", "24:00", "10pm", "2030-02-30 10:00", "12/01/2030", "2h", "constructor 10:00"])(
    "%j is refused with the accepted forms",
    (text) => expect(read(text)).toContain("is not a time; write it like"),
  );

  test.each(["12.01.2030 22:00", "1/12/2030 22:00", "47495.9"])("%j could mean several days, and is refused", (text) =>
    expect(read(text)).toContain("is not a time"),
  );

  test.each(["-6M", "-1y", "-3mo", "-1.5h", "+", "-7"])("%j is refused with the units", (text) =>
    expect(read(text)).toContain("is not a time; count from now in w, d, h, m (minutes) or s"),
  );

  test("a distance that no date can hold is refused", () => {
    expect(read(`-${"9".repeat(400)}d`)).toContain("is more than 50 years from now");
  });

  test("a weekday or a zone that contradicts the rest is refused", () => {
    expect(read("Sun 12 Jan 2030 22:00")).toContain("is not a time");
    expect(read("sat 22:00 EST")).toContain("Europe/Berlin has CET then");
    expect(read("2030-07-01 22:00 CET")).toContain("Europe/Berlin has CEST then");
  });

  test("a time with milliseconds, as the history shows it, keeps them", () => {
    expect(readTypedTime("2030-01-09 15:00:00.042 CET", { zone, now, near: { before: now } })).toBe(now + 42);
  });

  test("a time that the clocks skip or repeat is refused", () => {
    expect(read("2030-03-31 02:30")).toContain("does not exist in Europe/Berlin");
    expect(read("2030-10-27 02:30")).toContain("occurs twice in Europe/Berlin");
  });
});

test.each([
  ["UTC", "2030-01-09 14:00:00Z", "Wed 9 Jan 2030 14:00 UTC"],
  ["Europe/Berlin", "2030-01-09 15:00:00 CET", "Wed 9 Jan 2030 15:00 CET"],
  ["America/New_York", "2030-01-09 09:00:00 EST", "Wed 9 Jan 2030 09:00 EST"],
  ["Asia/Kathmandu", "2030-01-09 19:45:00 UTC+5:45", "Wed 9 Jan 2030 19:45 UTC+5:45"],
])("a time is shown in %s with the zone's name, and can be typed as shown", (shownIn, timestamp, appointment) => {
  expect(timestampText(now, shownIn)).toBe(timestamp);
  expect(appointmentText(now, shownIn)).toBe(appointment);
  for (const text of [timestamp, appointment])
    expect(readTypedTime(text, { zone: shownIn, now: 0, near: { after: 0 } })).toBe(now);
});

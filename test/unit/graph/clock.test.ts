import { expect, onTestFinished, test } from "vitest";
import { openUserDirectory } from "../../../graph/access/user-directory.ts";
import { correctedTime, countOlder, earliestReading } from "../../../graph/clock/ages.ts";
import { ClockWatch } from "../../../graph/clock/clock-watch.ts";
import type { ClockJump } from "../../../graph/clock/jumps.ts";
import { forwardJumpMs, neededJumps } from "../../../graph/clock/open-jumps.ts";
import { revisionAtTime } from "../../../graph/clock/revision-at.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { CHAIN_START } from "../../../graph/journal/record-line.ts";
import { versionAt } from "../../../graph/running/version-at.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { UNNUMBERED, isAfter } from "../../../graph/plans/plan-view.ts";

const DAY = 86_400_000;

function jump(record: number, from: number, to: number, kind: ClockJump["kind"] = "step"): ClockJump {
  return { kind, record, from: from * DAY, to: to * DAY };
}

test.each([
  { clock: "is right", days: [10, 20, 99], count: 2 },
  { clock: "was behind", days: [10, 20, 99, 5], jumps: [jump(3, 100, 5), jump(4, 5, 100)], count: 2 },
  { clock: "was behind from the start", days: [1, 2], jumps: [jump(2, 2, 99)], count: 0 },
  { clock: "may have been corrected in a reboot", days: [1, 2], jumps: [jump(2, 2, 99, "downtime")], count: 0 },
  {
    clock: "was ahead, and shows day 30",
    days: [10, 385, 21],
    jumps: [jump(1, 20, 385), jump(2, 385, 20)],
    now: 30,
    count: 3,
  },
  { clock: "is behind", days: [10, 99, 30], now: 30, count: 1 },
  { clock: "may be behind", days: [49, 50, 60, 40, 99], count: 1 },
  { clock: "was ahead", days: [10, 385, 21, 99], count: 3 },
  { clock: "was ahead lately", days: [10, 385, 98], count: 1 },
  { clock: "was ahead from the start", days: [385, 21, 99], count: 0 },
  { clock: "was ahead from the start, and is accepted", days: [385, 21, 99], accepted: 1, count: 2 },
])(
  "before day 50, $count segments are old if the clock $clock",
  ({ days, jumps = [], now = 100, accepted = 0, count }) => {
    const ends = days.map((day, index) => ({ n: index + 1, time: new Date(day * DAY).toISOString() }));
    expect(countOlder(ends, { before: new Date(50 * DAY) }, { now: now * DAY, jumps, accepted })).toBe(count);
  },
);

test.each([
  { jumps: [], day: 55 },
  { jumps: [jump(1, 10, 20)], day: 55 },
  { jumps: [jump(1, 60, 90, "downtime")], day: 25 },
  { jumps: [jump(1, 90, 455), jump(2, 455, 90)], day: 55 },
  { jumps: [jump(1, 90, 40), jump(2, 40, 90)], day: 5 },
])("45 days of running before day 100 begin no earlier than day $day", ({ jumps, day }) => {
  expect(earliestReading(45 * DAY, { now: 100 * DAY, jumps, accepted: 0 })).toBe(day * DAY);
});

test.each([
  { clock: "was ahead", days: [5, 376, 20], jumps: [jump(1, 10, 375), jump(2, 377, 12)], answers: "1 2? 2? 3" },
  { clock: "was behind", days: [5, 2, 20], jumps: [jump(1, 10, 1), jump(2, 3, 12)], answers: "1? 2? 2 3" },
  {
    clock: "was wrong between revisions",
    days: [5, 20],
    jumps: [jump(1, 10, 375), jump(1, 377, 12)],
    answers: "1 1 1 2",
  },
  { clock: "froze the journal", days: [5, 375, 20], jumps: [jump(2, 375, 12, "inherited")], answers: "1? 1? 2? 3?" },
  {
    clock: "froze it, and is accepted",
    days: [5, 375, 20],
    jumps: [jump(2, 375, 12)],
    accepted: 2,
    answers: "1? 1? 2? 3",
  },
])("revisions and doubts on days 7, 11, 15 and 25 if the clock $clock", ({ days, jumps, accepted = 0, answers }) => {
  const revisions = days.map((day, index) => ({ revision: index + 1, record: index + 1, time: day * DAY }));
  const found = [7, 11, 15, 25].map((day) => revisionAtTime(revisions, day * DAY, { now: 30 * DAY, jumps, accepted }));
  expect(found.map(({ revision, doubt }) => `${revision}${doubt ? "?" : ""}`).join(" ")).toBe(answers);
});

const step = (from: number, to: number): ClockJump => ({ ...jump(1, from, to), isMeasured: true });

test.each([
  { clock: "jumped forward", jumps: [step(90, 99)], days: 9 },
  { clock: "jumped by a minute", jumps: [step(99, 99.001)], days: 0 },
  { clock: "jumped over a week ago", jumps: [step(80, 90)], days: 0 },
  { clock: "jumped then and again", jumps: [step(80, 90), step(97, 99)], days: 2 },
  { clock: "was corrected", jumps: [step(98, 400), step(401, 99)], days: 0 },
  { clock: "was corrected in part", jumps: [step(96, 105), step(105, 99)], days: 3 },
  { clock: "was corrected in a reboot", jumps: [step(96, 105), jump(1, 105, 99)], days: 0 },
  { clock: "was behind for long", jumps: [step(60, 10), step(49, 99)], days: 0 },
  { clock: "was behind after a reboot", jumps: [jump(1, 95, 0), step(0, 99)], days: 0 },
  { clock: "was switched off", jumps: [jump(1, 50, 99, "downtime")], days: 0 },
])("a clock that $clock is reported as $days days ahead", ({ jumps, days }) => {
  expect(forwardJumpMs({ now: 100 * DAY, jumps, accepted: 0 })).toBe(days * DAY);
});

test.each([
  { which: "precede the history", jumps: [jump(1, 5, 6, "downtime"), jump(2, 10, 900), jump(3, 900, 10)], kept: 0 },
  { which: "surround its first revision", jumps: [jump(4, 10, 50), jump(5, 50, 10)], kept: 2 },
  { which: "repeat its times", jumps: [jump(1, 60, 40)], kept: 1 },
  { which: "are within a year of measured time", jumps: [jump(1, 5, 6), jump(2, 40, 990, "downtime")], kept: 2 },
])("a prune keeps $kept of the jumps that $which", ({ jumps, kept }) => {
  const oldest = { record: 5, time: new Date(50 * DAY).toISOString() };
  expect(neededJumps({ now: 1000 * DAY, jumps, accepted: 0 }, oldest)).toHaveLength(kept);
});

test.each(["step", "downtime"] as const)("only times from a clock that a %s put ahead are corrected", (kind) => {
  const clock = { now: 30 * DAY, jumps: [jump(1, 20, 385, kind), jump(2, 386, 21)], accepted: 0 };
  const records = [10, 385, 22].map((day, index) => ({ record: index + 1, time: new Date(day * DAY).toISOString() }));
  expect(records.map((each) => correctedTime(each, clock) / DAY)).toEqual([10, 20, 22]);
});

test("a time from a clock that was behind is corrected, and downtime makes no time younger", () => {
  const jumps = [jump(1, 20, 1), jump(2, 2, 21), jump(3, 23, 29, "downtime")];
  const records = [10, 2, 22].map((day, index) => ({ record: index + 1, time: new Date(day * DAY).toISOString() }));
  expect(records.map((each) => correctedTime(each, { now: 30 * DAY, jumps, accepted: 0 }) / DAY)).toEqual([10, 21, 22]);
});

test.each([
  { clock: "is right", days: [10, 20, 30], answers: "0 1 2 3" },
  { clock: "was behind", days: [10, 20, 2, 40], jumps: [jump(1, 29, 1), jump(1, 3, 31)], answers: "0 1 2 4" },
  { clock: "may have been behind", days: [10, 20, 2, 40], answers: "0-3 1-3 3 4" },
  { clock: "was ahead from the start", days: [99, 20, 30], answers: "0-1 0-1 2 3" },
  { clock: "may have been ahead", days: [10, 99, 20, 40], answers: "0 1-2 3 4" },
])("running versions on days 5, 15, 25 and 45 if the clock $clock", ({ days, jumps = [], answers }) => {
  const index = { first: 1, sequences: [], times: days.map((day) => day * DAY) };
  const found = [5, 15, 25, 45].map((day) => versionAt(index, day * DAY, { now: 50 * DAY, jumps, accepted: 0 }));
  expect(found.map(({ earliest, latest }) => [...new Set([earliest, latest])].join("-")).join(" ")).toBe(answers);
});

test("a token that is issued while the clock is ahead deletes no other", async () => {
  const folder = testFolder();
  let now = 0;
  const journal = { last: CHAIN_START, segmentEnds: () => [] };
  const watch = await ClockWatch.open({
    folder,
    files: realFiles,
    journal,
    clock: () => new Date(now),
    uptime: () => 0,
  });
  const users = await openUserDirectory(folder, realFiles, watch);
  onTestFinished(() => users.close());
  for (const id of ["first", "second"]) {
    const token = { id, user: "ann", label: id, sha256: id, created: now, expires: now + DAY, revoked: false };
    await users.record(() => ({ kind: "add-token", token }));
    now += 365 * DAY;
  }
  expect(users.table.tokens.map(({ id }) => id)).toEqual(["first", "second"]);
});

test("a new record follows an unnumbered plan of an old snapshot, whatever its time", () => {
  const plan = { record: UNNUMBERED, notAfter: 7, time: "2030" };
  expect([7, 8].map((record) => isAfter({ record, time: "1970" }, plan))).toEqual([false, true]);
});

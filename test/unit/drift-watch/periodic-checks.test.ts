import { expect, test } from "vitest";
import { ROUNDS, driftSchema, dueDevices } from "../../../server/operations/devices/watch/periodic-checks.ts";

const HOUR = 3_600_000;
const ROUND = HOUR / ROUNDS;

/** Five hours of a fleet whose devices have one age. A read ends a little after its round starts. */
function simulate(size: number, age: number) {
  const readAt = new Map(Array.from({ length: size }, (_, index) => [`d${index}`, -age]));
  const rounds: number[] = [];
  let longestGap = 0;
  for (let now = ROUND; now <= 5 * HOUR; now += ROUND) {
    const due = dueDevices(new Map([...readAt].map(([id, time]) => [id, now - time])), HOUR);
    for (const id of due) readAt.set(id, now + 20_000);
    longestGap = Math.max(longestGap, now - Math.max(0, Math.min(...readAt.values())));
    rounds.push(due.length);
  }
  return { longestGap, largestRound: Math.max(...rounds), reads: rounds.reduce((sum, each) => sum + each) };
}

test.each([1, 2, 13, 100, 1000].flatMap((size) => [0, 240 * HOUR].map((age) => [size, age])))(
  "%i devices that were read together %i ms ago are read hourly, without a burst",
  (size, age) => {
    const { longestGap, largestRound, reads } = simulate(size, age);
    expect(longestGap).toBeLessThan(HOUR);
    expect(largestRound).toBe(Math.ceil(size / ROUNDS));
    expect(reads).toBeGreaterThanOrEqual(5 * size);
    expect(reads).toBeLessThanOrEqual(5.1 * size);
  },
);

test("the interval is an hour, unless it is set or switched off", () => {
  const every = [undefined, {}, { every: "15m" }, { every: "off" }].map((each) => driftSchema.parse(each).every);
  expect(every).toEqual([HOUR, HOUR, HOUR / 4, undefined]);
  expect(driftSchema.safeParse({ every: "never" }).success).toBe(false);
});

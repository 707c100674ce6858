/** A list in use is replaced by a random variation of itself, written without numbers. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { withKeptNumbers } from "../../../codec/cli/lists/keep-numbers.ts";
import {
  type Entry,
  LIST_KINDS,
  entriesIn,
  numberedText,
  planned,
  replacement,
} from "../../support/cli/replaced-lists.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const SCALE = runCount(1, 20);
const IDS = [0, 1, 2, 3, 4, 5, 6, 7, 8];

/** Some are as dense as can be. */
const oldLists = fc
  .tuple(
    fc.subarray(IDS, { minLength: 1 }),
    fc.array(fc.constantFrom(1, 2, 5, 10, 10, 100), { minLength: 9, maxLength: 9 }),
  )
  .map(([ids, steps]) => ids.map((id, at) => ({ id, seq: steps.slice(0, at + 1).reduce((sum, step) => sum + step) })));
const newLists = fc.oneof(fc.subarray(IDS, { minLength: 1 }), fc.shuffledSubarray(IDS, { minLength: 1 }));

/** By trying all subsets: the most entries that can keep their numbers, with room for the others. */
function mostKept(old: readonly Entry[], rules: readonly string[], at = 0, last = 0): number {
  if (at === rules.length) return 0;
  const seq = old.find(({ rule }) => rule === rules[at])?.seq ?? 0;
  const renumbered = mostKept(old, rules, at + 1, last + 1);
  return seq > last ? Math.max(renumbered, 1 + mostKept(old, rules, at + 1, seq)) : renumbered;
}

function expectKept(old: readonly Entry[], rules: readonly string[], entries: readonly Entry[]): number {
  expect(entries.map(({ rule }) => rule)).toEqual(rules);
  expect(entries.every(({ seq }, at) => Number.isInteger(seq) && seq > (entries[at - 1]?.seq ?? 0))).toBe(true);
  const kept = entries.filter(({ seq, rule }) => old.some((each) => each.seq === seq && each.rule === rule));
  expect(kept).toHaveLength(mostKept(old, rules));
  return kept.length;
}

test("as many entries as possible keep their numbers", async () => {
  const property = fc.property(oldLists, newLists, (present, ids) => {
    const old = present.map(({ id, seq }) => ({ seq, rule: String(id) }));
    const typed = ids.map((id, at) => ({ seq: (at + 1) * 10, rule: String(id), isChosen: true }));
    expectKept(old, ids.map(String), withKeptNumbers(old, typed));
  });
  await fc.assert(property, { seed: testSeed(), numRuns: 500 * SCALE });
});

test.for(LIST_KINDS)("$name ends with the requested entries, and no session is shut down", async (kind) => {
  const property = fc.property(oldLists, newLists, (present, ids) => {
    const old = present.map(({ id, seq }) => ({ seq, rule: kind.rule(id) }));
    const rules = ids.map(kind.rule);
    const text = replacement(kind, rules);
    const plan = planned(kind.model, kind.users + numberedText(kind, old), (device) => {
      device.load(text);
      expect(device.load(text)).toEqual([]);
    });
    const entries = entriesIn(plan.text);
    const kept = expectKept(old, rules, entries);
    expect(plan.commands.join("\n")).not.toContain("shutdown");
    if (kept === old.length)
      expect(plan.commands.filter((each) => /permit|deny|^ *no /u.test(each))).toHaveLength(rules.length - kept);
  });
  await fc.assert(property, { seed: testSeed(), numRuns: 8 * SCALE });
});

/** The seeded edit properties as tests, one for each kind. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runCount, testSeed } from "../../seed.ts";
import type { FamilyCase } from "../family-suite.ts";
import { SampleEdits, samplesOf } from "./sample-edits.ts";
import { Tally } from "./tally.ts";
import type { Limits } from "./trial.ts";

/** Full runs. Without any, each kind gets a brief one. */
export const RUNS = Number(process.env["TENURE_EDIT_RUNS"] ?? runCount(0, 10));

export function editSuite(set: FamilyCase & Limits): void {
  describe("edits", () => {
    const total = new Tally();
    let edits: SampleEdits;
    beforeAll(async () => {
      edits = await SampleEdits.of(set);
    });
    afterAll(() => {
      if (RUNS > 0) process.stdout.write(total.report(set.title));
    });

    test.each([...new Set(samplesOf(set).map(({ kind }) => kind))])("%s", async (kind) => {
      const tally = new Tally(total);
      for (let run = 0; run < Math.max(RUNS, 1); run += 1)
        await edits.run(kind, `${testSeed()} ${run}`, tally, RUNS === 0);
      if (tally.violations().length > 0) expect.fail(`seed ${testSeed()}\n${tally.violations().join("\n")}`);
      // A removal is never refused.
      expect(tally.counts.exact + tally.counts.warned, tally.report(kind)).toBeGreaterThan(Math.max(RUNS, 1));
    });

    test("refusals are the exception", () => {
      const { exact, warned, refused } = total.counts;
      expect(refused, total.report(set.title)).toBeLessThanOrEqual((exact + warned) / 4);
    });
  });
}

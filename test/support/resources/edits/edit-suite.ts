/** The seeded edit properties as tests, one for each kind. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runCount, testSeed } from "../../seed.ts";
import type { FamilyCase } from "../family-suite.ts";
import { SampleEdits, samplesOf } from "./sample-edits.ts";
import { Tally } from "./tally.ts";

const GIVEN_RUNS = process.env["TENURE_EDIT_RUNS"];
const RUNS = Number(GIVEN_RUNS ?? runCount(1, 40));

export function editSuite(set: FamilyCase): void {
  describe.runIf(GIVEN_RUNS !== undefined)("edits", () => {
    const total = new Tally();
    let edits: SampleEdits;
    beforeAll(async () => {
      edits = await SampleEdits.of(set);
    });
    afterAll(() => {
      if (GIVEN_RUNS !== undefined) process.stdout.write(total.report(set.title));
    });

    test.each([...new Set(samplesOf(set).map(({ kind }) => kind))])("%s", async (kind) => {
      const tally = new Tally(total);
      for (let run = 0; run < RUNS; run += 1) await edits.run(kind, `${testSeed()} ${run}`, tally);
      if (tally.violations().length > 0) expect.fail(`seed ${testSeed()}\n${tally.violations().join("\n")}`);
      const { exact, warned, refused } = tally.counts;
      expect(refused, tally.report(kind)).toBeLessThan(exact + warned);
    });
  });
}

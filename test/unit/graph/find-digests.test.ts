import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findDigests } from "../../../graph/history/find-digests.ts";
import { testSeed } from "../../support/seed.ts";

test("finds the digests that a search of every character finds", async () => {
  const length = fc.oneof(fc.constantFrom(0, 63, 64, 64, 65, 128), fc.nat(70));
  const run = fc.tuple(length, fc.constantFrom("", "/", ":", "`", "g", "A", '","'));
  await fc.assert(
    fc.property(fc.array(run), (runs) => {
      const text = runs.map(([digits, end], at) => "".padEnd(digits, `${at}09af`) + end).join("");
      expect(findDigests(text)).toEqual(text.match(/(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])/g) ?? []);
    }),
    { seed: testSeed("TENURE_HISTORY_SEED"), numRuns: 1000 },
  );
});

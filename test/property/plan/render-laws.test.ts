/** A plan makes the same configuration in every protocol. Who carries it out here shares no code with who wrote it. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { DataTree } from "../../../model/tree.ts";
import { pair } from "../../support/arbitrary-pair.ts";
import { siteData, siteSchema } from "../../support/arbitrary-site.ts";
import { type CarriedOut, carryOut } from "../../support/carry-out.ts";
import { plainTree } from "../../support/plain-tree.ts";
import { outlineOf } from "../../support/tree-outline.ts";

const numRuns = Number(process.env["PLAN_RUNS"] ?? 200);

/** How often a way of saying something was tried: a law about what never occurs says nothing. */
class Tally {
  readonly #counts = new Map<string, number>();

  add({ patch, message, wholeLists }: CarriedOut): void {
    const words = [...JSON.stringify(patch).matchAll(/"operation":"([a-z]+)"/gu)].map(
      ([, word]) => `patch ${word ?? ""}`,
    );
    for (const word of ["delete", "replace", "update"] as const)
      if (message[word].length > 0) words.push(`gNMI ${word}`);
    if (wholeLists.length > 0) words.push("whole list");
    for (const word of new Set(words)) this.#counts.set(word, (this.#counts.get(word) ?? 0) + 1);
  }

  /** Those of the words that were tried less often than `least`. */
  rare(words: readonly string[], least: number): readonly string[] {
    return words.filter((word) => (this.#counts.get(word) ?? 0) < least);
  }
}

const WORDS = [
  ...["insert", "merge", "move", "remove", "replace"].map((word) => `patch ${word}`),
  ...["delete", "replace", "update"].map((word) => `gNMI ${word}`),
  "whole list",
];

async function check(pairs: fc.Arbitrary<readonly [DataTree, DataTree]>): Promise<Tally> {
  const tally = new Tally();
  await fc.assert(
    fc.property(pairs, ([desired, observed]) => {
      const carriedOut = carryOut(desired, observed);
      fc.pre(carriedOut !== undefined);
      tally.add(carriedOut);
      for (const [server, result] of Object.entries(carriedOut.results))
        expect(outlineOf(plainTree(desired.schema, result)), server).toEqual(outlineOf(desired));
    }),
    { numRuns },
  );
  return tally;
}

describe("a YANG Patch and a gNMI Set make the desired configuration", () => {
  it("of any schema", async () => {
    expect((await check(pair(["set"], "json"))).rare(WORDS, 1)).toEqual([]);
  });

  it("of one where the user's order is everywhere", async () => {
    const tree = siteData().map((data) => plainTree(siteSchema, data));
    const words = WORDS.filter((word) => word !== "patch replace");
    expect((await check(fc.tuple(tree, tree))).rare(words, numRuns / 20)).toEqual([]);
  });
});

/** Runs fixed sequences of requests and faults against the whole product. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { EXAMPLES } from "./examples.ts";
import { Product } from "./product.ts";
import { commandOf, runSequence } from "./run-sequence.ts";

/** The examples of every CI run: one each for approval rules, pools, lists, the CLI, held changes and calendars. */
export const MAIN_EXAMPLES = [
  "a device that is down keeps its approval rule, also when the change is completed",
  "an open plan does not get a reserved value",
  "a Native resource inserts, moves and deletes entries around an override, and repairs their order",
  "the undo of a refused CLI write leaves a colleague's line, and the next plan can write",
  "a later commit does not send a change that waits for its window",
  "a freeze holds a put, a revert and a rollback, under both policies",
];

export const OTHER_EXAMPLES = Object.keys(EXAMPLES).filter((name) => !MAIN_EXAMPLES.includes(name));

export function testExamples(names: readonly string[]): void {
  let product: Product;

  beforeAll(async () => {
    product = await Product.start();
  });

  afterAll(() => product.stop());

  test.each(names)("%s", async (name) => {
    const steps = EXAMPLES[name];
    const sequence = await runSequence(product, steps.map(commandOf));
    expect(sequence.steps).toBe(steps.length);
  });
}

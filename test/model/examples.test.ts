/** Fixed sequences of requests and faults against the whole product. See "Model-based test" in CONTRIBUTING.md. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { EXAMPLES } from "./examples.ts";
import { Product } from "./product.ts";
import { commandOf, runSequence } from "./run-sequence.ts";

let product: Product;

beforeAll(async () => {
  product = await Product.start();
});

afterAll(() => product.stop());

test.each(Object.entries(EXAMPLES))("%s", async (_, steps) => {
  const sequence = await runSequence(product, steps.map(commandOf));
  expect(sequence.steps).toBe(steps.length);
});

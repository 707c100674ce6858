/** Random sequences of requests and faults against the whole product. See "Model-based test" in docs/development/testing.md. */
import * as fc from "fast-check";
import { afterAll, beforeAll, test } from "vitest";
import { checkOnce } from "./check-once.ts";
import { runCount, testSeed } from "../support/seed.ts";
import { Product } from "./product.ts";
import { commandOf, runSequence } from "./run-sequence.ts";
import { THEMES, openingOf, stepOf } from "./themes.ts";

const SEED = testSeed();
const SEQUENCES = Number(process.env["TENURE_MODEL_RUNS"] ?? runCount(12, 2000));
const MAX_STEPS = 10;
const SHRINKS = process.env["TENURE_MODEL_SHRINK"] !== "0";

let product: Product;

beforeAll(async () => {
  product = await Product.start();
});

afterAll(() => product.stop());

const themes = Object.entries(THEMES).map(([name, theme], index, all) => ({
  name,
  theme,
  seed: SEED * all.length + index,
}));
const rounds = Array.from({ length: Math.ceil(SEQUENCES / themes.length) }, (_, round) => round);
const sequences = rounds.flatMap((round) => themes.map((each) => ({ ...each, round })));

// Each sequence is a test: a failure stops no other, and `-t` repeats one alone.
for (const { name, theme, seed, round } of sequences)
  test(`random sequence: ${name} ${round}`, { timeout: 0 }, async () => {
    const result = await checkOnce(
      fc.property(
        openingOf(theme),
        fc.commands([stepOf(theme).map(commandOf)], { maxCommands: MAX_STEPS, size: "max" }),
        async (opening, commands) => void (await runSequence(product, [...opening.map(commandOf), ...commands])),
      ),
      { seed, round, shrinks: SHRINKS },
    );
    if (!result.failed) return;
    const [opening = [], commands] = result.counterexample ?? [];
    const again = `TENURE_MODEL_RUNS=${SEQUENCES} npm test -- test/model --seed ${SEED} -t '${name} ${round}$'`;
    throw new Error(
      `Shrunk ${result.numShrinks} times. To repeat: ${again}\n\n${(result.errorInstance as Error).message}\n\nSteps: ${[...opening.map(commandOf), commands].join()}`,
    );
  });

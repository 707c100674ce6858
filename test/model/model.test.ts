/** Random sequences of requests and faults against the whole product. See "Model-based test" in CONTRIBUTING.md. */
import fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runCount, testSeed } from "../support/seed.ts";
import { checkStore } from "./compare.ts";
import { Product } from "./product.ts";
import { Sequence } from "./sequence.ts";
import { EXAMPLES } from "./examples.ts";
import type { Step } from "./steps.ts";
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

function commandOf(step: Step): fc.AsyncCommand<Sequence, undefined> {
  return {
    check: (sequence) => sequence.allows(step),
    run: (sequence) => sequence.take(step),
    toString: () => JSON.stringify(step),
  };
}

async function run(commands: Iterable<fc.AsyncCommand<Sequence, undefined>>): Promise<Sequence> {
  const sequence = await Sequence.start(product);
  try {
    await fc.asyncModelRun(() => ({ model: sequence, real: undefined }), commands);
    await checkStore(sequence);
    return sequence;
  } catch (error) {
    throw new Error(`${sequence.transcript.join("\n")}\n\n${(error as Error).message}`, { cause: error });
  }
}

test.each(Object.entries(EXAMPLES))("%s", async (_, steps) => {
  const sequence = await run(steps.map(commandOf));
  expect(sequence.steps).toBe(steps.length);
});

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
    const result = await fc.check(
      fc.asyncProperty(
        openingOf(theme),
        fc.commands([stepOf(theme).map(commandOf)], { maxCommands: MAX_STEPS, size: "max" }),
        async (opening, commands) => void (await run([...opening.map(commandOf), ...commands])),
      ),
      { seed, path: String(round), numRuns: 1, unbiased: true, endOnFailure: !SHRINKS },
    );
    if (!result.failed) return;
    const [opening = [], commands] = result.counterexample ?? [];
    const again = `TENURE_MODEL_RUNS=${SEQUENCES} npm test -- test/model --seed ${SEED} -t '${name} ${round}$'`;
    throw new Error(
      `Shrunk ${result.numShrinks} times. To repeat: ${again}\n\n${(result.errorInstance as Error).message}\n\nSteps: ${[...opening.map(commandOf), commands].join()}`,
    );
  });

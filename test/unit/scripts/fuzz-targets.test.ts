/** The fuzz targets for a moment, so that they are right when somebody lets them run for long. */
import { expect, it } from "vitest";
import { PARSER_TARGETS, TARGET_NAMES, fuzzTarget } from "../../fuzz/targets.ts";

const SEED = 42;

it.each(PARSER_TARGETS)("%s: what is generated is read or refused, and loses nothing", async (name) => {
  const target = await fuzzTarget(name, SEED);
  const verdicts = { read: 0, refused: 0 };
  for (let iteration = 0; iteration < 150; iteration += 1) {
    verdicts[target.check(target.textOf(iteration), iteration)] += 1;
  }
  expect(verdicts.read).toBeGreaterThan(10);
  expect(verdicts.refused).toBeGreaterThan(10);
});

it.each(TARGET_NAMES)("%s: a seed gives the same texts again, another seed gives others", async (name) => {
  const texts = async (seed: number): Promise<readonly string[]> => {
    const target = await fuzzTarget(name, seed);
    return Array.from({ length: 5 }, (_, iteration) => target.textOf(iteration));
  };
  expect(await texts(SEED)).toEqual(await texts(SEED));
  expect(await texts(SEED + 1)).not.toEqual(await texts(SEED));
});

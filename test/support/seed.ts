/** The seed and the size of every randomised test. */
const DEFAULT_SEED = 1;

/** `npm test -- --seed N` sets TENURE_SEED. A suite's own variable takes precedence. */
export function testSeed(variable: string = "TENURE_SEED"): number {
  const text = process.env[variable] ?? process.env["TENURE_SEED"] ?? String(DEFAULT_SEED);
  if (!/^-?\d+$/u.test(text)) throw new RangeError(`The seed must be an integer, not "${text}"`);
  return Number(text);
}

/** The number of random inputs: `long` with `npm test -- --long`, otherwise `usual`. */
export function runCount(usual: number, long: number): number {
  return process.env["TENURE_TEST_LONG"] === undefined ? usual : long;
}

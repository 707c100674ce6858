/** The seed and the size of every randomised test. */

/**
 * Tests take every n-th fault cell or FRR line, from an offset that the seed gives. Minor releases have consecutive
 * seeds, so each offset gets its turn: 0.25.0 has 25, 0.26.0 has 26, and 0.26.1 has 127.
 */
export function seedOfRelease(version: string): number {
  const [major, minor, patch] = version.split(".").map((part) => Number.parseInt(part, 10));
  return 10_007 * major + minor + 101 * patch;
}

/** Raised when a release is made, before its run of all tests. */
const DEFAULT_SEED = seedOfRelease("0.30.0");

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

import * as fc from "fast-check";

interface Round {
  readonly seed: number;
  readonly round: number;
  readonly shrinks: boolean;
}

/** Runs one numbered case of a property, and returns its failure instead of throwing it. */
export async function checkOnce<Values>(property: fc.Property<Values>, { seed, round, shrinks }: Round) {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Values>>();
  const plugins = [fc.unbiased(), () => ({ onAllRunsComplete: resolve })];
  const run = { seed, path: String(round), numRuns: 1, endOnFailure: !shrinks };
  await fc.assert(property, { ...run, plugins, noDefaultPlugins: true });
  return promise;
}

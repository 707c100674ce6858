/**
 * The laws of `test/support/compare/laws.ts` on random devices. `TENURE_COMPARE_RUNS` asks for more than the quick run has, `TENURE_COMPARE_SEED`
 * for a run that was printed.
 */
import { expect, it } from "vitest";
import { compare } from "../../../plan/compare/compare.ts";
import type { Planner } from "../../support/compare/laws.ts";
import { Reach } from "../../support/compare/reach.ts";
import { brokenLaw, explain, randomScenarios, randomSchemas } from "../../support/compare/scenarios.ts";
import { testSeed } from "../../support/seed.ts";

const RUNS = Number(process.env["TENURE_COMPARE_RUNS"] ?? 6000);
const SEED = testSeed("TENURE_COMPARE_SEED");
const SCHEMAS = 60;

it(`a plan keeps what it promises (seed ${String(SEED)})`, { timeout: 600_000 }, () => {
  const schemas = randomSchemas(SCHEMAS, SEED);
  const reach = new Reach();
  const watched: Planner = (desired, observed, options) => {
    const made = compare(desired, observed, options);
    reach.add(desired.schema, made.operations);
    return made;
  };
  for (const scenario of randomScenarios(schemas, RUNS, SEED)) {
    const violation = brokenLaw(watched, scenario);
    if (violation !== undefined) expect.fail(explain(compare, scenario, violation));
  }
  const reached = reach.percentageOf(schemas);
  console.log(
    `${String(RUNS)} plans: operations reach ${String(reached)} % of the data statements of ${String(SCHEMAS)} schemas`,
  );
  if (RUNS >= 6000) expect(reached).toBeGreaterThanOrEqual(90);
});

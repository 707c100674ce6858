/** Would the laws and stories notice a broken compare? Each listed mutation is applied to a copy of the source; none may survive. */
import { describe, expect, it } from "vitest";
import { importsOf, plannerOf, readSources } from "../../support/compare/load-mutated.ts";
import type { Planner } from "../../support/compare/laws.ts";
import { MUTATED_FILES, mutations } from "../../support/compare/mutations.ts";
import { brokenLaw, randomScenarios, randomSchemas } from "../../support/compare/scenarios.ts";
import { stories, tell } from "../../support/compare/stories.ts";

const sources = await readSources(MUTATED_FILES);
const imports = await importsOf(sources);
const scenarios = [...randomScenarios(randomSchemas(30, 1), 600, 1)];

/** The first story or law that tells this planner from a right one. */
function noticedBy(plan: Planner): string | undefined {
  for (const [title, story] of Object.entries(stories)) {
    let told: unknown;
    try {
      told = tell(plan, story);
    } catch (error) {
      told = String(error);
    }
    if (JSON.stringify(told) !== JSON.stringify({ plan: story.plan, findings: story.findings ?? [] }))
      return `story: ${title}`;
  }
  for (const scenario of scenarios) {
    const violation = brokenLaw(plan, scenario);
    if (violation !== undefined) return `law: ${violation.law}`;
  }
  return undefined;
}

it("the copy without a mutation is right", () => {
  expect(noticedBy(plannerOf(sources, imports))).toBeUndefined();
});

describe("a mutation is noticed", () => {
  for (const { file, source, instead, harm } of mutations) {
    it(harm, () => {
      const text = sources.get(file) ?? "";
      expect(
        text.split(source).length - 1,
        `${file} must hold this once, or the mutation be written anew: ${source}`,
      ).toBe(1);
      const mutated = new Map(sources).set(
        file,
        text.replace(source, () => instead),
      );
      expect(noticedBy(plannerOf(mutated, imports)), `nothing notices: ${instead}`).toBeDefined();
    });
  }
});

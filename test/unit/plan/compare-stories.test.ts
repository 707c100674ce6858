import { expect, it } from "vitest";
import { compare } from "../../../plan/compare/compare.ts";
import { stories, tell } from "../../support/compare/stories.ts";

for (const [title, story] of Object.entries(stories)) {
  it(title, () => {
    expect(tell(compare, story)).toEqual({ plan: story.plan, findings: story.findings ?? [] });
  });
}

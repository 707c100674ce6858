import { relative } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { LONGEST_TESTS } from "../areas.ts";
import { matches } from "./selection/globs.ts";

function isLong({ project, moduleId }: TestSpecification): boolean {
  return matches(relative(project.config.root, moduleId), LONGEST_TESTS);
}

/** A long file that started late would run alone at the end, and leave the other cores idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => Number(isLong(b)) - Number(isLong(a)));
  }
}

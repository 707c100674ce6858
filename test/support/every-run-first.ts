import { BaseSequencer, type TestSpecification } from "vitest/node";
import { relative } from "node:path";
import { IN_EVERY_RUN } from "../areas.ts";
import { matches } from "./selection/globs.ts";

export function isInEveryRun({ project, moduleId }: TestSpecification): boolean {
  return matches(relative(project.config.root, moduleId), IN_EVERY_RUN);
}

/** CI may run out of time, but never for these tests. */
export class EveryRunFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => Number(isInEveryRun(b)) - Number(isInEveryRun(a)));
  }
}

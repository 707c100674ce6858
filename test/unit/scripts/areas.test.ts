/** The tables of areas, campaigns and skips agree with the files of the clone. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { AREAS, IN_EVERY_RUN } from "../../areas.ts";
import manifest from "../../../package.json" with { type: "json" };
import { CAMPAIGNS } from "../../campaigns.ts";
import { SKIPS } from "../../skips.ts";
import { matches } from "../../support/selection/globs.ts";
import { Repository } from "../../support/selection/repository.ts";
import { areasOfTest } from "../../support/selection/select.ts";

const files = new Repository(join(import.meta.dirname, "..", "..", "..")).files();
const testFiles = files.filter((file) => file.endsWith(".test.ts"));

const unmatched = (globs, paths) =>
  globs.filter((glob) => !paths.some((path) => matches(path, [glob.replace(/^!/u, "")])));

test("each test file is in exactly one area of test/areas.ts", () => {
  const misplaced = testFiles
    .map((file) => [file, areasOfTest(AREAS, file).map(({ name }) => name)])
    .filter(([, areas]) => areas.length !== 1);
  expect(Object.fromEntries(misplaced)).toEqual({});
});

test("each glob of the tables matches a file", () => {
  const ofTests = [...IN_EVERY_RUN, ...AREAS.flatMap(({ tests, story }) => [...tests, ...story])];
  const others = [...AREAS.flatMap(({ sources }) => sources), ...CAMPAIGNS.flatMap(({ judges }) => judges)];
  expect(unmatched([...ofTests, ...SKIPS.flatMap((skip) => skip.files)], testFiles)).toEqual([]);
  expect(unmatched(others, files)).toEqual([]);
});

test("campaigns name dependencies that exist", () => {
  const names = CAMPAIGNS.flatMap(({ packages = [] }) => packages);
  expect(names.filter((name) => !(name in manifest.dependencies))).toEqual([]);
});

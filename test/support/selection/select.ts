/** Chooses the test files for a change. docs/development/design/tests.md gives the reasons. */
import { matches } from "./globs.ts";
import type { References } from "./references.ts";

export interface Area {
  readonly name: string;
  /** A change to one of these files selects the area. A file can be in several areas. */
  readonly sources: readonly string[];
  /** The area's test files. Each test file is in one area. */
  readonly tests: readonly string[];
  /** The few tests that `npm run test:changed` runs for the area. */
  readonly story: readonly string[];
}

export interface Project {
  readonly areas: readonly Area[];
  /** The tests that need no server and little time. */
  readonly quick: readonly string[];
  /** How many quick tests one changed file selects at most. */
  readonly mostQuickTests: number;
  readonly testFiles: readonly string[];
  readonly references: References;
}

export interface Selection {
  readonly tests: readonly string[];
  /** Each selected area, with the first path that selects it. */
  readonly areas: ReadonlyMap<string, string>;
  /** The path for which all tests are selected. */
  readonly everythingFor?: string;
}

const CONFIGURATION = "vitest.config.ts";

export function areasOfTest(areas: readonly Area[], file: string): readonly Area[] {
  return areas.filter(({ tests }) => matches(file, tests));
}

/** For CI: the areas of the changed sources, and every test that uses a changed test module, fixture or page. */
export function selectByArea(project: Project, changed: readonly string[]): Selection {
  const areas = changedAreas(project.areas, changed);
  const everythingFor = changed.find((path) => affectsEverything(project, path));
  if (everythingFor !== undefined) return { tests: project.testFiles, areas, everythingFor };
  const ofAreas = project.areas.filter(({ name }) => areas.has(name)).flatMap(({ tests }) => filesOf(project, tests));
  const users = changed.filter(isTestInput).flatMap((path) => testsUsing(project, path));
  return { tests: sorted([...ofAreas, ...users]), areas };
}

/**
 * For the working tree: the nearest quick tests that use a changed file, and one story for it. The story is that of the
 * file's first area. For a test module it is the nearest slow test that uses it, which for a changed test is itself.
 */
export function selectQuickly(project: Project, changed: readonly string[]): readonly string[] {
  const tests = changed.flatMap((path) => {
    const users = testsUsing(project, path);
    const quick = users.filter((file) => matches(file, project.quick));
    const nearest = users.filter((file) => !quick.includes(file)).slice(0, 1);
    const [area] = areasOfSource(project, path);
    const story = area === undefined ? nearest : filesOf(project, area.story);
    return [...quick.slice(0, project.mostQuickTests), ...story];
  });
  const changedTests = project.testFiles.filter((file) => changed.includes(file));
  return sorted([...tests, ...changedTests]);
}

function changedAreas(areas: readonly Area[], changed: readonly string[]): ReadonlyMap<string, string> {
  const found = areas.map(({ name, sources }) => [name, changed.find((path) => matches(path, sources))]);
  return new Map(found.filter(([, path]) => path !== undefined));
}

/** A path without an area, unless it is an input of particular tests. */
function affectsEverything(project: Project, path: string): boolean {
  if (areasOfSource(project, path).length > 0 || path.endsWith(".test.ts")) return false;
  // The product reads examples too, so their users among the tests are not all known.
  if (!isTestInput(path) || path.startsWith("examples/")) return true;
  const isLoadedByEveryTest = project.references.usersOf(path).includes(CONFIGURATION);
  return isLoadedByEveryTest || testsUsing(project, path).length === 0;
}

/** Most tests import most of the product, so only other files select by their users. */
function isTestInput(path: string): boolean {
  return /^(?:test|docs|examples)\/|\.md$/u.test(path);
}

function areasOfSource({ areas }: Project, path: string): readonly Area[] {
  return areas.filter(({ sources }) => matches(path, sources));
}

function testsUsing({ references, testFiles }: Project, path: string): readonly string[] {
  return references.usersOf(path).filter((file) => testFiles.includes(file));
}

function filesOf({ testFiles }: Project, globs: readonly string[]): readonly string[] {
  return testFiles.filter((file) => matches(file, globs));
}

function sorted(files: readonly string[]): readonly string[] {
  return [...new Set(files)].sort();
}

/** The selections of `scripts/test.mjs`, for the changes in a clone since a commit. */
import { AREAS, IN_EVERY_RUN, QUICK_TESTS } from "../../areas.ts";
import { matches } from "./globs.ts";
import { type LastResults, lastResults } from "./passed-files.ts";
import { References } from "./references.ts";
import type { Repository } from "./repository.ts";
import { type Project, type Selection, selectByArea, selectQuickly } from "./select.ts";

export interface SelectedFiles {
  readonly files: readonly string[];
  readonly explanation: readonly string[];
}

const NO_RESULTS: LastResults = { passes: new Map(), failed: new Set() };

export function readProject(repository: Repository): Project {
  const files = repository.files();
  return {
    areas: AREAS,
    quick: QUICK_TESTS,
    mostQuickTests: 40,
    testFiles: files.filter((path) => /^test\/.*\.test\.ts$/u.test(path)),
    references: new References(files, (path) => repository.read(path)),
  };
}

/** A file that has passed at a later commit is selected only by the changes since that one. One that failed last always is. */
export function filesForCi(repository: Repository, since: string, passedFiles?: string): SelectedFiles {
  const project = readProject(repository);
  const selections = new Map<string, Selection>();
  const selectionSince = (commit: string): Selection =>
    selections.getOrInsertComputed(commit, () => selectByArea(project, repository.changedSince(commit)));
  const commits = [...repository.commitsSince(since), since];
  const { passes, failed } = passedFiles === undefined ? NO_RESULTS : lastResults(passedFiles, commits);
  const isSelected = (file: string, commit: string): boolean =>
    failed.has(file) || matches(file, IN_EVERY_RUN) || selectionSince(commit).tests.includes(file);
  const selected = project.testFiles.filter((file) => isSelected(file, since));
  const files = selected.filter((file) => isSelected(file, passes.get(file) ?? since));
  const omitted = selected.length - files.length;
  return {
    files,
    explanation: [
      `changes since ${since}`,
      ...explain(selectionSince(since)),
      ...(omitted > 0 ? [`left out: ${omitted} files that have passed on this machine since their last change`] : []),
    ],
  };
}

export function filesForWorkingTree(repository: Repository, since: string): SelectedFiles {
  const changed = repository.changedSince(since);
  if (changed.length === 0) return { files: [], explanation: [`No code or page differs from ${since}.`] };
  const project = readProject(repository);
  const files = selectQuickly(project, changed);
  const inCi = selectByArea(project, changed);
  const more = inCi.tests.filter((file) => !files.includes(file)).length;
  const hint = `CI runs ${more} more test files for this change. To run them: npm test -- --since ${since}`;
  return { files, explanation: [...explain(inCi), ...(more > 0 ? [hint] : [])] };
}

function explain({ areas, everythingFor }: Selection): readonly string[] {
  if (everythingFor !== undefined) return [`${everythingFor} can affect every test`];
  return [...areas].map(([name, path]) => `area "${name}", for ${path}`);
}

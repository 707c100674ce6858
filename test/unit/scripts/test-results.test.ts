import { expect, test } from "vitest";
import {
  type FileResult,
  type TestResults,
  filesToRepeat,
  summaryOf,
  withRepeated,
} from "../../support/test-results.ts";

const file = (name: string, more: Partial<FileResult> = {}): FileResult => ({
  ...{ file: name, native: true, passed: 2, failures: [], skipped: [], earlier: [] },
  ...more,
});
const failing = (name: string, more: Partial<FileResult> = {}): FileResult =>
  file(name, { passed: 1, failures: [`${name}: it stands still`], ...more });
const run = (...files: readonly FileResult[]): TestResults => ({ files, outside: [] });

test("only files in which native programs take part are run once more, and only where few failed", () => {
  expect(filesToRepeat(run(file("a"), failing("b"), failing("c")))).toEqual(["b", "c"]);
  expect(filesToRepeat(run(failing("a"), failing("b", { native: false })))).toEqual([]);
  expect(filesToRepeat(run(..."abcd".split("").map((name) => failing(name))))).toEqual([]);
  expect(filesToRepeat({ ...run(failing("a")), outside: ["no memory"] })).toEqual([]);
});

test("a file that passes at another try counts once, and what went wrong stays told", () => {
  const results = withRepeated(run(file("a"), failing("b")), run(file("b")));
  expect(summaryOf(results)).toBe("passed at another try only: b: it stands still\n\n4 passed, 0 failed, 0 skipped");
});

test("a file that fails at every try is a failure", () => {
  const results = withRepeated(run(file("a"), failing("b")), run(failing("b")));
  expect(summaryOf(results)).toBe("failed: b: it stands still\n\n3 passed, 1 failed, 0 skipped");
});

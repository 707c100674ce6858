/** What became of test files, in one run of vitest or in several that belong together. Plain data: it is kept between them as JSON. */
import { hangIn } from "./foreign-hang.ts";

export interface FileResult {
  readonly file: string;
  /** A recognised hang of a third-party program, in a file without a failed assertion. */
  readonly hang: string | undefined;
  readonly passed: number;
  /** A line for each test that failed, and one for a file that could not be run to its end. */
  readonly failures: readonly string[];
  /** The listed reason of each skipped test. */
  readonly skipped: readonly string[];
  /** The hang for which the file was run again. */
  readonly earlier: readonly string[];
}

export interface TestResults {
  readonly files: readonly FileResult[];
  /** Errors that belong to no file. */
  readonly outside: readonly string[];
}

/** The hang that explains the errors of a file. A failed assertion is never excused. */
export function excusingHang(
  errors: readonly { readonly name?: string; readonly message: string }[],
): string | undefined {
  if (errors.some(({ name }) => name === "AssertionError")) return undefined;
  return errors.map(({ message }) => hangIn(message)).find((hang) => hang !== undefined);
}

/** The files to run once more. None if anything else failed: the run fails anyway. */
export function filesToRepeat({ files, outside }: TestResults): readonly string[] {
  const failed = files.filter(({ failures }) => failures.length > 0);
  if (outside.length > 0 || failed.some(({ hang }) => hang === undefined)) return [];
  return failed.map(({ file }) => file);
}

/** The results after some files were run once more: what they say now counts, what went wrong before stays told. */
export function withRepeated(first: TestResults, repeated: TestResults): TestResults {
  const again = new Map(repeated.files.map((each) => [each.file, each]));
  return {
    files: first.files.map((before) => {
      const now = again.get(before.file);
      return now === undefined ? before : { ...now, earlier: [`${before.file}: ${String(before.hang)}`] };
    }),
    outside: [...first.outside, ...repeated.outside],
  };
}

/**
 * The end of a run: a line for each test that failed, that needed another try, and for each reason to skip; then `N passed, N failed, N skipped`
 * alone on a line, the form that people and `.ci/run` read.
 */
export function summaryOf({ files, outside }: TestResults): string {
  const failures = [...outside.map((error) => `outside any test: ${error}`), ...files.flatMap((each) => each.failures)];
  const skipped = files.flatMap((each) => each.skipped);
  const countOf = (reason: string): string => String(skipped.filter((each) => each === reason).length).padStart(4);
  return [
    ...failures.map((line) => `failed: ${line}`),
    ...files.flatMap(({ earlier }) => earlier).map((line) => `run again after a hang: ${line}`),
    ...[...new Set(skipped)].sort().map((reason) => `skipped: ${countOf(reason)} ${reason}`),
    "",
    `${String(files.reduce((sum, { passed }) => sum + passed, 0))} passed, ${String(failures.length)} failed, ${String(skipped.length)} skipped`,
  ].join("\n");
}

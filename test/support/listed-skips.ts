/** Finds the reason for a skipped test in the list of test/skips.ts. */
import { matches } from "./selection/globs.ts";

export interface ListedSkip {
  readonly kind: "not available here" | "not applicable" | "long run only";
  readonly reason: string;
  readonly files: readonly string[];
  /** Matches the test's full name, or the note that it gave to `skip`. Without it, every test of the files may skip. */
  readonly tests?: RegExp;
  /** False where the reason does not hold, such as for a peer that CI installs. */
  readonly holds?: boolean;
}

export interface Skip {
  readonly file: string;
  readonly name: string;
  readonly note?: string;
}

export function reasonToSkip(list: readonly ListedSkip[], { file, name, note = "" }: Skip): string | undefined {
  const entry = list.find(
    ({ files, tests = /^/u, holds = true }) => holds && matches(file, files) && (tests.test(name) || tests.test(note)),
  );
  return entry && `${entry.kind}: ${entry.reason}`;
}

/** The results of test files on this machine. Each line of the record is `COMMIT FILE`, or `failed FILE`. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import type { TestResults } from "../test-results.ts";

const FAILED = "failed";

/** The commit of a pass, or FAILED, for each file that ended. A failure outside the tests may come from any file. */
export function recordRun(record: string, commit: string, results: TestResults, unfinished: readonly string[]): void {
  const failed = new Set(results.files.filter(({ failures }) => failures.length > 0).map(({ file }) => file));
  const ended = new Set(results.files.map(({ file }) => file)).difference(new Set(unfinished));
  const passed = results.outside.length > 0 ? [] : [...ended.difference(failed)];
  const lines = [...passed.map((file) => `${commit} ${file}`), ...[...failed].map((file) => `${FAILED} ${file}`)];
  mkdirSync(dirname(record), { recursive: true });
  appendFileSync(record, lines.map((line) => `${line}\n`).join(""));
}

export interface LastResults {
  /** For each file, the commit of its last pass in this history. */
  readonly passes: ReadonlyMap<string, string>;
  /** The files that have not passed in this history since they failed. */
  readonly failed: ReadonlySet<string>;
}

export function lastResults(record: string, commits: readonly string[]): LastResults {
  const lines = existsSync(record) ? readFileSync(record, "utf8").split("\n") : [];
  const known = new Set([FAILED, ...commits]);
  const results = lines.map((line) => line.split(" ")).filter(([commit]) => known.has(commit));
  const last = [...new Map(results.map(([commit, file]) => [file, commit]))];
  return {
    passes: new Map(last.filter(([, commit]) => commit !== FAILED)),
    failed: new Set(last.filter(([, commit]) => commit === FAILED).map(([file]) => file)),
  };
}

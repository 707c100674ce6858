import { existsSync, readFileSync, writeFileSync } from "node:fs";
import type { Reporter, TestModule } from "vitest/node";
import { type FileCost, costTable } from "./file-costs.ts";
import {
  type FileResult,
  type TestResults,
  excusingHang,
  filesToRepeat,
  summaryOf,
  withRepeated,
} from "./test-results.ts";

/** How vitest words it that the process of a test file died; the file is the one that never ended. */
const DIED = "[vitest-pool]";

/**
 * Ends a run with its costliest files and what became of its tests (`summaryOf`). `scripts/test.mjs` names a file in TENURE_TEST_RESULTS: there the results are
 * kept, and as long as files are to be run once more, their names too, and the summary waits for them.
 */
export class CountsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly { readonly message: string }[]): void {
    const files = modules.map(fileResult);
    const hasDied = files.some(({ failures }) => failures.some((each) => each.endsWith(UNFINISHED)));
    const outside = unhandledErrors.map(firstLine).filter((message) => !(hasDied && message.startsWith(DIED)));
    const kept = process.env["TENURE_TEST_RESULTS"];
    const results = kept === undefined ? { files, outside } : keep(kept, { files, outside });
    // At exit, because the default reporter writes its own summary after this.
    const parts = [costTable(modules.map(fileCost)), ...(results === undefined ? [] : [summaryOf(results)])];
    process.once("exit", () => process.stdout.write(`\n${parts.join("\n")}\n`));
  }
}

/** What `scripts/test.mjs` reads. */
interface KeptResults {
  readonly tries: number;
  readonly results: TestResults;
  readonly repeat: readonly string[];
}

const MOST_TRIES = 2;

/** Undefined as long as files are to be run once more. */
function keep(file: string, now: TestResults): TestResults | undefined {
  const before = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as KeptResults) : undefined;
  const tries = (before?.tries ?? 0) + 1;
  const results = before === undefined ? now : withRepeated(before.results, now);
  const repeat = tries < MOST_TRIES ? filesToRepeat(results) : [];
  writeFileSync(file, JSON.stringify({ tries, results, repeat } satisfies KeptResults));
  return repeat.length === 0 ? results : undefined;
}

const ENDED: ReadonlySet<string> = new Set(["passed", "failed", "skipped"]);
const UNFINISHED = "its process ended before its tests did";

function fileResult(module: TestModule): FileResult {
  const file = module.relativeModuleId;
  const tests = [...module.children.allTests()];
  const ended = tests.filter((test) => test.result().state !== "pending");
  const outside = [module, ...module.children.allSuites()].flatMap((part) => part.errors());
  const told = (test: (typeof tests)[number]): string =>
    `${file}: ${test.fullName}: ${firstLine(test.result().errors?.[0])}`;
  return {
    file,
    hang: excusingHang([...outside, ...ended.flatMap((test) => test.result().errors ?? [])]),
    passed: ended.filter((test) => test.result().state === "passed").length,
    failures: [
      // Neither has a test to carry it.
      ...outside.map((error) => `${file}: ${firstLine(error)}`),
      ...(!ENDED.has(module.state()) || ended.length < tests.length ? [`${file}: ${UNFINISHED}`] : []),
      ...ended.filter((test) => test.result().state === "failed").map(told),
    ],
    skipped: ended.filter((test) => test.result().state === "skipped").map((test) => `${file}: ${test.fullName}`),
    earlier: [],
  };
}

function fileCost(module: TestModule): FileCost {
  const { setupDuration, collectDuration, duration } = module.diagnostic();
  const { cpuSeconds } = module.meta() as { readonly cpuSeconds?: number };
  return {
    file: module.relativeModuleId,
    wallSeconds: (setupDuration + collectDuration + duration) / 1000,
    cpuSeconds,
  };
}

function firstLine(error: { readonly message: string } | undefined): string {
  return error?.message.split("\n", 1)[0] ?? "no message";
}

export default CountsReporter;

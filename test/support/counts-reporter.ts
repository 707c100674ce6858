import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import type { Reporter, TestModule, TestSpecification, Vitest } from "vitest/node";
import { AREAS } from "../areas.ts";
import { SKIPS } from "../skips.ts";
import { type FileCost, costTable } from "./file-costs.ts";
import { reasonToSkip } from "./listed-skips.ts";
import { testSeed } from "./seed.ts";
import { recordRun } from "./selection/passed-files.ts";
import { Repository } from "./selection/repository.ts";
import { areasOfTest } from "./selection/select.ts";
import {
  type FileResult,
  type TestResults,
  excusingHang,
  filesToRepeat,
  summaryOf,
  withRepeated,
} from "./test-results.ts";
import { TimeLimit } from "./time-limit.ts";

/** How vitest words it that the process of a test file died; the file is the one that never ended. */
const DIED = "[vitest-pool]";

/**
 * Ends a run with its costliest files and what became of its tests (`summaryOf`). `scripts/test.mjs` names a file in TENURE_TEST_RESULTS: there the results are
 * kept, and as long as files are to be run once more, their names too, and the summary waits for them.
 */
export class CountsReporter implements Reporter {
  /** The pattern of `-t`. Vitest reports the tests that it does not match as skipped. */
  #names: RegExp | undefined;
  #vitest: Vitest;
  #limit: TimeLimit;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
    this.#names = vitest.config.testNamePattern;
    vitest.logger.log(`To repeat this run: --seed ${testSeed()}`);
  }

  onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.#limit = new TimeLimit(this.#vitest, specifications);
  }

  onTestModuleEnd(module: TestModule): void {
    this.#limit.noteEnd(module);
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly { readonly message: string }[]): void {
    const stopped = this.#limit.stopped ?? new Set<string>();
    const files = modules.map((module) => fileResult(module, this.#names, stopped.has(module.moduleId)));
    const hasDied = files.some(({ failures }) => failures.some((each) => each.endsWith(UNFINISHED)));
    const outside = unhandledErrors.map(firstLine).filter((message) => !(hasDied && message.startsWith(DIED)));
    const kept = process.env["TENURE_TEST_RESULTS"];
    const results = kept === undefined ? { files, outside } : keep(kept, { files, outside }, stopped.size > 0);
    if (stopped.size > 0 || files.some(({ failures }) => failures.length > 0)) process.exitCode = 1;
    const { root } = this.#vitest.config;
    const unfinished = [...stopped].map((file) => relative(root, file));
    const { TENURE_PASSED_FILES: record, TENURE_TESTED_COMMIT: commit } = process.env;
    if (record !== undefined && commit !== undefined && new Repository(root).cleanHead() === commit)
      recordRun(record, commit, { files, outside }, unfinished);
    // At exit, because the default reporter writes its own summary after this.
    const parts = [
      costTable(modules.map(fileCost), areaOf),
      ...unfinished.map((file) => `not run in time: ${file}`),
      ...(results === undefined ? [] : [summaryOf(results)]),
    ];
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

/** Undefined as long as files are to be run once more. None is after a stop, because its pass would be the result of all. */
function keep(file: string, now: TestResults, isStopped: boolean): TestResults | undefined {
  const before = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as KeptResults) : undefined;
  const tries = (before?.tries ?? 0) + 1;
  const results = before === undefined ? now : withRepeated(before.results, now);
  const repeat = tries < MOST_TRIES && !isStopped ? filesToRepeat(results) : [];
  writeFileSync(file, JSON.stringify({ tries, results, repeat } satisfies KeptResults));
  return repeat.length === 0 ? results : undefined;
}

const ENDED: ReadonlySet<string> = new Set(["passed", "failed", "skipped"]);
const UNFINISHED = "its process ended before its tests did";

/** Of a file that was stopped, only the tests that passed or failed count. */
function fileResult(module: TestModule, names: RegExp | undefined, isStopped = false): FileResult {
  const file = module.relativeModuleId;
  const tests = [...module.children.allTests()];
  const ended = tests.filter((test) => test.result().state !== "pending");
  const outside = [module, ...module.children.allSuites()].flatMap((part) => part.errors());
  const told = (test: (typeof tests)[number]): string =>
    `${file}: ${test.fullName}: ${firstLine(test.result().errors?.[0])}`;
  const skips = ended
    .filter((test) => !isStopped && test.result().state === "skipped")
    // A failed hook skips the tests of its suite, and is a failure already.
    .filter((test) => outside.length === 0 && (names?.test(test.fullName.replaceAll(" > ", " ")) ?? true))
    .map((test) => ({ file, name: test.fullName, note: test.result().note }))
    .map((skip) => ({ ...skip, reason: reasonToSkip(SKIPS, skip) }));
  const unlisted = skips.filter(({ reason }) => reason === undefined);
  return {
    file,
    hang: excusingHang([...outside, ...ended.flatMap((test) => test.result().errors ?? [])]),
    passed: ended.filter((test) => test.result().state === "passed").length,
    failures: [
      // Neither has a test to carry it.
      ...outside.map((error) => `${file}: ${firstLine(error)}`),
      ...(!isStopped && (!ENDED.has(module.state()) || ended.length < tests.length) ? [`${file}: ${UNFINISHED}`] : []),
      ...ended.filter((test) => test.result().state === "failed").map(told),
      ...unlisted.map(({ name }) => `${file}: ${name}: skipped, but test/skips.ts gives no reason`),
    ],
    skipped: skips.flatMap(({ reason }) => reason ?? []),
    earlier: [],
  };
}

function areaOf(file: string): string {
  return areasOfTest(AREAS, file)[0]?.name ?? "no area";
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

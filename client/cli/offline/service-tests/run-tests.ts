/** `service test`: finds the test files, runs their cases and reports. */
import { mkdir, stat } from "node:fs/promises";
import { dirname } from "node:path";
import type { TextLine } from "../../../../plan/review/review-text.ts";
import { DOCUMENT_NAME, listFiles } from "../../../list-files.ts";
import { readTextFile, writeTextFile } from "../../../text-file.ts";
import { ExitCode } from "../../exit-code.ts";
import type { Session } from "../../session.ts";
import { deviceLoader } from "./case-devices.ts";
import { type CaseProblem, type CaseResult, invalidTest, problemLines } from "./case-result.ts";
import { isMeantAsTest } from "./find-tests.ts";
import { runCase } from "./run-case.ts";
import { type TestCase, readTestFile } from "./test-file.ts";
import { type JunitCase, junitXml } from "../../output/junit.ts";
import { INPUT_LIMITS } from "../../../../model/input-limits.ts";

export interface ServiceTestOptions {
  readonly update?: true;
  readonly junit?: string;
  readonly filter?: string;
}

export async function runTests(
  session: Session,
  paths: readonly string[],
  options: ServiceTestOptions,
): Promise<ExitCode> {
  const load = deviceLoader(session);
  const cases: CaseResult[] = [];
  for (const each of await selectedCases(paths, options.filter))
    cases.push("status" in each ? each : await runCase(each, load, options.update === true));
  const count = (status: CaseResult["status"]): number => cases.filter((each) => each.status === status).length;
  const totals = { passed: count("passed"), updated: count("updated"), failed: count("failed") + count("error") };
  const summary = Object.entries(totals)
    .filter(([word]) => word !== "updated" || options.update === true)
    .map(([word, number]) => `${String(number)} ${word}`);
  session.result({ ...totals, cases }, () => [...cases.flatMap(caseLines), "", summary.join(", ")]);
  if (options.junit !== undefined) {
    // If this fails, so does the write, which reports why.
    await mkdir(dirname(options.junit), { recursive: true }).catch(() => undefined);
    await writeTextFile(options.junit, junitReport(cases), "replace");
  }
  return totals.failed > 0 ? ExitCode.failed : ExitCode.ok;
}

/** A case to run, or the result of a file or directory that has none. */
type Found = TestCase | CaseResult;

async function selectedCases(paths: readonly string[], filter = ""): Promise<readonly Found[]> {
  const found: Found[] = [];
  for (const path of new Set(paths)) {
    const cases = await casesAt(path).catch((error: unknown) => [unusable(path, invalidTest(error))]);
    const message = "no test files here: a test is a .yaml, .yml or .json file with kind: test";
    found.push(...(cases.length > 0 ? cases : [unusable(path, { kind: "invalid-test", message })]));
  }
  const selected = found.filter((each) => "status" in each || each.name.toLowerCase().includes(filter.toLowerCase()));
  const message = `no case has "${filter}" in its name`;
  return selected.length > 0 ? selected : [unusable(paths.join(", "), { kind: "invalid-test", message })];
}

async function casesAt(path: string): Promise<readonly Found[]> {
  const isDirectory = (await stat(path).catch(() => undefined))?.isDirectory() === true;
  const found: Found[] = [];
  for (const name of isDirectory ? await listFiles(path, DOCUMENT_NAME, "follow") : [path]) {
    const file = await readTextFile(name, INPUT_LIMITS.serviceFiles).catch((error: unknown) =>
      unusable(name, invalidTest(error)),
    );
    if ("status" in file) found.push(file);
    else if (isMeantAsTest(file)) {
      const read = readTestFile(file);
      if (read.kind === "ok") found.push(...read.value);
      else
        found.push(
          unusable(name, { kind: "invalid-test", message: "invalid test file", diagnostics: read.diagnostics }),
        );
    }
  }
  return found;
}

function unusable(file: string, problem: CaseProblem): CaseResult {
  return { file, status: "error", problems: [problem], seconds: 0 };
}

const LABELS = { passed: "ok", updated: "updated", failed: "FAILED", error: "ERROR" } as const;

function caseLines({ file, name, status, problems }: CaseResult): readonly TextLine[] {
  const text = `${LABELS[status].padEnd(8)}${name === undefined ? file : `${file}: ${name}`}`;
  return [problems.length === 0 ? text : { style: "warning", text }, ...problems.flatMap(problemLines).map(detailLine)];
}

function detailLine(line: string): TextLine {
  const text = `  ${line}`;
  if (line.startsWith("  +")) return { style: "create", text };
  return line.startsWith("  -") ? { style: "delete", text } : text;
}

/** Test results as JUnit XML, with one suite for each test file. */
function junitReport(results: readonly CaseResult[]): string {
  return junitXml("tenure service test", results.map(testCase));
}

function testCase({ file, name = file, status, seconds, problems }: CaseResult): JunitCase {
  const [first] = problems;
  const kind = status === "error" ? "error" : "failure";
  const outcome: JunitCase["outcome"] = first && { kind, type: first.kind, message: first.message };
  return { suite: file, name, file, seconds, outcome, lines: problems.flatMap(problemLines) };
}

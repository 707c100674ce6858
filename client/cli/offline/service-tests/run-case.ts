/** Compares what a case compiles to with what it expects. */
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { FILE_HEADERS_ONLY, createTwoFilesPatch } from "diff";
import type { Diagnostic, Result } from "../../../../model/diagnostic.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import { readTextFile, writeTextFile } from "../../../text-file.ts";
import type { OfflineCompilation } from "../compile-offline.ts";
import { findingLine } from "../findings.ts";
import type { DeviceLoader } from "./case-devices.ts";
import { caseOutput } from "./case-output.ts";
import { type CaseProblem, type CaseResult, invalidTest } from "./case-result.ts";
import { compileCase } from "./compile-case.ts";
import type { TestCase } from "./test-file.ts";
import type { DiagnosticPattern } from "./test-schema.ts";
import { INPUT_LIMITS } from "../../../../model/input-limits.ts";

type Verdict = Pick<CaseResult, "status" | "problems">;

/** With `update`, writes the expected file of a case that has no other problem. */
export async function runCase(test: TestCase, load: DeviceLoader, update: boolean): Promise<CaseResult> {
  const start = performance.now();
  const verdict = await compileCase(test, load)
    .then((compiled) => judge(test, compiled, update))
    .catch((error: unknown): Verdict => ({ status: "error", problems: [invalidTest(error)] }));
  const seconds = Math.round(performance.now() - start) / 1000;
  return { file: test.position.source, name: test.name, ...verdict, seconds };
}

async function judge(test: TestCase, compiled: Result<OfflineCompilation>, update: boolean): Promise<Verdict> {
  if (compiled.kind === "error") {
    const errors = compiled.diagnostics.filter(({ severity }) => severity === "error");
    return verdictOf(mismatches("error", test.errors, errors.length > 0 ? errors : compiled.diagnostics));
  }
  if (test.errors.length > 0) return verdictOf(mismatches("error", test.errors, []));
  if (isEmpty(compiled.value))
    return verdictOf([{ kind: "no-instances", message: "the case has no service instance, so no rule was evaluated" }]);
  // A release may add warnings about resources. They count only in a case that expects one.
  const isAdvice = ({ code }: Diagnostic): boolean => code === "resource";
  const expectsAdvice = compiled.warnings.some(
    (each) => isAdvice(each) && test.warnings.some((one) => matches(one, each)),
  );
  const problems = mismatches(
    "warning",
    test.warnings,
    compiled.warnings.filter((each) => expectsAdvice || !isAdvice(each)),
  );
  const output = caseOutput(compiled.value);
  const differences = await outputProblems(test.expectedFile, output);
  if (!update || problems.length > 0 || differences.length === 0) return verdictOf([...problems, ...differences]);
  // If this fails, so does the write, which reports why.
  await mkdir(dirname(test.expectedFile), { recursive: true }).catch(() => undefined);
  await writeTextFile(test.expectedFile, output, "replace");
  return { status: "updated", problems: [] };
}

function isEmpty({ state, changes, compliance }: OfflineCompilation): boolean {
  return state.services.size + changes.length === 0 && compliance.every(({ results }) => results.length === 0);
}

function verdictOf(problems: readonly CaseProblem[]): Verdict {
  return { status: problems.length === 0 ? "passed" : "failed", problems };
}

/** Each pattern must match a diagnostic, and each diagnostic a pattern. */
function mismatches(
  noun: "error" | "warning",
  patterns: readonly DiagnosticPattern[],
  found: readonly Diagnostic[],
): readonly CaseProblem[] {
  const missing = patterns
    .filter((pattern) => !found.some((each) => matches(pattern, each)))
    .map(
      (pattern): CaseProblem => ({
        kind: `missing-${noun}`,
        message: `the expected ${noun} ${JSON.stringify(pattern)} did not occur`,
      }),
    );
  const diagnostics = found.filter((each) => !patterns.some((pattern) => matches(pattern, each)));
  if (diagnostics.length === 0) return missing;
  const message = `${counted(diagnostics.length, `unexpected ${noun}`)}; correct the service, or add to the case's ${noun}s`;
  return [...missing, { kind: `unexpected-${noun}`, message, diagnostics }];
}

function matches({ code, text }: DiagnosticPattern, diagnostic: Diagnostic): boolean {
  return (
    (code === undefined || code === diagnostic.code) && (text === undefined || findingLine(diagnostic).includes(text))
  );
}

async function outputProblems(path: string, output: string): Promise<readonly CaseProblem[]> {
  const exists = existsSync(path);
  // Git and editors change line ends.
  const expected = exists
    ? (await readTextFile(path, INPUT_LIMITS.serviceFiles)).text.replace(/\r\n?/gu, "\n").replace(/(?<!\n)\n*$/u, "\n")
    : "";
  if (expected === output) return [];
  const options = { context: 2, headerOptions: FILE_HEADERS_ONLY };
  const diff = createTwoFilesPatch("expected", "actual", expected, output, undefined, undefined, options);
  const [kind, state] = exists
    ? (["different-output", "differs"] as const)
    : (["missing-output", "does not exist"] as const);
  return [{ kind, message: `${path} ${state}; if the actual output is right, run with --update`, diff }];
}

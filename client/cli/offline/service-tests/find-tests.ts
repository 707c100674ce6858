/** Tells test files and their data from service files. Both go by content, so that no service is skipped for its name. */
import { relative, resolve, sep } from "node:path";
import { valueAt } from "../../../../codec/yaml/document-fields.ts";
import { type PositionedValue, readYaml } from "../../../../codec/yaml/read-yaml.ts";
import type { TextFile } from "../../../text-file.ts";
import { readTestFile } from "./test-file.ts";

const TEST_NAME = /\.test\.(?:ya?ml|json)$/iu;

/** Generous, so that a mistake in a test file is an error and not a test that never runs. */
export function isMeantAsTest({ name, text }: TextFile): boolean {
  const isNamed = TEST_NAME.test(name);
  if (!isNamed && !/\bcases\b|\btest\b/u.test(text)) return false;
  const read = readYaml(name, text);
  if (read.kind === "error") return isNamed || /^(?:kind:\s*["']?test\b|cases:)/mu.test(text);
  if (read.value.some((each) => kindOf(each) === "test" || valueAt(each, ["cases"]) !== undefined)) return true;
  return isNamed && read.value.every((each) => kindOf(each) === undefined);
}

/** Strict, because `--prune` removes the services of a file that is skipped. */
function isOnlyTest({ name, text }: TextFile): boolean {
  const read = readYaml(name, text);
  if (read.kind === "error") return TEST_NAME.test(name) && !/^kind:(?!\s*["']?test\b)/mu.test(text);
  return read.value.length > 0 && read.value.every((each) => kindOf(each) === "test");
}

function kindOf(document: PositionedValue): unknown {
  const kind = valueAt(document, ["kind"]);
  return kind?.kind === "scalar" ? kind.value : undefined;
}

/**
 * A predicate for the files that belong to the tests among `candidates`: the tests, their bases, profiles and policies,
 * and everything in a directory `tests` that contains one and is below one of `roots`.
 */
export function partOfTests(candidates: readonly TextFile[], roots: readonly string[]): (path: string) => boolean {
  const tests = candidates.filter(isOnlyTest);
  const files = new Set(tests.flatMap((test) => [test.name, ...dataFiles(test)]).map((path) => resolve(path)));
  const directories = tests.flatMap(({ name }) => roots.flatMap((root) => testsDirectory(root, name) ?? []));
  return (path) => files.has(resolve(path)) || directories.some((each) => resolve(path).startsWith(each + sep));
}

function dataFiles(test: TextFile): readonly string[] {
  const cases = readTestFile(test);
  return (cases.kind === "ok" ? cases.value : [])
    .flatMap(({ policy, devices }) => [
      policy,
      ...devices.flatMap(({ base, profile, schema }) => [base, profile, ...(schema.capabilities ?? [])]),
    ])
    .filter((path) => path !== undefined);
}

function testsDirectory(root: string, test: string): string | undefined {
  const steps = relative(root, test).split(sep);
  const depth = steps.lastIndexOf("tests");
  return depth < 0 || steps[0] === ".." ? undefined : resolve(root, ...steps.slice(0, depth + 1));
}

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
  if (read.kind === "error") return TEST_NAME.test(name) && !/^kind:(?!\s*["']?test\b)|\n---/mu.test(text);
  return read.value.length > 0 && read.value.every((each) => kindOf(each) === "test");
}

function kindOf(document: PositionedValue): unknown {
  const kind = valueAt(document, ["kind"]);
  return kind?.kind === "scalar" ? kind.value : undefined;
}

export interface TestParts {
  /** The tests, their bases, profiles and policies, and everything in `directories`. */
  readonly includes: (file: TextFile) => boolean;
  /** The directories `tests` that contain a test and are below one of the roots. Absolute. */
  readonly directories: readonly string[];
}

/** What belongs to the tests among `candidates`. */
export function partsOfTests(candidates: readonly TextFile[], roots: readonly string[]): TestParts {
  const tests = candidates.filter(isOnlyTest);
  const own = new Set(tests.map(({ name }) => resolve(name)));
  const named = new Set(tests.flatMap(dataFiles).map((path) => resolve(path)));
  const directories = [
    ...new Set(tests.flatMap(({ name }) => roots.flatMap((root) => testsDirectory(root, name) ?? []))),
  ];
  const includes = (file: TextFile): boolean => {
    const path = resolve(file.name);
    return (
      own.has(path) || directories.some((each) => path.startsWith(each + sep)) || (named.has(path) && isData(file))
    );
  };
  return { includes, directories };
}

const DATA_KINDS: ReadonlySet<unknown> = new Set([undefined, "device-profile", "validation-policy"]);

/** A test may name a service file by mistake. */
function isData({ name, text }: TextFile): boolean {
  if (!/\bkind\b/u.test(text)) return true;
  const read = readYaml(name, text);
  return read.kind === "ok" && read.value.every((each) => DATA_KINDS.has(kindOf(each)));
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

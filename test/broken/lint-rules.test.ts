import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { createTemporaryTree } from "./temporary-tree.ts";

/** Clocks and randomness compile everywhere; in pure folders the linter refuses them. */

const root = join(import.meta.dirname, "..", "..");
const { pureFolders } = (await import(join(root, "scripts/lib/layers.mjs"))) as { pureFolders: readonly string[] };

const NOW = "export const probe = Date.now();\n";
const EXPORT_ALL = 'export * from "./other.ts";\n';
const ANY = "export let probe: any;\n";

const refused = {
  "Date.now()": [NOW, "no-restricted-properties"],
  "{ now } = Date": ["export const { now } = Date;\n", "no-restricted-properties"],
  "Math.random()": ["export const probe = Math.random();\n", "no-restricted-properties"],
  "new Date()": ["export const probe = new Date();\n", "no-current-date"],
  "Date()": ["export const probe = Date();\n", "no-current-date"],
  performance: ["export const probe = performance;\n", "no-restricted-globals"],
  crypto: ["export const probe = crypto;\n", "no-restricted-globals"],
  "export *": [EXPORT_ALL, "named-exports"],
  "export default": ["export default 1;\n", "named-exports"],
} as const;
const DATE_OF_ARGUMENT = "export const probe = (iso: string): Date => new Date(iso);\n";
const typed = {
  "no-floating-promises": "export function probe(work: () => Promise<void>): void {\n  work();\n}\n",
  "switch-exhaustiveness-check": 'export function probe(x: "a" | "b"): void {\n  switch (x) {\n    case "a":\n  }\n}\n',
  "no-explicit-any": ANY,
};

const texts = [...Object.values(refused).map(([text]) => text), DATE_OF_ARGUMENT, ...Object.values(typed)];
const probePath = (folder: string, text: string): string => `${folder}/probe-${texts.indexOf(text)}.ts`;
let findings: readonly { filename: string; code: string }[];

beforeAll(() => {
  const copied = [".oxlintrc.json", "scripts/lib/lint-rules.mjs"];
  const tree = createTemporaryTree(
    Object.fromEntries([
      ...copied.map((file) => [file, readFileSync(join(root, file), "utf8")]),
      ["tsconfig.json", JSON.stringify({ compilerOptions: { strict: true, types: [] } })],
      ...[...pureFolders, "runtime", "test/unit"].flatMap((folder) =>
        texts.map((text) => [probePath(folder, text), text]),
      ),
    ]),
    { nodeModules: join(root, "node_modules") },
  );
  const command = [join(root, "node_modules", "oxlint", "bin", "oxlint"), "--type-aware", "--format=json"];
  const { stdout } = spawnSync(process.execPath, command, { cwd: tree.path, encoding: "utf8" });
  tree.remove();
  findings = JSON.parse(stdout).diagnostics;
});

function rulesAgainst(folder: string, text: string): readonly string[] {
  return findings
    .filter(({ filename }) => filename === probePath(folder, text))
    .map(({ code }) => code.replace(/^.*\((.*)\)$/u, "$1"));
}

describe.each(pureFolders)("%s", (folder) => {
  test.each(Object.entries(refused))("%s is refused", (_, [text, rule]) => {
    expect(rulesAgainst(folder, text)).toEqual([rule]);
  });

  test("a date made from an argument is accepted", () => {
    expect(rulesAgainst(folder, DATE_OF_ARGUMENT)).toEqual([]);
  });
});

test("the linter's pure folders are those of the import table", () => {
  const { overrides } = JSON.parse(readFileSync(join(root, ".oxlintrc.json"), "utf8"));
  expect(overrides[0].files).toEqual([`{${pureFolders.join()}}/**/*.ts`]);
});

test("an I/O folder may read the clock, and still names its exports", () => {
  expect(rulesAgainst("runtime", NOW)).toEqual([]);
  expect(rulesAgainst("runtime", EXPORT_ALL)).toEqual(["named-exports"]);
});

test.each(["model", "runtime"])("typed rules are on for %s", (folder) => {
  for (const [rule, text] of Object.entries(typed)) expect(rulesAgainst(folder, text)).toEqual([rule]);
});

test("tests are linted too", () => {
  expect(rulesAgainst("test/unit", ANY)).toEqual(["no-explicit-any"]);
});

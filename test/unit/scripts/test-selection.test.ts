import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { reasonToSkip } from "../../support/listed-skips.ts";
import { seedOfRelease } from "../../support/seed.ts";
import { reasonToRun } from "../../support/selection/due.ts";
import { lastResults, recordRun } from "../../support/selection/passed-files.ts";
import { References } from "../../support/selection/references.ts";
import { Repository } from "../../support/selection/repository.ts";
import { selectByArea, selectQuickly } from "../../support/selection/select.ts";

const FILES = {
  "shop/price.ts": "export const price = 1;",
  "shop/cart.ts": 'import { price } from "./price.ts";',
  "shop/types.ts": "export type Cents = number;",
  "mail/send.ts": 'import type { Cents } from "../shop/types.ts";\nawait import("../shop/cart.ts");',
  "vitest.config.ts": 'const setupFiles = ["./test/kit/start.ts"];',
  "test/kit/start.ts": 'import "./clock.ts";',
  "test/kit/till.ts": 'import "../../mail/send.ts";',
  "test/unit/cart.test.ts": 'import "../../shop/cart.ts";',
  "test/unit/send.test.ts": 'import "../../mail/send.ts";',
  "test/slow/buy.test.ts": 'import "../kit/till.ts";\nread("test/slow/receipts");',
  "test/slow/refund.test.ts": 'import "../kit/till.ts";\nread("docs/refunds.md");',
  "test/slow/letters.test.ts": 'import "../../mail/send.ts";',
  "test/slow/pages.test.ts": 'read("examples/cart.yaml");',
};
const slow = (...names) => names.map((name) => `test/slow/${name}.test.ts`);
const UNIT = ["test/unit/cart.test.ts", "test/unit/send.test.ts"];
const areas = [
  { name: "shop", sources: ["shop/**"], tests: slow("buy", "refund"), story: slow("buy") },
  { name: "mail", sources: ["mail/**", "shop/types.ts"], tests: slow("letters"), story: slow("letters") },
  { name: "pages", sources: ["docs/**"], tests: slow("pages"), story: [] },
];
const testFiles = Object.keys(FILES).filter((file) => file.endsWith(".test.ts"));
const references = new References(Object.keys(FILES), (path) => FILES[path]);
const project = { areas, quick: ["test/unit/**"], mostQuickTests: 2, testFiles, references };

describe("CI", () => {
  test.each([
    ["a source file selects its area, and not the other tests that import it", "shop/price.ts", slow("buy", "refund")],
    ["a file in two areas selects both", "shop/types.ts", slow("buy", "letters", "refund")],
    ["a test selects itself", "test/slow/letters.test.ts", slow("letters")],
    ["a deleted test selects nothing", "test/slow/gone.test.ts", []],
    ["a test module selects its users", "test/kit/till.ts", slow("buy", "refund")],
    ["a fixture selects the test that names its folder", "test/slow/receipts/2/a.json", slow("buy")],
    ["a page selects the checks of pages, and the test that reads it", "docs/refunds.md", slow("pages", "refund")],
  ])("%s", (_, path, expected) => {
    expect(selectByArea(project, [path]).tests).toEqual(expected);
  });

  test.each([
    ["a folder without an area", "bank/pay.ts"],
    ["an example without an area", "examples/cart.yaml"],
    ["the lock file", "package-lock.json"],
    ["a module that every test loads", "test/kit/clock.ts"],
    ["a fixture without a known user", "test/kit/data.json"],
  ])("%s selects everything", (_, path) => {
    expect(selectByArea(project, ["mail/send.ts", path])).toMatchObject({ tests: testFiles, everythingFor: path });
  });
});

describe("the working tree", () => {
  test.each([
    ["a source file selects the quick tests that import it, and a story", "shop/price.ts", [...slow("buy"), ...UNIT]],
    ["an import of types selects nothing", "shop/types.ts", slow("buy")],
    ["a test module selects one user", "test/kit/till.ts", slow("buy")],
    ["a slow test selects itself", "test/slow/refund.test.ts", slow("refund")],
  ])("%s", (_, path, expected) => {
    expect(selectQuickly(project, [path])).toEqual(expected);
  });

  test("a file that many quick tests import selects the nearest", () => {
    const selected = selectQuickly({ ...project, mostQuickTests: 1 }, ["shop/price.ts"]);
    expect(selected).toEqual([...slow("buy"), "test/unit/cart.test.ts"]);
  });
});

/** A repository with one commit. */
function committed(files) {
  const root = mkdtempSync(join(tmpdir(), "tenure-selection-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path, text) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  const env = { PATH: process.env["PATH"], HOME: root };
  const script = "git init -q && git add . && git -c user.name=test -c user.email=test@example.net commit -qm Start";
  execFileSync("sh", ["-c", script], { cwd: root, env });
  const repository = new Repository(root);
  return { root, write, repository, commit: repository.head() };
}

test("a change of comments or types is none; a new, moved or broken file is one", () => {
  const { root, write, repository } = committed({ ...FILES, "shop/tax.ts": "export const tax = 2;" });
  write("shop/price.ts", "/** In cents. */\nexport const price: number = 1;\n");
  write("shop/tax.ts", "export const tax = 3;");
  write("shop/types.ts", "export type Cents = ;");
  renameSync(join(root, "mail/send.ts"), join(root, "mail/post é.ts"));
  expect(repository.changedSince("HEAD")).toEqual(["mail/send.ts", "shop/tax.ts", "shop/types.ts", "mail/post é.ts"]);
});

test("a campaign is due only after a change of the code or the dependencies that it judges", () => {
  const manifest = (version, dependencies) => JSON.stringify({ version, dependencies });
  const { write, repository, commit } = committed({ ...FILES, "package.json": manifest("1.0.0", { a: "1" }) });
  const campaign = { name: "sale", command: "true", judges: ["shop/**", "test/sale/**"], packages: ["a"] };
  const reason = (since) => reasonToRun(campaign, since, repository);
  write("mail/send.ts", "export const send = 1;");
  write("package.json", manifest("1.1.0", { a: "1", b: "1" }));
  expect(reason(commit)).toBeUndefined();
  expect(reason(undefined)).toBe("no green run is recorded");
  expect(reason("0".repeat(40))).toContain("lacks the commit");
  write("test/sale/rush.ts", "rush();");
  expect(reason(commit)).toBe("test/sale/rush.ts has changed");
  write("shop/price.ts", "export const price = 2;");
  expect(reason(commit)).toBe("shop/price.ts has changed");
  write("package.json", manifest("1.1.0", { a: "2" }));
  expect(reason(commit)).toBe("a has changed");
});

const passing = (file) => ({ file, failures: [] });
const failing = (file) => ({ file, failures: ["expected 1 to be 2"] });

/** The last results in the history "new", "old", after these runs. */
function resultsAfter(...runs) {
  const record = join(committed(FILES).root, ".git", "results", "passed-files");
  for (const { commit, files, outside = [], unfinished = [] } of runs)
    recordRun(record, commit, { files, outside }, unfinished);
  const { passes, failed } = lastResults(record, ["new", "old"]);
  return { passes: Object.fromEntries(passes), failed: [...failed] };
}

test("a file counts as passed at its last pass in this history", () => {
  const old = { commit: "old", files: [passing("buy"), passing("refund")] };
  const elsewhere = { commit: "other", files: [passing("send"), passing("refund")] };
  const { passes } = resultsAfter(old, { commit: "new", files: [passing("buy")] }, elsewhere);
  expect(passes).toEqual({ buy: "new", refund: "old" });
});

test("a failure cancels the earlier passes of its file, also if another project passed it", () => {
  const old = { commit: "old", files: [passing("buy")] };
  const both = { commit: "new", files: [failing("buy"), passing("buy")] };
  expect(resultsAfter(old, both)).toEqual({ passes: {}, failed: ["buy"] });
  expect(resultsAfter(both, old)).toEqual({ passes: { buy: "old" }, failed: [] });
});

test("an unfinished file has not passed, and none has after an error outside the tests", () => {
  const run = { commit: "new", files: [passing("buy"), passing("refund")] };
  expect(resultsAfter({ ...run, unfinished: ["buy"] }).passes).toEqual({ refund: "new" });
  expect(resultsAfter({ ...run, outside: ["unhandled rejection"] }).passes).toEqual({});
});

test("only a clean tree has a commit", () => {
  const { write, repository, commit } = committed(FILES);
  expect([repository.cleanHead(), repository.commitsSince(commit)]).toEqual([commit, []]);
  write("shop/price.ts", "export const price = 2;");
  expect(repository.cleanHead()).toBeUndefined();
});

test("a skip has a reason only if its file and its name or note are listed, and the reason holds", () => {
  const entry = { kind: "not applicable", reason: "no VAT", files: slow("buy"), tests: /\btax\b/u };
  const [file, other] = slow("buy", "refund");
  expect(reasonToSkip([entry], { file, name: "adds tax" })).toBe("not applicable: no VAT");
  expect(reasonToSkip([entry], { file, name: "adds", note: "no tax here" })).toBe("not applicable: no VAT");
  expect(reasonToSkip([entry], { file, name: "adds" })).toBeUndefined();
  expect(reasonToSkip([entry], { file: other, name: "adds tax" })).toBeUndefined();
  expect(reasonToSkip([{ ...entry, holds: false }], { file, name: "adds tax" })).toBeUndefined();
});

test.each([3, 5, 10, 11, 20, 37])("in as many minor releases, each of %i slices gets its turn", (slices) => {
  const seeds = Array.from({ length: slices }, (_, at) => seedOfRelease(`0.${25 + at}.0`));
  expect(new Set(seeds.map((seed) => seed % slices)).size).toBe(slices);
  expect(seedOfRelease("0.25.1") % slices).not.toBe(seedOfRelease("0.25.0") % slices);
});

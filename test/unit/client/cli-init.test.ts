import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, test } from "vitest";
import { adoptionCommand } from "../../../client/cli/services/discovery-text.ts";
import { parse, parseAllDocuments } from "yaml";
import { readServiceFiles } from "../../../client/cli/services/service-files.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { runInProcess } from "../../support/run-cli.ts";

const read = (...path) => readFileSync(join(...path), "utf8");
const git = (folder, ...args) => execFileSync("git", ["-C", folder, ...args], { encoding: "utf8" }).trim();

async function init(...args) {
  const { code, out, err } = await runInProcess(["init", ...args, "--json"], {});
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

test("a new repository passes its test, and a put takes only the rule", async () => {
  const folder = join(testFolder(), "my net");
  await init(folder);
  expect(git(folder, "branch", "--show-current")).toBe("main");
  const { out } = await runInProcess(["service", "test", join(folder, "network"), "--json"], {});
  expect(JSON.parse(out)).toMatchObject({ passed: 2, failed: 0 });
  const { files } = await readServiceFiles([join(folder, "network")]);
  expect(files.map(({ name }) => name)).toEqual([join(folder, "network/compliance/ntp.yaml")]);
});

test.each([
  ["github", ".github/workflows/tenure.yml"],
  ["gitlab", ".gitlab-ci.yml"],
  ["gitea", ".gitea/workflows/tenure.yml"],
])("the workflow for %s is the tested one, with the repository's branch and directory", async (forge, path) => {
  const folder = testFolder();
  git(folder, "init", "--initial-branch=trunk");
  await init(folder, "--forge", forge, "--directory", "./main/wan/");
  const example = read(packageRoot, "examples/ci", `${forge}.yml`);
  expect(parse(read(folder, path))).toEqual(
    parse(example.replaceAll("main", "trunk").replaceAll("network", "main/wan")),
  );
  expect(existsSync(join(folder, "main/wan/compliance/ntp.yaml"))).toBe(true);
  expect(read(folder, "README.md")).toContain(adoptionCommand("main/wan/services"));
});

test("below the root of a clone, the workflow has the whole path and the remote's default branch", async () => {
  const folder = testFolder();
  git(folder, "init", "--initial-branch=topic");
  git(folder, "-c", "user.name=t", "-c", "user.email=t@example.net", "commit", "--allow-empty", "-m", "First");
  git(folder, "update-ref", "refs/remotes/origin/live/eu", "HEAD");
  git(folder, "symbolic-ref", "refs/remotes/origin/HEAD", "refs/remotes/origin/live/eu");
  const { notes } = await init(join(folder, "wan"), "--forge", "gitlab");
  expect(notes).toEqual(["Move .gitlab-ci.yml to the root of the Git repository."]);
  expect(read(folder, "wan/.gitlab-ci.yml")).toMatch(/"live\/eu".*ci plan wan\/network/su);
  expect(existsSync(join(folder, "wan/.git"))).toBe(false);
});

test("it keeps existing files and links, and does not bring back a deleted rule", async () => {
  const folder = testFolder();
  writeFileSync(join(folder, "README.md"), "ours");
  symlinkSync("elsewhere", join(folder, "inventory.csv"));
  expect((await init(folder)).kept).toEqual(["README.md", "inventory.csv"]);
  expect([read(folder, "README.md"), existsSync(join(folder, "elsewhere"))]).toEqual(["ours", false]);
  rmSync(join(folder, "network/compliance/ntp.yaml"));
  expect((await init(folder, "--forge", "gitlab")).written).toEqual([".gitlab-ci.yml"]);
  writeFileSync(join(folder, ".vscode/settings.json"), "{}");
  expect((await init(folder)).notes.at(-1)).toContain('needs this setting: "yaml.schemas"');
});

test.each(["../up", "/etc", "a b", "a;b", "$(x)", "true", "1.0", "."])("the name %s is refused", async (name) => {
  const folder = testFolder();
  for (const flag of ["--directory", "--branch"])
    expect((await runInProcess(["init", folder, flag, name], {})).code).toBe(2);
  expect(readdirSync(folder)).toEqual([]);
});

test("the editor's schema accepts each kind of document, and finds a misspelt field", async () => {
  const folder = testFolder();
  await init(folder);
  const ajv = new Ajv2020({ strict: false, validateFormats: false, code: { optimize: false } });
  for (const name of readdirSync(join(folder, ".vscode/schemas")))
    ajv.addSchema(JSON.parse(read(folder, ".vscode/schemas", name)), `file:///.vscode/schemas/${name}`);
  const [path] = Object.keys(JSON.parse(read(folder, ".vscode/settings.json"))["yaml.schemas"]);
  const isValid = ajv.getSchema(new URL(path, "file:///").href);
  expect(isValid.schema.properties.kind.enum).toEqual(expect.arrayContaining(["service", "VLAN", "iosxe/CDP"]));
  expect([null, { kind: "servce" }].map((document) => isValid(document))).toEqual([true, false]);
  for (const name of [
    "services/jumbo",
    "customer/pools",
    "resources/system",
    "compliance/ntp",
    "starter/network/tests/ntp.test",
  ])
    for (const document of parseAllDocuments(read(packageRoot, "examples", `${name}.yaml`)))
      expect([isValid(document.toJS()), isValid({ ...document.toJS(), tragets: [] })], name).toEqual([true, false]);
});

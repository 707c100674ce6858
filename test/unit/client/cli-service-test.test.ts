import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import { beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import type { CaseResult } from "../../../client/cli/offline/service-tests/case-result.ts";
import { readServiceFiles } from "../../../client/cli/services/service-files.ts";
import { offlineLab } from "../../support/offline-lab.ts";

const root = join(import.meta.dirname, "..", "..", "..");
const lab = offlineLab();
const EXPECTED = "net/tests/expected/mtu.jumbo.txt";

const DEFINITION = `kind: definition
name: mtu
version: 1
parameters: {properties: {port: {type: string, default: e0}, on: {type: boolean, default: true}}}
rules:
  - {path: "/lab-net:net/port[name='\${params.port}']", relation: depends, when: params.on}
  - {path: "/lab-net:net/port[name='\${params.port}']/mtu", value: "\${vars.mtu}", when: params.on}
`;
const HEAD = `kind: test
services: [..]
yang: ../../models
devices:
  r1: {base: base.json, labels: {role: leaf}, variables: {mtu: 9000}}
  r2: {base: base.json, labels: {role: spine}}
cases:
`;
const instance = (more = "targets: [role=leaf]"): string =>
  `documents: [{kind: service, name: a, definition: mtu, ${more}}]`;
const mtu = (value: number): string => `devices: {r1: {variables: {mtu: ${String(value)}}}}`;

function cases(...fields: readonly string[]): void {
  lab.write("net/tests/mtu.test.yaml", HEAD + fields.map((each) => `  - {${each}}\n`).join(""));
}

/** The exit code, and the status and kinds of problems of each case. */
async function outcome(...argv: readonly string[]): Promise<readonly unknown[]> {
  const { code, out } = await lab.run(["service", "test", "net", "--json", ...argv]);
  const results = (JSON.parse(out) as { readonly cases: readonly CaseResult[] }).cases;
  return [code, ...results.map(({ status, problems }) => [status, ...problems.map(({ kind }) => kind)].join(" "))];
}

beforeEach(() => {
  rmSync("net", { recursive: true, force: true });
  lab.write("net/mtu.yaml", DEFINITION);
  lab.write("net/tests/base.json", `{"lab-net:net": {"hostname": "h", "port": [{"name": "e0", "mtu": 1500}]}}`);
  cases(`name: Jumbo, ${instance()}`);
});

describe("expected output", () => {
  test("is missing until --update writes it, and a change shows as a diff", async () => {
    expect(await outcome()).toEqual([1, "failed missing-output"]);
    expect(await outcome("--update")).toEqual([0, "updated"]);
    expect(readFileSync(EXPECTED, "utf8")).toBe(
      "service a, definition mtu 1: consistent\n\n" +
        "device r1\n  ~ /lab-net:net/port[name='e0']/mtu: 1500 -> 9000 (a)\n\ndevice r2\n  no changes\n",
    );
    lab.write(EXPECTED, `\ufeff${readFileSync(EXPECTED, "utf8").trimEnd().replaceAll("\n", "\r\n")}`);
    expect(await outcome()).toEqual([0, "passed"]);
    cases(`name: Jumbo, ${instance()}, ${mtu(1400)}`);
    const { code, out } = await lab.run(["service", "test", "net"]);
    expect(code).toBe(1);
    expect(out).toMatch(/^ +- {2}~ .*1500 -> 9000 \(a\)\n +\+ {2}~ .*1500 -> 1400 \(a\)\n[^]*0 passed, 1 failed\n$/mu);
  });

  test("shows the order of a user-ordered list and no secret, on a device with its own modules", async () => {
    lab.write(
      "other/o.yang",
      `module o { namespace "urn:o"; prefix o; import tenure-extensions { prefix x; }
        leaf-list hop { type string; ordered-by user; } leaf password { type string; x:tenure-secret; } }`,
    );
    lab.write("other/tenure-extensions.yang", readFileSync(join(root, "examples/yang/tenure-extensions.yang")));
    const rules = `[{path: /hop, value: [z, a]}, {path: /password, value: {secretRef: "env:P"}}]`;
    const documents = `[{kind: definition, name: o, version: 1, rules: ${rules}}, {kind: service, name: o, definition: o, targets: [r3]}]`;
    cases(`name: jumbo, devices: {r3: {yang: ../../other}}, documents: ${documents}`);
    expect(await outcome("--update")).toEqual([0, "updated"]);
    expect(readFileSync(EXPECTED, "utf8")).toContain(
      "+ /o:password: secret (redacted) (o)\n  order of /o:hop: o:hop[.='z'] o:hop[.='a']\n",
    );
  });
});

test.each([
  ["an error", `${instance()}, ${mtu(1)}`, "failed unexpected-error"],
  ["an unknown device", instance("targets: [r9]"), "failed unexpected-error"],
  ["an error that does not occur", `${instance()}, errors: [{code: rule-value}]`, "failed missing-error"],
  ["another error", `${instance()}, ${mtu(1)}, errors: [{text: nope}]`, "failed missing-error unexpected-error"],
  ["a broken constraint", `${instance()}, ${mtu(1000)}`, "failed unexpected-warning missing-output"],
  ["an empty service", instance("targets: [r1], parameters: {on: false}"), "failed unexpected-warning missing-output"],
  ["a warning that does not occur", `${instance()}, warnings: [{code: x}]`, "failed missing-warning missing-output"],
  ["no instance", "description: none", "failed no-instances"],
  ["a missing base", `${instance()}, devices: {r1: {base: no.xml}}, errors: [{text: no.xml}]`, "error invalid-test"],
])("%s fails, also with --update", async (_, fields, result) => {
  cases(`name: jumbo, ${fields}`);
  expect(await outcome("--update")).toEqual([1, result]);
  expect(existsSync(EXPECTED)).toBe(false);
});

test("expected errors and warnings pass, and --filter selects by name", async () => {
  cases(
    `name: no variable, ${instance("targets: [r2]")}, errors: [{code: expression-name, text: "mtu.yaml:7"}]`,
    `name: odd, ${instance()}, ${mtu(1000)}, warnings: [{text: 1000 is no MTU here}]`,
  );
  expect(await outcome("--update")).toEqual([0, "passed", "updated"]);
  expect(await outcome("--filter", "Variable")).toEqual([0, "passed"]);
  expect(await outcome("--filter", "nothing")).toEqual([1, "error invalid-test"]);
});

test("any case name gives a file name inside expected/", async () => {
  cases(`name: "../Zürich: a /31", ${instance()}`);
  expect(await outcome("--update")).toEqual([0, "updated"]);
  expect(existsSync("net/tests/expected/mtu.zürich-a-31.txt")).toBe(true);
});

test("a directory without tests fails", async () => {
  rmSync("net/tests", { recursive: true });
  expect(await outcome()).toEqual([1, "error invalid-test"]);
});

test.each([
  [`${HEAD}  - {name: a, erors: []}\n`, "bad.yaml:8:15: error: unknown field cases.0.erors"],
  [`${HEAD}  - {name: a b}\n  - {name: A-b}\n`, "bad.yaml:9:12: error: an earlier case has the name A-b"],
  [`${HEAD}  - {name: a, errors: [{}]}\n`, "bad.yaml:8:24: error: cases.0.errors.0: needs code, text or both"],
  [`${HEAD.replace("test", "tests")}  - {name: a}\n`, "bad.yaml:1:7: error: kind"],
  [`${HEAD.replace(/yang.*\n/u, "")}  - {name: a}\n`, "bad.yaml:4:7: error: device r1 has no YANG modules"],
  [`${HEAD}  - {name: a\n`, "[yaml-syntax]"],
])("an invalid test file is an error with its position, and the other files run (%#)", async (text, message) => {
  lab.write("net/tests/bad.yaml", text);
  const { code, out } = await lab.run(["service", "test", "net", "--update"]);
  expect([code, out]).toEqual([1, expect.stringContaining(message)]);
  expect(out).toContain("0 passed, 1 updated, 1 failed");
});

test("--junit has the totals, and text stays text", async () => {
  cases(`name: one, ${instance()}, errors: [{text: "<&\\uffff"}]`, "name: two, services: [gone.yaml]");
  await outcome("--junit", "reports/junit.xml");
  const xml = readFileSync("reports/junit.xml", "utf8");
  expect(xml).toContain('<testsuite name="net/tests/mtu.test.yaml" tests="2" failures="1" errors="1"');
  expect(xml).toMatch(/<testcase name="one" [^>]*><failure type="missing-error" message="[^"]*&lt;&amp;\ufffd/u);
  expect(xml).toMatch(/<testcase name="two" [^>]*><error type="invalid-test"/u);
});

test("a put of a directory leaves out its tests and their data, but no service for its name", async () => {
  const service = "kind: service\nname: s\ndefinition: mtu\ntargets: [r1]\n";
  lab.write("net/tests/fixture.yaml", service);
  lab.write("net/lab.test.yaml", service);
  lab.write("net/mixed.yaml", `${service}---\nkind: test\n`);
  lab.write("net/lab/tests/real.yaml", service);
  lab.write("net/beside.yaml", `${HEAD}  - {name: a}\n`);
  lab.write("net/base.json", "{}");
  const { files } = await readServiceFiles(["net"], { prune: true });
  expect(files.map(({ name }) => name)).toEqual([
    "net/lab/tests/real.yaml",
    "net/lab.test.yaml",
    "net/mixed.yaml",
    "net/mtu.yaml",
  ]);
});

test("a service file is put although a test names it, and a prune says which directories it left out", async () => {
  lab.write("net/lab/tests/real.yaml", DEFINITION);
  lab.write("net/broken.test.yaml", "kind: test\ncases: [\n---\n{kind: service, name: s}\n");
  lab.write("net/policy.yaml", "kind: validation-policy\n");
  cases("name: a, devices: {r1: {base: ../mtu.yaml}, r2: {profile: ../policy.yaml}}");
  const { files, skipped } = await readServiceFiles(["net"], { prune: true, origin: "git" });
  expect(files.map(({ name }) => name)).toEqual(["net/broken.test.yaml", "net/lab/tests/real.yaml", "net/mtu.yaml"]);
  expect(skipped).toEqual(["git/tests"]);
});

test("the published schema accepts a test file and refuses an unknown field", () => {
  const schema = JSON.parse(readFileSync(join(root, "docs/schemas/service-test.schema.json"), "utf8")) as object;
  const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(schema);
  expect(validate(parse(readFileSync("net/tests/mtu.test.yaml", "utf8")))).toBe(true);
  expect(validate(parse(`${HEAD}  - {name: a, erors: []}\n`))).toBe(false);
});

test("the tests of examples/customer pass", async () => {
  const { code, out } = await lab.run(["service", "test", join(root, "examples/customer")]);
  expect([code, out]).toEqual([0, expect.stringMatching(/\n4 passed, 0 failed\n$/u)]);
});

describe("case 234: a waiting service", () => {
  const waiting = "{kind: Interface, name: w, targets: [r1], wait: true, spec: {name: Ethernet9, vrf: NOPE}}";
  const yang = join(lab.folder, "small");
  for (const { name, text } of SMALL_MODULES) lab.write(`small/${name}`, text);

  test("has that status in service compile, and fails with --fail-on warning", async () => {
    lab.write("w.yaml", waiting);
    const compile = ["service", "compile", "--yang", yang, "w.yaml"];
    const { code, out } = await lab.run(compile);
    expect([code, out]).toEqual([0, expect.stringMatching(/^service w, kind Interface: waiting\n[^]*no --base/u)]);
    const strict = await lab.run([...compile, "--fail-on", "warning", "--json"]);
    expect([strict.code, JSON.parse(strict.out)]).toMatchObject([
      1,
      { services: [{ status: "waiting", waiting: [{ device: "r1" }] }], warnings: [{ code: "FailedPrecondition" }] },
    ]);
  });

  test("fails a test", async () => {
    cases(`name: w, documents: [${waiting.replace("r1", "r3")}], devices: {r3: {yang: ${JSON.stringify(yang)}}}`);
    expect(await outcome("--update")).toEqual([1, "failed unexpected-warning missing-output"]);
  });
});

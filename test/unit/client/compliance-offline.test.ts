import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CaseResult } from "../../../client/cli/offline/service-tests/case-result.ts";
import { offlineLab } from "../../support/offline-lab.ts";

const starter = join(import.meta.dirname, "..", "..", "..", "examples", "compliance");
const lab = offlineLab();

const rule = (fields = ""): string =>
  `{kind: compliance, name: mtu, devices: "*", path: /net/port, condition: "value.mtu >= 1500"${fields}}`;
const service = (port: string, mtu: number): string[] => [
  `{kind: definition, name: d, version: 1, rules: [{path: "/lab-net:net/port[name='${port}']/mtu", value: ${String(mtu)}}]}`,
  "{kind: service, name: s, definition: d, targets: [r1]}",
];
lab.write("base.json", `{"lab-net:net": {"hostname": "h", "port": [{"name": "e0"}, {"name": "old", "mtu": 900}]}}`);

/** The codes of the diagnostics that the case did not expect. */
async function unexpected(...documents: readonly string[]): Promise<readonly string[]> {
  const cases = `[{name: a, documents: [${documents.join(", ")}]}]`;
  lab.write("t.test.yaml", `{kind: test, yang: models, devices: {r1: {base: base.json}}, cases: ${cases}}`);
  const { out } = await lab.run(["service", "test", "t.test.yaml", "--update", "--json"]);
  const { problems = [] } = (JSON.parse(out) as { readonly cases: readonly CaseResult[] }).cases[0] ?? {};
  return problems
    .filter(({ diff }) => diff === undefined)
    .flatMap(({ kind, diagnostics }) => diagnostics?.map((each) => `${each.severity} ${each.code}`) ?? kind);
}

test("the starter rules pass their own tests", async () => {
  expect(await lab.run(["service", "test", starter])).toMatchObject({
    code: 0,
    out: expect.stringContaining("7 passed, 0 failed"),
  });
});

test("a test need not list the warnings of a resource, but can", async () => {
  const modules = join(import.meta.dirname, "..", "..", "support", "resources", "modules", "junos");
  const system = { ntp: { server: [{ name: "192.0.2.1" }, { name: "192.0.2.2", key: 2 }] } };
  lab.write(
    "ntp.json",
    JSON.stringify({ "junos-qfx-conf-root:configuration": { "junos-qfx-conf-system:system": system } }),
  );
  const documents = [
    { kind: "NTP", name: "n", targets: ["r1"], exclusive: true, spec: { servers: [{ address: "192.0.2.1" }] } },
  ];
  const cases = [
    { name: "a", documents },
    { name: "b", documents, warnings: [{ text: "(key 2)" }] },
  ];
  lab.write(
    "ntp.test.yaml",
    JSON.stringify({ kind: "test", yang: modules, devices: { r1: { base: "ntp.json" } }, cases }),
  );
  expect(await lab.run(["service", "test", "ntp.test.yaml", "--update"])).toMatchObject({ code: 0 });
});

test("an existing violation blocks nothing, and is in the expected file although its entry is untouched", async () => {
  expect(await unexpected(rule(), ...service("e0", 9000))).toEqual([]);
  expect(readFileSync("expected/t.a.txt", "utf8")).toMatch(
    /compliance mtu\n {2}r1: fail\n {4}\S+'old'\]: \{mtu: 900\}/u,
  );
});

test("an added violation has the rule's severity, unless a waiver still holds", async () => {
  const waived = (expires: string): string =>
    rule(`, waivers: [{devices: [r1, r9], reason: lab, expires: ${expires}}]`);
  const small = service("e0", 1400);
  expect(await unexpected(rule(), ...small)).toEqual(["error compliance-violation"]);
  expect(await unexpected(rule(", severity: warning"), ...small)).toEqual(["warning compliance-violation"]);
  expect(await unexpected(waived("2999-01-01"), ...small)).toEqual([]);
  expect(await unexpected(waived("2001-01-01"), ...small)).toEqual(["error compliance-violation"]);
});

test("a rule that checks nothing does not pass", async () => {
  expect(await unexpected(rule().replace("/net/port", "/net/prot"))).toEqual(["error compliance-subject"]);
  expect(await unexpected(rule().replace("value.mtu >= 1500", "value.speed == 'gigabit'"))).toEqual([
    "warning compliance-unknown",
  ]);
  expect(await unexpected(rule().replace('"*"', "r2"))).toEqual(["no-instances"]);
});

test("a misspelt member in a rule on a resource kind is an error", async () => {
  lab.write("typo.yaml", `{kind: compliance, name: n, devices: "*", resource: NTP, condition: "!has(value.sorce)"}`);
  const tests = join(starter, "tests");
  const device = ["--yang", join(tests, "yang", "ietf"), "--base", join(tests, "router.json")];
  lab.write("s.yaml", "{kind: NTP, name: s, targets: [r1], spec: {servers: [{address: 192.0.2.3}]}}");
  expect(await lab.run(["service", "compile", ...device, "typo.yaml", "s.yaml"])).toMatchObject({
    code: 1,
    err: expect.stringContaining("no member sorce"),
  });
});

test("service compile applies rules to a base, and says so if it does not", async () => {
  lab.write("s.yaml", [rule(), ...service("e0", 1400)].join("\n---\n"));
  const compile = ["service", "compile", "--yang", "models", "s.yaml"];
  expect(await lab.run([...compile, "--base", "base.json"])).toMatchObject({
    code: 1,
    err: expect.stringContaining("violates compliance rule mtu"),
  });
  expect(await lab.run(compile)).toMatchObject({ code: 0, out: expect.stringContaining("read but not applied") });
});

/** The pure parts of `tenure device test`: the leaf, the refusals and the report. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { formatInstancePath } from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { TEST_STEPS, type TestStep, testReport } from "../../../plan/device-test/report.ts";
import { testRefusal } from "../../../plan/device-test/terms.ts";
import { chooseTestLeaf, leafRefusal } from "../../../plan/device-test/test-leaf.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";

const text = `module box {
  yang-version 1.1; namespace "urn:tenure:test:box"; prefix b;
  container system {
    leaf contact { type string; }
    leaf banner { type string; }
    leaf backup { type string; }
    leaf password { type string; }
    leaf key { type string; }
    list user { key name; leaf name { type string; } }
  }
  container boot { leaf location { type string; } }
  list interface { key name; leaf name { type string; } leaf description { type string; } }
}`;
const schema = valueOf(compileYang([{ name: "box.yang", text }], { implement: "all", features: "all" }));
const at = (path: string) => valueOf(parseInstancePath(schema, path));
const ports = { "box:interface": [{ name: "a" }, { name: "b" }, { name: "mgmt0" }], "box:boot": { location: "flash" } };

function chosen(data: object, { management = [] as string[], owned = "" } = {}): string | undefined {
  const managementPaths = management.map((path) => at(path).path);
  const path = chooseTestLeaf({ tree: jsonTree(schema, data), managementPaths, isOwned: (each) => each === owned });
  return path && formatInstancePath(path);
}

it("prefers the contact, and avoids management, owned and meaningful leafs", () => {
  const [a, b] = ["/box:interface[name='a']", "/box:interface[name='b']"];
  expect(chosen({ ...ports, "box:system": { banner: "hello" } })).toBe("/box:system/contact");
  expect(chosen(ports)).toBe(`${b}/description`);
  expect(chosen(ports, { management: [b] })).toBe(`${a}/description`);
  expect(chosen(ports, { management: [b], owned: `${a}/description` })).toBeUndefined();
});

it.each([
  ["/box:system", "not a configuration leaf"],
  ["/box:interface[name='a']/name", "list key"],
  ["/box:system/password", "secret"],
  ["/box:interface[name='z']/description", "does not exist"],
])("refuses %s", (given, reason) => {
  const { path, schema: node } = at(given);
  expect(leafRefusal(jsonTree(schema, ports), path, node)).toContain(reason);
});

it("accepts one ordinary operation only", () => {
  const one = { op: "replace", path: "/box:system/contact", impact: "ordinary" } as const;
  expect(testRefusal("r1", [one])).toBeUndefined();
  expect(testRefusal("r1", [])).toContain("--value");
  expect(testRefusal("r1", [one, one])).toContain("more than one leaf");
  expect(testRefusal("r1", [{ ...one, impact: "session-reset" }])).toContain("session-reset");
});

it("passes only a complete test, and keeps a failure of an earlier round", () => {
  const all = TEST_STEPS.filter((step) => step !== "walk").map(
    (step): TestStep => ({ step, verdict: "passed", detail: "" }),
  );
  expect(testReport("r1", [{ steps: all }])).toEqual({
    passed: true,
    steps: all,
    overrides: {},
    notTried: [expect.stringContaining("other than one leaf"), "loss of management access", "a reboot"],
  });
  expect(testReport("r1", [{ steps: all.slice(1) }]).passed).toBe(false);
  const failed: TestStep = { step: "locks", verdict: "failed", detail: "", overrides: { locks: [] } };
  const report = testReport("R_1", [
    { steps: [failed], tested: { name: "acme", provider: "netconf" } },
    { steps: all },
  ]);
  expect(report.passed).toBe(false);
  expect(parse(report.profile?.yaml ?? "")).toEqual({
    kind: "device-profile",
    name: "acme-r-1",
    provider: "netconf",
    extends: "acme",
    locks: [],
  });
});

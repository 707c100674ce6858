/** Inputs that would run for minutes or for ever without their price. */
import { expect, test, vi } from "vitest";
import { checkSelectorCost } from "../../../model/device-selector.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { type CelProgram, readCel } from "../../../services/compile/cel.ts";
import { CompileBudget } from "../../../services/compile/compile-budget.ts";
import { compileInstance } from "../../../services/compile/compile-instance.ts";
import { evaluateInSteps, evaluateRule, judgeDevice } from "../../../analysis/compliance/evaluate-rule.ts";
import { FleetBudget } from "../../../services/documents/rules/rule-budget.ts";
import { WorkBudget } from "../../../services/cost/work-budget.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { checkParameters } from "../../../services/documents/parameters.ts";
import { network } from "../../support/ownership-network.ts";
import { valueOf } from "../../support/results.ts";
import type { StateValue } from "../../../services/compile/condition.ts";
import { AllocateCalls } from "../../../services/pools/allocate-call.ts";
import { failure } from "../../../model/diagnostic.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { findDevices } from "../../../server/inventory/devices/find-device.ts";

const many = <T>(length: number, each: (nth: number) => T): T[] => Array.from({ length }, (_, nth) => each(nth));
const budgetOf = (steps: number): CompileBudget => new CompileBudget({ work: new WorkBudget(steps) });
const run = (text: string, budget = budgetOf(200_000)) =>
  (readCel(text, { variables: new Set(["t"]), parameters: undefined }) as CelProgram)(
    { t: "a".repeat(50_000) },
    budget,
  );
const read = (...documents: readonly object[]) =>
  valueOf(readSubmission(documents.map((each, nth) => ({ name: String(nth), text: JSON.stringify(each) }))));

function service(fields: object, parameters: object = {}) {
  const { definitions, instances } = read(
    { kind: "definition", name: "d", version: "1", rules: [{ path: "/system/hostname", value: "x" }], ...fields },
    { kind: "service", name: "s", definition: "d", targets: ["r1"], parameters },
  );
  return [definitions[0]!, instances[0]!] as const;
}

test.each([
  "range(20000).all(a, range(20000).all(b, a + b >= 0))",
  "range(20000).exists(a, range(20000).exists(b, false)) || true",
  "range(20000).exists_one(a, range(20000).filter(b, true) == []) && false",
  "range(2000).exists(a, a / 0 == 1 || a == 1999)",
  "range(2000).all(a, t)",
  "range(2000).map(a, {t: 1})",
  "t.lastIndexOf(t.substring(25000) + 'b')",
  "t.matches('(.{0,99}){99}b')",
  "range(2000).exists(a, 'x'.matches(string(a)))",
])("case 378: ends at the limit: %s", (text) => {
  expect(run(text)).toMatchObject({ problem: { kind: "limit" } });
});

test.each(["[0, 1].exists(a, 1 / a == 1)", "![0, 1].all(a, 1 / a == 2)", "t.nope || true", "t.matches('^a+$')"])(
  "is true, at the same price each time: %s",
  (text) => {
    const budgets = many(2, () => budgetOf(200_000));
    for (const budget of budgets) expect(run(text, budget)).toEqual({ kind: "value", value: true });
    expect(budgets[0]?.work.used).toBe(budgets[1]?.work.used);
  },
);

test("loops without any round pause, and end at the limit", () => {
  const loops = ["a in params.l", "b in params.l", "c in params.l", "d in []"];
  const documents = service({ rules: [{ path: "/system/hostname", value: "x", for: loops }] });
  const target = { device: "r1", schema: network, isSecret: () => false, budget: budgetOf(300_000) };
  const steps = compileInstance(...documents, { l: many(9000, String) }, target);
  expect(steps.next().done).toBe(false);
  expect(withoutPauses(steps)).toMatchObject({ diagnostics: [{ code: "expression-limit" }] });
});

test("a schema cannot multiply its work with references", () => {
  const ref = (nth: number): object => ({ $ref: `#/$defs/${String(nth)}` });
  const $defs = { ...Object.fromEntries(many(50, (nth) => [nth, { allOf: [ref(nth + 1), ref(nth + 1)] }])), 50: {} };
  const told = (parameters: object): string => JSON.stringify(checkParameters(...service({ parameters })));
  expect(told({ ...ref(0), $defs })).toContain("steps at once");
  expect(told({ allOf: [{ $ref: "#" }] })).toContain("refers to itself");
});

test("uniqueItems takes a long list, and ignores the order of members", () => {
  const check = (l: readonly unknown[]) =>
    checkParameters(
      ...service({ parameters: { properties: { l: { uniqueItems: true } } } }, { l }),
      new WorkBudget(100_000),
    );
  expect(check([1, "1", [], {}, ...many(1000, (a) => ({ a }))]).kind).toBe("ok");
  expect(JSON.stringify(check([{ a: 1, b: 2 }, 3, { b: 2, a: 1 }]))).toContain("0 and 2 are identical");
});

test("aliases have a limit across files", () => {
  const parameters = `{a: &a ${"x".repeat(16_000)}, b: [${"*a,".repeat(250)}]}`;
  const files = many(20, String).map((name) => ({
    name,
    text: `{kind: service, name: s${name}, definition: d, targets: [r1], parameters: ${parameters}}`,
  }));
  expect(readSubmission(files)).toMatchObject({ diagnostics: [{ message: expect.stringContaining("aliases") }] });
});

test("selectors are limited by their comparisons; names and listed values are free", () => {
  expect(checkSelectorCost([...many(9000, String), `a in (${many(900, String).join()})`], 10_000).kind).toBe("ok");
  expect(
    checkSelectorCost(
      many(900, (nth) => `*${String(nth)}`),
      10_000,
    ).kind,
  ).toBe("error");
});

test.each([
  ["value.matches('^port [0-9]+$')", "pass"],
  ["range(100).all(a, range(100).all(b, value != 'x'))", "unknown"],
])("case 379: with no steps left from other devices, %s gives %s", (condition, result) => {
  const rule = read({ kind: "compliance", name: "r", devices: "*", path: "/a", condition }).definitions[0]!.compliance!;
  const nodes = many(500, (nth) => ({ path: `/m:a[k='${String(nth)}']`, value: `port ${String(nth)}` }));
  const budget = new FleetBudget(0);
  const steps = judgeDevice(rule, { name: "r1" }, { kind: "nodes", nodes }, budget);
  expect(nodes.some(() => steps.next().done)).toBe(false);
  expect(evaluateRule(rule, [withoutPauses(steps)], 0)).toMatchObject([{ result }]);
  expect(budget.hasCutShort).toBe(result === "unknown");
});

test("the selectors of a request have the limit of a document", async () => {
  const devices = many(2000, (nth) => ({ id: String(nth), name: `r${String(nth)}` }));
  const store = { devices: () => Promise.resolve(devices) } as unknown as GraphStore;
  await expect(
    findDevices(
      store,
      many(2000, () => "*"),
    ),
  ).rejects.toThrow("comparisons");
  expect(await findDevices(store, ["r1", "*"])).toHaveLength(2000);
});

function judged(fields: object, values: readonly StateValue[]) {
  const rule = read({ kind: "compliance", name: "r", devices: "*", path: "/a", ...fields }).definitions[0]!.compliance!;
  const nodes = values.map((value, nth) => ({ path: `/m:a[k='${String(nth)}']`, value }));
  const device = withoutPauses(judgeDevice(rule, { name: "r1" }, { kind: "nodes", nodes }, new FleetBudget(0)));
  return [rule, [device], 0] as const;
}

test("a long ACL is compared with several prefixes in a fleet of any size", () => {
  const prefixes = JSON.stringify(many(8, (nth) => `${String(nth)}.0.0.0/8`));
  const condition = `value.all(e, !${prefixes}.exists(p, cidrContains(p, e.source)))`;
  const acl = many(4000, (nth) => ({
    sequence: BigInt(nth),
    action: "permit",
    source: `10.${String(nth >> 8)}.${String(nth & 255)}.0/24`,
  }));
  expect(evaluateRule(...judged({ condition }, [acl]))).toMatchObject([{ result: "pass" }]);
});

test("a map by VLAN id costs about as much as one by name", () => {
  const steps = (prefix: string): number =>
    new CompileBudget().sizes.of(Object.fromEntries(many(4094, (nth) => [prefix + String(nth), 1]))).steps;
  expect(steps("")).toBeLessThan(2 * steps("v"));
});

test.each([
  ["value", many(3000, BigInt), "pass"],
  ["range(3000)", 1n, "unknown"],
])("uniqueBy %s may give as many values as its node has", (uniqueBy, value, result) => {
  expect(evaluateRule(...judged({ unique: true, uniqueBy }, [value]))).toMatchObject([{ result }]);
});

test("waivers are matched with a pause for each violation", () => {
  const waivers = [{ devices: "*", path: "/a", reason: "planned", expires: "2099-01-01" }];
  expect([...evaluateInSteps(...judged({ condition: "false", waivers }, many(50, String)))].length).toBeGreaterThan(50);
});

test("an expression asks no pool after a refusal", () => {
  const allocate = vi.fn(() => failure([]));
  const program = readCel("range(9).all(n, allocate('p', n) > 0)", { variables: new Set(), parameters: undefined });
  (program as CelProgram)({}, new CompileBudget(), new AllocateCalls(allocate));
  expect(allocate).toHaveBeenCalledOnce();
});

test("wherever the budget ends, a service yields everything or fails", () => {
  const path = "/interfaces/interface[name='e${n}']";
  const documents = service({
    rules: [
      { path, for: "n in range(3)", when: "n != 1 || false", value: { mtu: "${1500 + n}" }, exclusive: true },
      { path: "/system/hostname", value: "x" },
    ],
  });
  const compile = (budget: CompileBudget) =>
    withoutPauses(compileInstance(...documents, {}, { device: "r1", schema: network, isSecret: () => false, budget }));
  const ample = new CompileBudget();
  valueOf(compile(ample));
  for (let steps = 0; steps < ample.work.used; steps += 3) expect(compile(budgetOf(steps)).kind).toBe("error");
});

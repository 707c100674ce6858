import { readFileSync, writeFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, test } from "vitest";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { itemsOf } from "../../../../codec/items.ts";
import { dataFromJson } from "../../../../codec/json/data-from-json.ts";
import { parseJson } from "../../../../codec/json/parse-json.ts";
import { type DesiredItem, itemsEqual } from "../../../../model/item.ts";
import { withoutPauses } from "../../../../model/steps.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { addedViolations, judgeChange, newDoubt } from "../../../../analysis/compliance/added-violations.ts";
import { DeviceChange } from "../../../../analysis/compliance/device-change.ts";
import { evaluateRule, judgeDevice } from "../../../../analysis/compliance/evaluate-rule.ts";
import type { ComplianceRule, DeviceResult, RuleAnswer } from "../../../../services/documents/rules/rule-types.ts";
import { readServiceDocuments } from "../../../../services/documents/documents.ts";
import type { StateValue } from "../../../../services/compile/condition.ts";
import { valueOf } from "../../../support/results.ts";
import { complianceJsonSchema } from "../../../support/schemas/service-schemas.ts";

const schemaFile = new URL("../../../../docs/schemas/compliance.schema.json", import.meta.url);
if (process.env["UPDATE_GOLDEN"] === "1")
  writeFileSync(schemaFile, `${JSON.stringify(complianceJsonSchema(), null, 2)}\n`);
const published = JSON.parse(readFileSync(schemaFile, "utf8")) as object;

const document = (fields: object): object => ({ kind: "compliance", name: "r", devices: "*", path: "/a", ...fields });
const read = (fields: object): ReturnType<typeof readServiceDocuments> =>
  readServiceDocuments("r.json", JSON.stringify(document(fields)));
const waiver = (fields: object): object => ({ devices: "d0", reason: "why", expires: "2030-01-31", ...fields });

function ruleOf(fields: object): ComplianceRule {
  const [found] = valueOf(read(fields));
  if (found?.kind !== "definition" || found.compliance === undefined) throw new Error("no rule");
  return found.compliance;
}

const nodes = (...values: readonly StateValue[]): RuleAnswer => ({
  kind: "nodes",
  nodes: values.map((value, index) => ({ path: `/m:a[k='${String(index)}']`, value })),
});

function results(fields: object, answers: readonly RuleAnswer[], time = "2030-01-01T00:00:00Z"): readonly string[] {
  const rule = ruleOf(fields);
  const devices = answers.map((answer, index) =>
    withoutPauses(judgeDevice(rule, { name: `d${String(index)}` }, answer)),
  );
  return evaluateRule(rule, devices, Date.parse(time)).map(({ result }) => result);
}

test.each([
  ["value.servers == [{'address': 'a'}]", "unknown"],
  ["{'address': 'a'} in value['servers']", "unknown"],
  ["value.servers.all(s, size(s) == 1)", "unknown"],
  ["value.servers.filter(s, true)[0].all(name, name == 'address')", "unknown"],
  ["value.servers.map(s, [s]).all(s, s[0].size() == 1)", "unknown"],
  ["value.servers.map(s, s.address) == ['a']", "pass"],
  ["has(value.servers) && value.servers.filter(value, 'address' in value).size() == 1", "pass"],
])("with an unread field of a list item, %s is %s", (condition, expected) => {
  const [value, unreadFields] = [{ servers: [{ address: "a" }] }, { "servers.prefer": "it has no node" }];
  const answers = [
    { ...nodes(value), unreadFields },
    { ...nodes(), nodes: [{ path: "/ntp", value, unreadFields }] },
  ];
  expect(results({ condition }, answers)).toEqual([expected, expected]);
});

test.each<[object, readonly string[]]>([
  [{ condition: "!has(value.keys)" }, ["unknown", "unknown"]],
  [{ condition: "has(value.keys)", required: true }, ["unknown", "unknown"]],
  [{ condition: "'keys' in value" }, ["unknown", "unknown"]],
  [{ condition: "size(value['keys']) > 0" }, ["unknown", "unknown"]],
  [{ condition: "value == {'role': 'guest'}" }, ["unknown", "unknown"]],
  [{ condition: "size(value) == 1" }, ["unknown", "unknown"]],
  [{ condition: "value.all(name, name.startsWith('r'))" }, ["unknown", "unknown"]],
  [{ unique: true }, ["unknown", "unknown"]],
  [{ condition: "'role' in value && value['role'].startsWith('g')" }, ["pass", "not-applicable"]],
  [{ where: "!has(value.keys)", condition: "false" }, ["unknown", "unknown"]],
  [{ unique: true, uniqueBy: "has(value.keys)" }, ["unknown", "unknown"]],
  [{ condition: "!has(value.keys) && value.role == 'admin'" }, ["fail", "unknown"]],
  [{ condition: "value.role == 'guest'" }, ["pass", "not-applicable"]],
])("case 329: with an unread field, %j gives %j with and without nodes", (fields, expected) => {
  const unreadFields = { keys: "only their hashes are stored" };
  const answers = [nodes({ role: "guest" }, { role: "guest" }), nodes()].map((each) => ({ ...each, unreadFields }));
  expect(results(fields, answers)).toEqual(expected);
});

test.each([
  ["value.servers == [{'address': 'a'}]", "unknown"],
  ["{'address': 'a'} in value['servers']", "unknown"],
  ["value.servers.all(s, size(s) == 1)", "unknown"],
  ["value.servers.filter(s, true)[0].all(name, name == 'address')", "unknown"],
  ["value.servers.map(s, [s]).all(s, s[0].size() == 1)", "unknown"],
  ["value.servers.map(s, s.address) == ['a']", "pass"],
  ["has(value.servers) && value.servers.filter(value, 'address' in value).size() == 1", "pass"],
])("with an unread field of a list item, %s is %s", (condition, expected) => {
  const [value, unreadFields] = [{ servers: [{ address: "a" }] }, { "servers.prefer": "it has no node" }];
  const answers = [
    { ...nodes(value), unreadFields },
    { ...nodes(), nodes: [{ path: "/ntp", value, unreadFields }] },
  ];
  expect(results({ condition }, answers)).toEqual([expected, expected]);
});

test.each<[object, readonly string[]]>([
  [{ condition: "!has(value.keys)" }, ["unknown", "fail"]],
  [{ condition: "value.size() == 1" }, ["unknown", "fail"]],
  [{ condition: "!('ke' + 'ys' in value)" }, ["unknown", "fail"]],
  [{ where: "has(value.keys)", condition: "false" }, ["unknown", "fail"]],
  [{ condition: "value.role == 'guest' || has(value.keys)" }, ["pass", "pass"]],
])("case 348: a field that is unread in one node leaves only that node open: %j", (fields, expected) => {
  const open = { path: "a", value: { role: "guest" }, unreadFields: { keys: "they are inherited" } };
  const known = { path: "b", value: { role: "guest", keys: "k" } };
  const answers = [[open], [open, known]].map((each) => ({ kind: "nodes", nodes: each }) as const);
  expect(results(fields, answers)).toEqual(expected);
});

test("the published schema is the one of the code, and accepts a rule", () => {
  expect(published).toEqual(JSON.parse(JSON.stringify(complianceJsonSchema())));
  const validate = new Ajv2020({ strict: true, allowUnionTypes: true, validateFormats: false }).compile(published);
  expect(validate(document({ required: true, waivers: [waiver({})] }))).toBe(true);
  expect(validate(document({ required: true, resource: "NTP" }))).toBe(false);
});

test.each<[object, string]>([
  [{}, "checks nothing"],
  [{ unique: false }, "checks nothing"],
  [{ required: true, resource: "NTP" }, "no resource kind"],
  [{ required: true, path: undefined }, "needs a path"],
  [{ required: true, path: undefined, resource: "Ntp" }, "unknown kind"],
  [{ condition: "true", unique: true }, "cannot be unique"],
  [{ required: true, uniqueBy: "value" }, "no effect"],
  [{ condition: "allocate('p') > 1" }, "allocate"],
  [{ required: true, waivers: [waiver({ expires: undefined })] }, "expires"],
  [{ required: true, waivers: [waiver({ expires: "2030-02-30" })] }, "2030-01-31"],
  [{ required: true, waivers: [waiver({ expires: "2030-01-31T12:00:00" })] }, "2030-01-31"],
  [{ required: true, waivers: [waiver({ reason: " " })] }, "reason"],
])("refuses %j", (fields, message) => {
  expect(read(fields)).toMatchObject({ diagnostics: [{ message: expect.stringContaining(message) as string }] });
});

test("a device passes only if every node is known to satisfy the rule", () => {
  const answers = [
    nodes({ n: 2n }),
    nodes({ n: 2n }, { n: 0n }, {}),
    nodes({ n: 2n }, {}),
    nodes(),
    { ...nodes({ n: 2n }), incomplete: "unmanaged" },
    { ...nodes(), incomplete: "unmanaged" },
  ];
  const expected = ["pass", "fail", "unknown", "not-applicable", "unknown", "unknown"];
  expect(results({ condition: "value.n > 1" }, answers)).toEqual(expected);
  expect(results({ condition: "value.n > 1", required: true }, answers)).toEqual(expected.with(3, "fail"));
  expect(results({ condition: "value" }, [nodes(1n)])).toEqual(["unknown"]);
  expect(results({ condition: "value.n > 1", waivers: [waiver({})] }, [nodes({})])).toEqual(["unknown"]);
  expect(results({ where: "value == 'x'", required: true }, [nodes("y", "x"), nodes("y")])).toEqual(["pass", "fail"]);
});

test("a device that cannot be read for a kind or a required path is unknown", () => {
  const result = (fields: object): unknown =>
    results({ condition: "true", ...fields }, [{ kind: "not-applicable", reason: "not in the model" }])[0];
  expect([result({}), result({ required: true })]).toEqual(["not-applicable", "unknown"]);
  expect(["NTP", "iosxe/CDP"].map((resource) => result({ path: undefined, resource }))).toEqual([
    "unknown",
    "not-applicable",
  ]);
});

test("a violation shows the entries of a counted list, and an expired waiver", () => {
  const rule = ruleOf({ condition: "size(value.servers) >= 2", waivers: [waiver({})] });
  const found = (address: string): DeviceResult["violations"] =>
    evaluateRule(
      rule,
      [withoutPauses(judgeDevice(rule, { name: "d0" }, nodes({ servers: [{ address }], other: 1n })))],
      Infinity,
    ).flatMap(({ violations }) => violations);
  expect(found("a")).toMatchObject([
    {
      message: '{servers: [{address: "a"}]} does not satisfy size(value.servers) >= 2 (its waiver expired: 2030-01-31)',
      identity: found("b")[0]?.identity,
    },
  ]);
});

test("a waiver holds to the end of its day, or until its time", () => {
  const at = (expires: string, time: string): readonly string[] =>
    results({ condition: "value > 1", waivers: [waiver({ expires })] }, [nodes(0n), nodes(0n)], time);
  expect(at("2030-01-31", "2030-01-31T23:59:59Z")).toEqual(["pass", "fail"]);
  expect(at("2030-01-31", "2030-02-01T00:00:00Z")).toEqual(["fail", "fail"]);
  expect(at("2030-01-31T12:00:00+02:00", "2030-01-31T10:00:00Z")).toEqual(["fail", "fail"]);
});

test("unique compares whole values, the elements of a list, or a map", () => {
  const unique = (uniqueBy: string | undefined, ...answers: readonly RuleAnswer[]): readonly string[] =>
    results({ unique: true, uniqueBy }, answers);
  expect(unique(undefined, nodes(1n), nodes(1n), nodes("1"), nodes(2n, 2n))).toEqual(["fail", "fail", "pass", "fail"]);
  const lists = [["a", "b"], ["b"], ["c", "c"]].map((all) => nodes({ all }));
  expect(unique("value.all", ...lists)).toEqual(["fail", "fail", "pass"]);
  const pairs = [nodes({ v: "x", n: 1n, d: "a" }), nodes({ v: "x", n: 1n }), nodes({ v: "y", n: 1n }), nodes({})];
  expect(unique("{'v': value.v, 'n': value.n}", ...pairs)).toEqual(["fail", "fail", "pass", "unknown"]);
});

test("a shared value may repeat until one node has it without sharing it", () => {
  const rule = { unique: true, uniqueBy: "value.all", shared: "value.anycast" };
  const [gateway, host] = [nodes({ all: ["a"], anycast: ["a"] }), nodes({ all: ["a"], anycast: [] })];
  expect(results(rule, [gateway, gateway])).toEqual(["pass", "pass"]);
  expect(results(rule, [gateway, gateway, host])).toEqual(["fail", "fail", "fail"]);
  expect(results(rule, [nodes({ all: ["a"] }), nodes({ all: ["b"], anycast: true })])).toEqual(["unknown", "unknown"]);
});

test.for([
  ["value.importPolicy != 'open'", "unknown"],
  ["!('open' == value['importPolicy'])", "unknown"],
  ["!(value.importPolicy in ['open'])", "unknown"],
  ["!(value.importPolicy in {'open': 1})", "unknown"],
  ["!('open' in [value.importPolicy])", "unknown"],
  ["(has(value.importPolicy) ? value.importPolicy : '') != 'open'", "unknown"],
  ["[value.importPolicy].all(p, p != 'open')", "unknown"],
  ["value.importPolicy != '' && value.importPolicy == ['open', 'strict'] || value.importPolicy == 'strict'", "pass"],
  ["type(value.importPolicy) == list ? !('open' in value.importPolicy) : value.importPolicy != 'open'", "fail"],
])("a chain is not just unequal to a name: %s", ([condition, chain]) => {
  const peers = ["open", "strict", ["open", "strict"]].map((importPolicy) => nodes({ importPolicy }));
  expect(results({ condition }, peers)).toEqual(["fail", "pass", chain]);
});

const schema = valueOf(
  compileYang(
    [
      ...SMALL_MODULES,
      {
        name: "m",
        text: `module m { yang-version 1.1; namespace "urn:m"; prefix m;
          container top { list port { key name; leaf name { type string; } leaf mode { type string; }
            leaf plain { type uint8; default 1; }
            leaf near { when "../mode = 'on'"; type uint8; default 1; }
            leaf far { when "../../port[name = 'a']/mode = 'on'"; type uint8; default 1; } } }
          list step { key name; ordered-by user; leaf name { type string; } leaf weight { type uint8; default 1; } } }`,
      },
    ],
    { implement: "all", features: "all" },
  ),
);

function itemsFor(content: object): ReadonlyMap<string, DesiredItem> {
  const json = valueOf(parseJson(JSON.stringify(content), { source: "test" }));
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", dialect: "tenure" } as const;
  const items = itemsOf(valueOf(dataFromJson(schema, json, options)));
  return new Map(items.map((item) => [item.path, { item, setBy: { kind: "import" }, since: 1, retained: false }]));
}

const changeOf = (before: readonly object[], after: readonly object[]): DeviceChange =>
  deviceChange({ "m:top": { port: before } }, { "m:top": { port: after } });

function deviceChange(before: object, after: object): DeviceChange {
  const [items, next, model] = [itemsFor(before), itemsFor(after), { schema }];
  const put = [...next.values()].filter(({ item }) => {
    const old = items.get(item.path);
    return old === undefined || !itemsEqual(old.item, item);
  });
  const remove = [...items.keys()].filter((path) => !next.has(path));
  const writes = { device: "d", moduleSet: undefined, put, remove, putLinks: [], removeLinks: [] };
  return new DeviceChange({ items, writes, models: { before: model, after: model } });
}

function addedBy(rule: ComplianceRule, change: DeviceChange): ReturnType<typeof addedViolations> {
  const judged = withoutPauses(judgeChange(rule, { name: "d" }, change));
  return withoutPauses(addedViolations(rule, judged === undefined ? [] : [judged], [], 0));
}

test("a change adds a violation through a default, also in an entry that it does not touch", () => {
  const added = (leaf: string, change: DeviceChange): readonly string[] => {
    const rule = ruleOf({ path: `/top/port/${leaf}`, condition: "value > 1" });
    return addedBy(rule, change).map(({ path }) => path.replace(/.*'(.)'.*/u, "$1"));
  };
  const [a, b] = [{ name: "a" }, { name: "b" }];
  const switched = changeOf([a, b], [{ ...a, mode: "on" }, b]);
  expect([added("plain", switched), added("near", switched), added("far", switched)]).toEqual([[], ["a"], ["a", "b"]]);
  expect(switched.affects({ path: "/top/port/plain" })).toBe(false);
  expect(added("plain", changeOf([{ ...a, plain: 2 }, b], [a, b]))).toEqual(["a"]);
  expect(added("plain", changeOf([a], [a, b]))).toEqual(["b"]);
  expect(added("plain", changeOf([a, b], [a]))).toEqual([]);
});

test("a change of one entry of a user-ordered list adds a violation", () => {
  const steps = (weight: number): object => ({ "m:step": [{ name: "b", weight }, { name: "a" }] });
  const rule = ruleOf({ path: "/step/weight", condition: "value < 9" });
  expect(addedBy(rule, deviceChange(steps(2), steps(9)))).toMatchObject([{ path: "/m:step[name='b']/weight" }]);
});

test("a new value that fails like the old one is refused with that reason", () => {
  const steps = (weight: number): object => ({ "m:step": [{ name: "b", weight }] });
  const rule = ruleOf({ path: "/step/weight", condition: "value < 9" });
  expect(addedBy(rule, deviceChange(steps(9), steps(10)))[0].message).toContain("The present value fails too");
  expect(addedBy(rule, deviceChange(steps(2), steps(10)))[0].message).not.toContain("present value");
});

test("a rule on a resource kind sees the change through the model family, and is waived by the resource's id", () => {
  const interfaces = (...mtus: readonly number[]): object => ({
    "openconfig-interfaces:interfaces": {
      interface: mtus.map((mtu, index) => ({ name: `e${String(index)}`, config: { name: `e${String(index)}`, mtu } })),
    },
  });
  const waivers = [waiver({ devices: "d", path: "Interface e3" })];
  const rule = ruleOf({ path: undefined, resource: "Interface", condition: "value.mtu >= 1500", waivers });
  const change = deviceChange(interfaces(1400, 1500), interfaces(1400, 1400, 1500, 1400));
  expect(addedBy(rule, change)).toMatchObject([{ path: "Interface e1", text: "{mtu: 1400}" }]);
});

test("a rule on interfaces reads the touched ports, and all of them if an address or a VRF changes", () => {
  const port = (name: string, ip: string, description = ""): object => {
    const ipv4 = { addresses: { address: [{ ip, config: { ip, "prefix-length": "24" } }] } };
    return { name, config: { name, description }, subinterfaces: { subinterface: [{ index: "0", ipv4 }] } };
  };
  const device = (first: object, ...inRed: readonly string[]): object => ({
    "openconfig-interfaces:interfaces": { interface: [first, port("e2", "192.0.2.2"), port("e3", "192.0.2.1")] },
    "openconfig-network-instance:network-instances": {
      "network-instance": [{ name: "red", interfaces: { interface: inRed.map((id) => ({ id })) } }],
    },
  });
  const uniqueBy = "value.ipv4.map(each, each + (has(value.vrf) ? value.vrf : ''))";
  const rule = ruleOf({ path: undefined, resource: "Interface", unique: true, uniqueBy });
  const from = (after: object): DeviceChange => deviceChange(device(port("e1", "192.0.2.1"), "e3"), after);
  const described = from(device(port("e1", "192.0.2.1", "new"), "e3"));
  expect(withoutPauses(described.touched(rule.subject))?.after).toMatchObject({ nodes: [{ path: "Interface e1" }] });
  expect(withoutPauses(judgeChange(rule, { name: "d" }, described))).toBeUndefined();
  expect(addedBy(rule, from(device(port("e1", "192.0.2.2"), "e3")))).toMatchObject([{ path: "Interface e1" }]);
  expect(addedBy(rule, from(device(port("e1", "192.0.2.1", "new"))))).toMatchObject([{ path: "Interface e3" }]);
});

test("a change that makes nodes unreadable, or removes the last readable one, is in doubt", () => {
  const rule = ruleOf({ required: true });
  const doubt = (before: RuleAnswer, after: RuleAnswer): string | undefined => {
    const device = { name: "d" };
    return newDoubt(
      rule,
      {
        before: withoutPauses(judgeDevice(rule, device, before)),
        after: withoutPauses(judgeDevice(rule, device, after)),
        taken: [],
      },
      0,
    );
  };
  const partly = (answer: RuleAnswer): RuleAnswer =>
    answer.kind === "nodes" ? { ...answer, incomplete: "why" } : answer;
  expect(doubt(nodes(1n), partly(nodes(1n)))).toBe("why");
  expect(doubt(partly(nodes(1n)), partly(nodes()))).toBe("why");
  expect(doubt(partly(nodes(1n)), partly(nodes(2n)))).toBeUndefined();
});

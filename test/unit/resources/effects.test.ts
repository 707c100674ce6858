import { expect, onTestFinished, test, vi } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import { messagesOf } from "../../../model/coded-text.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { requirementOf } from "../../../plan/approval/approval-policy.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { testRefusal } from "../../../plan/device-test/terms.ts";
import { reviewPlan } from "../../../plan/review/review-plan.ts";
import { ConfigChange } from "../../../resources/effects/config-change.ts";
import { findEffects } from "../../../resources/effects/find-effects.ts";
import { removalEffects, specEffects } from "../../../resources/effects/spec-effects.ts";
import { KINDS } from "../../../resources/families.ts";
import type { ModelFamily, ReadRequest } from "../../../resources/family.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { PlanningLab } from "../../support/planning-lab.ts";
import { changeOf } from "../../support/resources/effects.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { valueOf } from "../../support/results.ts";

async function planOf(spec: object) {
  const config = { name: "eth0", type: "ethernetCsmacd", enabled: "true" };
  const lab = await PlanningLab.open({ modules: SMALL_MODULES }, (schema) =>
    jsonTree(schema, { "openconfig-interfaces:interfaces": { interface: [{ name: "eth0", config }] } }),
  );
  onTestFinished(() => lab.close());
  return lab.plan({ kind: "put", yaml: JSON.stringify(resource("Interface", "port", { name: "eth0", ...spec })) });
}

test("a plan stores its effects, and the operation keeps its own class", async () => {
  const { header, section } = await planOf({ enabled: false, mtu: 9000 });
  const path = "/openconfig-interfaces:interfaces/interface[name='eth0']/config/enabled";
  expect(section.effects).toEqual([
    { kind: "Interface", code: "shut-down", values: ["eth0"], message: "eth0 is shut down", operations: [path] },
  ]);
  expect(section.impact).toEqual({ ordinary: 2, disruptive: 1 });
  const review = reviewPlan(header, [section, { ...section, name: "r2" }]);
  expect(review.warnings).toContain("r1, r2: eth0 is shut down.");
  const risky = review.blocks.flatMap(({ lines }) => lines).filter(({ risk }) => risk === "disruptive");
  expect(risky.map(({ text }) => text)).toEqual(['enabled "true" -> "false"']);
  const only = section.operations.filter((each) => each.path === path);
  expect(testRefusal("r1", only, section.effects)).toContain("eth0 is shut down");
});

test("a section without effects has no such field", async () => {
  const { section } = await planOf({ mtu: 9000 });
  expect(section).not.toHaveProperty("effects");
  expect(section.impact).toEqual({ ordinary: 1 });
});

test.each(["disruptive", "ordinary"] as const)("a rule for %s matches a plan with both classes", (impact) => {
  const policy = { name: "p", author: "may-approve", groups: {}, rules: [{ impact: [impact], approvals: 2 }] } as const;
  const devices = [{ name: "r1", impact: ["ordinary", "disruptive"] }] as const;
  expect(requirementOf(policy, { direction: "change", devices }).approvals).toBe(2);
});

const ospf = (id: number, ...interfaces: object[]): object => ({ areas: [{ id, interfaces }] });
const port = (switchport: object): object => ({ name: "e1", switchport });
const route = { prefix: "10.0.0.0/8" };

test.each([
  ["OSPF", ospf(0, { name: "e1" }, { name: "e2" }), ospf(0, { name: "e1" }), ["X no longer runs on e2"]],
  [
    "OSPF",
    ospf(0, { name: "e1" }),
    ospf(1, { name: "e1", passive: true }),
    ["e1 changes its OSPF area from 0.0.0.0 to 0.0.0.1", "e1 is now passive in OSPF"],
  ],
  [
    "Interface",
    port({ mode: "access", vlan: 10 }),
    port({ mode: "access", vlan: 20 }),
    ["e1 no longer carries VLAN 10"],
  ],
  [
    "Interface",
    port({ mode: "trunk", vlans: "all" }),
    port({ mode: "trunk", vlans: "1-9,11-4094" }),
    ["e1 no longer carries VLAN 10"],
  ],
  ["Interface", port({ mode: "trunk", vlans: "all" }), port({ mode: "trunk", vlans: "1-4094" }), []],
  [
    "Interface",
    port({ mode: "trunk", nativeVlan: 1 }),
    port({ mode: "trunk", nativeVlan: 2 }),
    ["e1 changes its native VLAN from 1 to 2"],
  ],
  [
    "Interface",
    port({ mode: "access", vlan: 10 }),
    port({ mode: "trunk", vlans: 20, nativeVlan: 10 }),
    ["e1 changes its mode from access to trunk"],
  ],
  ["Interface", port({ mode: "trunk" }), { name: "e1" }, ["e1 is no longer set to trunk mode"]],
  ["Interface", port({ mode: "trunk" }), { name: "e1", ipv4: ["192.0.2.1/24"] }, ["e1 is no longer a switchport"]],
  ["Interface", { name: "e1", vrf: "red" }, { name: "e1" }, ["e1 leaves VRF red"]],
  ["Interface", { name: "e1" }, { name: "e1", vrf: "red", ipv4: ["192.0.2.1/24"] }, []],
  [
    "BGP",
    { asn: 1, addressFamilies: ["ipv4", "ipv6"] },
    { asn: 1, addressFamilies: ["ipv6"] },
    ["X changes its address families"],
  ],
  ["BGP", { asn: 1 }, { asn: 1, redistribute: ["static"] }, ["X now redistributes static routes"]],
  ["VRF", { name: "red", importTarget: "1:1" }, { name: "red" }, ["X loses import target 1:1"]],
  [
    "StaticRoute",
    { ...route, nextHops: [{ interface: "e1" }] },
    { ...route, discard: true },
    ["X now discards its traffic"],
  ],
  [
    "User",
    { name: "a", role: "read-only" },
    { name: "a", role: "admin" },
    ["X changes its role from read-only to admin"],
  ],
  ["LLDP", { enabled: true }, { enabled: true, disabledInterfaces: ["e1"] }, ["LLDP is disabled on e1"]],
] as const)("%#: the effects of a changed %s", (kind, before, after, expected) => {
  const spec = (given: object) => KINDS.get(kind)!.schema.parse(given) as never;
  expect(messagesOf(specEffects(kind, "X", spec(before), spec(after)))).toEqual(expected);
});

test("removing DNS names its search domains", () => {
  expect(messagesOf(removalEffects("DNS", "DNS", { servers: [], searchDomains: ["example.net"] }))).toEqual([
    "DNS loses search domain example.net",
  ]);
});

const text = `module m { namespace m; prefix m; leaf host { type string; } leaf vty-acl { type string; }
  list acl { key name; leaf name { type string; } leaf description { type string; } leaf extra { type string; } } }`;
const schema = valueOf(compileYang([{ name: "m.yang", text }], { implement: "all", features: "all" }));
const tree = (content: object): DataTree =>
  jsonTree(schema, Object.fromEntries(Object.entries(content).map(([name, value]) => [`m:${name}`, value])));

function messages(kind: string, read: (request: ReadRequest) => unknown, old: object, now: object): string[] {
  const before = tree(old);
  const after = applyOperations(before, compare(tree(now), before, { defaultsMode: "explicit" }).operations);
  const family = { name: "m", kinds: { [kind]: { read } } } as unknown as ModelFamily;
  return findEffects(new ConfigChange(family, before, after)).map(({ message }) => message);
}

const unread = ({ root }: ReadRequest) =>
  root.entries("acl").map((entry) => ({ name: entry.key, reason: "unknown", nodes: [entry] }));
const found = ({ root }: ReadRequest) =>
  root.entries("acl").map((entry) => ({ spec: { name: entry.key, version: "ipv4", entries: [] }, nodes: [entry] }));
const unused = (more: object = {}): object => ({ acl: [{ name: "a", ...more }] });
const used = (more: object = {}): object => ({ ...unused(more), "vty-acl": "a" });

test.each([
  ["User", unread, unused(), unused({ extra: "x" }), ["user a changes"]],
  ["User", unread, unused(), unused({ description: "x" }), []],
  ["User", unread, unused(), {}, ["user a is removed"]],
  ["ACL", unread, unused(), unused({ extra: "x" }), ["ACL a, which may be in use, changes"]],
  // The comparison of filters reports it.
  ["ACL", unread, used(), used({ extra: "x" }), []],
  ["ACL", found, unused(), unused({ extra: "x" }), []],
  ["ACL", found, used(), { "vty-acl": "a" }, ["ACL a, which is in use, is removed"]],
  ["ACL", found, used(), unused(), ["ACL a is no longer in use"]],
  ["ACL", found, unused(), used(), ["the use of ACL a changes"]],
])("%#: a change to a %s that its spec does not show", (kind, read, before, after, expected) => {
  expect(messages(kind, read, before, after)).toEqual(expected);
});

test("an exception in read leaves the effect unknown", () => {
  const failing = ({ root }: ReadRequest): never => {
    throw new Error(String(root.entries("acl").length));
  };
  expect(messages("User", failing, unused(), {})).toEqual(["the effect on User resources is unknown"]);
  expect(messages("User", failing, unused(), { ...unused(), host: "r1" })).toEqual([]);
});

test("a kind that the change does not touch is read once", () => {
  const read = vi.fn(found);
  expect(messages("ACL", read, used(), { ...used(), host: "r1" })).toEqual([]);
  expect(read).toHaveBeenCalledOnce();
});

test("case 328: a reserved address that the device has is read and adopted, and a rule that brings one is warned of", async () => {
  const schema = valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" }));
  const lab = new ResourceLab(schema);
  await lab.put([resource("Interface", "lan", { name: "eth0", ipv4: ["10.7.0.0/31"] })]);
  const before = lab.tree();
  const address =
    "/interfaces/interface[name=eth0]/subinterfaces/subinterface[index=0]/ipv4/addresses/address[ip=10.7.0.0]";
  lab.forgetServices();
  await lab.configure({ [`${address}/config/prefix-length`]: 24 });
  expect(changeOf(before, lab.tree()).effects.map(({ message }) => message)).toContain(
    "eth0 gets 10.7.0.0/24, which is the network address of its subnet",
  );
  for (const mtu of [1500, 9000])
    await lab.put([resource("Interface", "lan", { name: "eth0", ipv4: ["10.7.0.0/24"], mtu })]);
  expect(lab.status("lan")).toBe("consistent");
});

test.each([
  [{ ospf: { overload: {} } }, ["OSPF advertises the maximum metric"]],
  [{ ospf: { overload: { timeout: 60 } } }, []],
  [{ isis: { "overload-bit": { config: { "set-bit": true } } } }, ["IS-IS sets the overload bit"]],
  [{ isis: { "overload-bit": { config: { "set-bit": false } } } }, []],
])("a drain is found in any model: %j", (content, expected) => {
  const text = `module d { namespace d; prefix d; container protocols {
    container ospf { container overload { presence on; leaf timeout { type uint16; } } }
    container isis { container overload-bit { container config { leaf set-bit { type boolean; } } } } } }`;
  const schema = valueOf(compileYang([{ name: "d.yang", text }], { implement: "all", features: "all" }));
  const { effects } = changeOf(jsonTree(schema, {}), jsonTree(schema, { "d:protocols": content }));
  expect(effects.map(({ message }) => message.split(",")[0])).toEqual(expected);
  expect(effects.filter(({ operations }) => operations.length === 0)).toEqual([]);
});

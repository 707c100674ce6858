/** The one index of references, through the planner and impact analysis. */
import { expect, onTestFinished, test } from "vitest";
import { itemsOf } from "../../../../codec/items.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { noQuirks } from "../../../../plan/device/device-quirks.ts";
import { standardProfile } from "../../../../plan/device/profile/standard-profile.ts";
import type { SoftReference } from "../../../../plan/order/schema-references.ts";
import { softTargets } from "../../../../plan/order/soft-targets.ts";
import { changeTarget } from "../../../../plan/target.ts";
import type { ModelFamily, ReadRequest } from "../../../../resources/family.ts";
import { findImpact } from "../../../../analysis/impact/find-impact.ts";
import { effectMessages } from "../../../../services/resources/read-change.ts";
import { readModules } from "../../../../simulator/simulator-config.ts";
import { jsonTree } from "../../../support/json-tree.ts";
import { PlanningLab } from "../../../support/planning-lab.ts";
import { ciSet } from "../../../support/resources/ci-sets.ts";
import { resource } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const entry = (name: string, more = ""): string => `list ${name} { key name; leaf name { type string; } ${more} }`;
const text = `module m { namespace m; prefix m; container top {
  ${entry("queue")} ${entry("old-queue")} ${entry("vlan")} leaf fallback { type string; }
  ${entry("port", "leaf in { type string; } leaf description { type string; } container qos { leaf out { type string; } }")} } }`;
const schema = valueOf(compileYang([{ name: "m.yang", text }], { implement: "all", features: "all" }));
const tree = (top: object): DataTree => jsonTree(schema, { "m:top": top });
const queues = [{ from: "/top/port/qos?/in|out", to: "/top/*queue/name" }];
const GOLD = "/m:top/queue[name='gold']";

async function impact(before: DataTree, path: string, softReferences: readonly SoftReference[], family?: ModelFamily) {
  const stored = { setBy: { kind: "import" }, since: 1, retained: false } as const;
  const items = new Map(itemsOf(before).map((item) => [item.path, { item, ...stored }]));
  const desired = { device: "r1", name: "r1", moduleSet: "", items, links: [] };
  const device = () => Promise.resolve({ desired, schema, softReferences, family });
  const found = await findImpact({ device, targets: () => [], pause: () => Promise.resolve() }, { device: "r1", path });
  return { paths: found.steps.map((step) => step.path), unknown: found.notEvaluated.map(({ message }) => message) };
}

test("a pattern has wildcards, alternatives and optional steps", () => {
  const targets = ["/m:top/m:queue/m:name", "/m:top/m:old-queue/m:name"];
  expect(new Map([...softTargets(schema, queues)].map(([leaf, to]) => [leaf.name, to]))).toEqual(
    new Map([
      ["in", targets],
      ["out", targets],
    ]),
  );
});

test("without a model family, a plan and impact name the same soft references", async () => {
  const config = { queue: [{ name: "gold" }], port: [{ name: "a", qos: { out: "gold" } }, { name: "b" }] };
  const profile = { ...standardProfile("netconf"), quirks: { ...noQuirks, softReferences: queues } };
  const messages = (before: DataTree) =>
    effectMessages(profile, before, changeTarget(before, { put: [], remove: [GOLD] }));
  expect(messages(tree(config))).toEqual(["top queue gold is removed, but is still used by top port a"]);
  expect(await impact(tree(config), GOLD, queues)).toEqual({ paths: ["/m:top/port[name='a']/qos/out"], unknown: [] });
  // Another target keeps the name.
  expect(messages(tree({ ...config, "old-queue": [{ name: "gold" }] }))).toEqual([]);
});

test("case 349: without a declaration, a value that is the name of a lost entry makes the answer incomplete", async () => {
  const config = { queue: [{ name: "gold" }], port: [{ name: "a", description: "gold" }] };
  expect(await impact(tree(config), GOLD, [])).toEqual({ paths: [], unknown: [] });
  expect((await impact(tree({ ...config, fallback: "gold" }), GOLD, [])).unknown).toEqual([
    "the list of what uses top queue gold may be incomplete: top fallback may refer to it",
  ]);
});

const ports = (spec: object) => ({
  read: ({ root }: ReadRequest) => root.entries("top/port").map((port) => ({ nodes: [port], ...spec })),
});
const spec = { name: "a", ipv4: [], ipv6: [] };

test.each([
  [ports({ name: "a", reason: "it has a template" }), "interface a was not read (it has a template)"],
  [ports({ spec, unreadFields: { switchport: "a macro" } }), "switchport of interface a was not read (a macro)"],
  [{ ...ports({ spec }), unsupported: { switchport: "no model" } }, "Interface.switchport is not read (no model)"],
  [{ read: (): unknown => JSON.parse("") }, "Interface resources could not be read"],
])("%#: a possible user that was not read is named", async (Interface, cause) => {
  const VLAN = {
    read: ({ root }: ReadRequest) => root.entries("top/vlan").map((each) => ({ spec: { id: 10 }, nodes: [each] })),
  };
  const family = { name: "m", kinds: { VLAN, Interface } } as unknown as ModelFamily;
  const before = tree({ vlan: [{ name: "10" }], port: [{ name: "a" }] });
  expect((await impact(before, "/m:top/vlan[name='10']", queues, family)).unknown).toEqual([
    `the list of what uses VLAN 10 may be incomplete: ${cause}`,
  ]);
});

async function switchLab(): Promise<PlanningLab> {
  const switching = { "interface-mode": "access", vlan: { members: ["10"] } };
  const lab = await PlanningLab.open({ modules: await readModules(ciSet("junos").paths) }, (modules) =>
    jsonTree(modules, {
      "junos-qfx-conf-root:configuration": {
        "junos-qfx-conf-vlans:vlans": { vlan: [{ name: "office", "vlan-id": "10" }] },
        "junos-qfx-conf-interfaces:interfaces": {
          interface: [{ name: "et-0/0/1", unit: [{ name: "0", family: { "ethernet-switching": switching } }] }],
        },
      },
    }),
  );
  onTestFinished(() => lab.close());
  return lab;
}
const put = (...documents: object[]) =>
  ({ kind: "put", yaml: documents.map((each) => JSON.stringify(each)).join("\n---\n") }) as const;
const access = (vlan: number): object =>
  resource("Interface", "desk", { name: "et-0/0/1", switchport: { mode: "access", vlan } });

test("a plan creates a VLAN before a port joins it", async () => {
  const { section } = await (await switchLab()).plan(put(resource("VLAN", "voice", { id: 20 }), access(20)));
  const created = section.operations.filter(({ op }) => op === "create");
  expect(created.map(({ path }) => /vlans|interfaces/u.exec(path)?.[0])).toEqual(["vlans", "interfaces"]);
});

test("case 373: a removal names the remaining users with their services", async () => {
  const profile = { quirks: { ...noQuirks, softReferences: queues } };
  const lab = await PlanningLab.open({ modules: [{ name: "m.yang", text }], profile }, (modules) =>
    jsonTree(modules, { "m:top": { fallback: "none", port: [{ name: "c", in: "gold" }] } }),
  );
  onTestFinished(() => lab.close());
  const service = (name: string, ...rules: object[]): object[] => [
    { kind: "definition", name, version: "1", rules },
    { kind: "service", name, definition: name, targets: ["r1"] },
  ];
  const uses = (port: string): object => ({ path: `/top/port[name=${port}]/in`, value: "gold" });
  await lab.record(put(...service("qos", { path: GOLD }, uses("a")), ...service("desk", uses("b"))).yaml);
  const port = ["a", "b", "c"].map((name) => ({ name, in: "gold" }));
  lab.show((modules) => jsonTree(modules, { "m:top": { fallback: "none", queue: [{ name: "gold" }], port } }));
  const { section } = await lab.plan({ kind: "remove", service: "qos" });
  const message = "top queue gold is removed, but is still used by top port b (service desk), top port c";
  expect(section.effects).toMatchObject([{ kind: "reference", message, operations: [GOLD] }, { kind: "unknown" }]);
});

/** Case 233: a plan shows all that it changes in definitions, pools and instances. */
import { expect, onTestFinished, test } from "vitest";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { defaultTitle } from "../../../plan/review/plan-title.ts";
import { compileRemoveDefinition } from "../../../server/delivery/changes/removal.ts";
import type { CompileContext } from "../../../server/inventory/compile-context.ts";
import { getDefinition, listDefinitions } from "../../../server/intent/services/definitions.ts";
import { planText } from "../../support/plan-text.ts";
import { type PlanWish, PlanningLab } from "../../support/planning-lab.ts";
import { valueOf } from "../../support/results.ts";

const MODULE = `module lab { namespace "urn:lab"; prefix l;
  container net { leaf name { type string; } list port { key id; leaf id { type string; } leaf mtu { type uint16; } } } }`;
const READING = {
  source: "r1",
  unknown: "error",
  nodes: "config",
  defaultsMode: "explicit",
  dialect: "tenure",
} as const;

async function open(recorded: string): Promise<PlanningLab> {
  const lab = await PlanningLab.open({ modules: [{ name: "lab.yang", text: MODULE }] }, (schema) =>
    valueOf(dataFromJsonText(schema, '{"lab:net":{"name":"r1"}}', READING)),
  );
  onTestFinished(() => lab.close());
  await lab.record(recorded);
  return lab;
}

async function shown(lab: PlanningLab, wish: string | PlanWish): Promise<string> {
  const { header } = await lab.plan(typeof wish === "string" ? { kind: "put", yaml: wish } : wish);
  const text = planText(header, []);
  return `${defaultTitle(header)}\n${text.slice(text.indexOf("Services\n") + 9, text.lastIndexOf("\nNo ")).trimEnd()}`
    .replaceAll(/\b[0-9a-f]{12}\b/gu, "DIGEST")
    .replaceAll(/ {3,}\(/gu, " (");
}

const port = (version: number, mtu: number | string, more = ""): string => `---
kind: definition
name: port
version: "${String(version)}"
parameters: { type: object, properties: { id: { type: string } } }
rules: [{ path: "/net/port[id='\${params.id}']/mtu", value: ${String(mtu)} }]
${more}
`;
const service = (name: string, more = "targets: [r1]"): string =>
  `---\n{ kind: service, name: ${name}, definition: port, parameters: { id: ${name} }, ${more} }\n`;
const pinned = (name: string): string => service(name, 'targets: [r1], version: "1"');
const pool = (to: number): string => `---\n{ kind: pool, name: sizes, range: { from: 100, to: ${String(to)} } }\n`;
const removal = ({ store }: PlanningLab, name: string): Promise<unknown> =>
  compileRemoveDefinition({ store } as CompileContext, name);

test("another text under the same version is a diff, for those left behind and again when they follow", async () => {
  const lab = await open(port(1, 1500) + service("a") + pinned("b"));
  expect(await shown(lab, port(1, 1400))).toMatchInlineSnapshot(`
    "put definition port
      ~ definition port 1 (changed under the same version)
          ...
            properties: { id: { type: string } }
          rules:
      -     - { path: "/net/port[id='\${params.id}']/mtu", value: 1500 }
      +     - { path: "/net/port[id='\${params.id}']/mtu", value: 1400 }

    Warning: definition port 1: this plan leaves services a, b behind, on an earlier text. See tenure service refresh and service upgrade."
  `);
  expect(await shown(lab, port(2, 1400))).toMatch(
    /~ definition port 1 -> 2\n[^]*service a behind[^]*pinned for service b/u,
  );
  await lab.record(port(1, 1400));
  expect(await shown(lab, service("a"))).toMatchInlineSnapshot(`
    "update service a
      ~ definition port 1 (as used by service a)
          ...
            properties: { id: { type: string } }
          rules:
      -     - { path: "/net/port[id='\${params.id}']/mtu", value: 1500 }
      +     - { path: "/net/port[id='\${params.id}']/mtu", value: 1400 }
      ~ service a
      ~   definition port 1: text DIGEST -> DIGEST"
  `);
  expect(await shown(lab, { kind: "rollback", to: 2 })).toMatch(/~ definition port 1 \(changed[^]*\n {2}\+.*1500/u);
});

test("an instance whose selector, pinning or health checks alone change is shown", async () => {
  const lab = await open(port(1, 1500) + service("a") + service("b"));
  expect(await shown(lab, service("a", 'targets: ["r*"]') + pinned("b"))).toMatchInlineSnapshot(`
    "update services a, b
      ~ service a
      ~   selector ["r1"] -> ["r*"]
      ~ service b
      +   version pinned"
  `);
  const checked = port(1, 1500, "checks: [{ check: path, path: /net/name, condition: 'value == \"r1\"' }]");
  expect(await shown(lab, checked + service("a") + service("b"))).toMatch(
    /\+ {3}health check \{"check":"path".* on r1/u,
  );
});

test("pools are named as such, with the values that are taken and freed", async () => {
  const lab = await open(pool(110) + port(1, `'\${allocate("sizes", "up")}'`) + service("a"));
  expect(await shown(lab, pool(120) + service("b"))).toMatchInlineSnapshot(`
    "create service b
      ~ pool sizes
          ...
          range:
            from: 100
      -     to: 110
      +     to: 120
      + service b
      +   definition port 1
      +   targets r1
      +   id "b"
      +   allocates 101 from pool sizes, key "up""
  `);
  expect(await shown(lab, pool(120))).toMatch(/^put pool sizes\n/u);
  expect(await shown(lab, { kind: "remove", service: "a" })).toContain('-   frees 100 from pool sizes, key "up"');
  await expect(removal(lab, "pool.sizes")).rejects.toMatchObject({
    diagnostics: [{ code: "definition-in-use", message: "values of pool sizes are held by a" }],
  });
});

test("older texts in use are listed and can be read", async () => {
  const lab = await open(port(1, 1500) + service("a") + service("b"));
  await lab.record(port(1, 1400) + service("c"));
  await lab.record(port(2, 1300));
  const [listed] = await listDefinitions(lab.store, {});
  expect(listed).toMatchObject({
    kind: "definition",
    version: "2",
    instances: 0,
    older: [{ version: "1" }, { version: "1" }],
  });
  const document = listed?.older.find(({ instances }) => instances === 2)?.document.slice(0, 12);
  expect(await getDefinition(lab.store, "port", { document })).toMatchObject({ content: { rules: [{ value: 1500 }] } });
  await expect(getDefinition(lab.store, "port", { version: "1" })).rejects.toThrow("has several texts");
  await expect(getDefinition(lab.store, "port", { version: "3" })).rejects.toThrow("available: 2 (");
});

test("a nested definition names the outer instances, and cannot be removed", async () => {
  const outer = `---\n{ kind: definition, name: outer, version: "1", definitions: [{ definition: port, parameters: { id: x } }] }\n`;
  const lab = await open(port(1, 1500) + outer);
  await expect(removal(lab, "port")).rejects.toMatchObject({
    diagnostics: [{ message: "definition port is nested in definition outer" }],
  });
  await lab.record("{ kind: service, name: o, definition: outer, targets: [r1] }");
  expect(await shown(lab, port(2, 1400))).toContain("leaves service o behind");
  await expect(removal(lab, "port")).rejects.toMatchObject({
    diagnostics: [{ message: "definition port is used by o" }],
  });
});

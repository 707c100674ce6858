/** An unchanged document is compiled again whenever its result may differ. */
import { afterEach, expect, test, vi } from "vitest";
import { PlanningLab } from "../../../support/planning-lab.ts";
import { reply, scopeModules, sys, tolerant } from "../../../support/scope-model.ts";

let lab: PlanningLab;
afterEach(async () => {
  vi.unstubAllEnvs();
  await lab.close();
});

const HASH = "/box:sys/user[name='ops']/hash";
const USER = "<user><name>ops</name><hash>damson</hash></user>";
const rules = (...names: readonly string[]): string =>
  names.map((name) => `<rule><name>${name}</name></rule>`).join("");

function service(name: string, path: string, value: unknown): string {
  const definition = { kind: "definition", name, version: "1", rules: [{ path, value }] };
  const instance = { kind: "service", name, definition: name, targets: ["r1"] };
  return `---\n${JSON.stringify(definition)}\n---\n${JSON.stringify(instance)}\n`;
}

/** The device has the configuration and is known to be in sync. */
async function adopted(xml: string, yaml: string): Promise<void> {
  lab = await PlanningLab.open({ modules: scopeModules, profile: tolerant }, reply(sys(xml)));
  await lab.record(yaml);
  await lab.import();
  expect((await lab.plan({ kind: "put", yaml })).header.unchanged).toMatchObject({ devices: 1, unread: 1 });
}

test("a secretRef is read at every put", async () => {
  vi.stubEnv("WORD", "damson");
  const yaml = service("login", HASH, { secretRef: "env:WORD" }) + service("host", "/box:sys/host", "r1");
  await adopted(`${USER}<host>r1</host>`, yaml);
  vi.stubEnv("WORD", "medlar");
  const { header, section } = await lab.plan({ kind: "put", yaml });
  expect(section.operations).toMatchObject([{ op: "replace", path: HASH }]);
  expect(header.unchanged).toEqual({ services: 1, devices: 1, unread: 0 });
});

test("a rotated secret conflicts with an unchanged file that sets the old one", async () => {
  vi.stubEnv("WORD", "damson");
  vi.stubEnv("OLD", "damson");
  const yaml = service("login", HASH, { secretRef: "env:WORD" }) + service("old", HASH, { secretRef: "env:OLD" });
  await adopted(USER, yaml);
  vi.stubEnv("WORD", "medlar");
  await expect(lab.plan({ kind: "put", yaml })).rejects.toThrow("gets different values in one submission");
});

test("the order of a list value is restored after an import changed it", async () => {
  const yaml = service("rules", "/box:sys/rule", [{ name: "a" }, { name: "b" }]);
  await adopted(rules("a", "b"), yaml);
  lab.show(reply(sys(rules("b", "a"))));
  await lab.import();
  for (const attempt of ["first", "second"])
    expect((await lab.plan({ kind: "put", yaml })).section.operations, attempt).toMatchObject([{ op: "move" }]);
});

test("a change of the device's other configuration leaves a service unchanged", async () => {
  const yaml = service("host", "/box:sys/host", "r1");
  await adopted("<host>r1</host>", yaml);
  lab.show(reply(sys("<host>r1</host><mtu>1500</mtu>")));
  await lab.import();
  expect((await lab.plan({ kind: "put", yaml })).header.unchanged).toEqual({ services: 1, devices: 1, unread: 1 });
});

test("another order of a map parameter is compiled", async () => {
  const yaml = (m: object): string =>
    service("host", "/box:sys/host", "${params.m.map(k, k).join('')}").replace(
      '"targets"',
      `"parameters":${JSON.stringify({ m })},"targets"`,
    );
  await adopted("<host>ba</host>", yaml({ b: 1, a: 1 }));
  const { section } = await lab.plan({ kind: "put", yaml: yaml({ a: 1, b: 1 }) });
  expect(section.operations).toMatchObject([{ op: "replace", path: "/box:sys/host" }]);
});

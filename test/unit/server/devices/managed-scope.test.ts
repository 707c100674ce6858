/** Imports, drift checks and plans on a device with unmanaged nodes and secrets. */
import { afterEach, expect, test, vi } from "vitest";
import { importReportLines } from "../../../../client/cli/devices/import-text.ts";
import { deviceScope } from "../../../../server/inventory/devices/import/device-scope.ts";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import { noQuirks } from "../../../../plan/device/device-quirks.ts";
import { DEVICE, PlanningLab } from "../../../support/planning-lab.ts";
import { reply, scopeModules, setting, sys, tolerant, view } from "../../../support/scope-model.ts";

let lab: PlanningLab;
afterEach(async () => {
  vi.unstubAllEnvs();
  await lab.close();
});

async function open(xml: string, profile: Partial<DeviceProfile> = {}): Promise<void> {
  lab = await PlanningLab.open({ modules: scopeModules, profile: { ...tolerant, ...profile } }, reply(xml));
}

async function desired(): Promise<string> {
  return JSON.stringify([...((await lab.store.desiredDevice(DEVICE))?.items.values() ?? [])]);
}

async function storedText(): Promise<string> {
  let text = "";
  for await (const { name } of lab.store.documents.list()) text += await lab.store.documents.getText(name);
  return text;
}

const rule = (name: string, content = "", attribute = ""): string =>
  `<rule${attribute}><name>${name}</name>${content}</rule>`;
const user = (hash: string): string => `<user><name>ops</name><hash>${hash}</hash></user>`;
const COMMUNITY = "<community><name>quince</name><access>ro</access></community>";

test("cases 107, 143: an unreadable node is listed, not absent and not written", async () => {
  await open(sys(`<mtu>1500</mtu>${rule("a")}${rule("b")}${rule("c")}`));
  const faulty = `<mtu>0</mtu>${rule("a")}${rule("b")}${rule("b", "<action>x</action>")}${rule("c")}`;
  lab.show(reply(sys(faulty)));
  expect(await lab.drift()).toMatchObject({ kind: "drift", operations: 0, undecided: 2, unmanaged: 2 });
  expect(await lab.import()).toMatchObject({ kind: "unchanged", unmanaged: 2 });
  expect(await lab.drift()).toMatchObject({ kind: "in-sync", unmanaged: 2 });
  expect((await deviceScope(lab.store, DEVICE))?.unmanaged[0]).toMatchObject({ path: "/box:sys/mtu" });
  expect((await lab.plan({ kind: "accept" })).nothingToDo).toBe(true);
  await expect(lab.plan({ kind: "put", yaml: setting("/box:sys/mtu", 9000) })).rejects.toThrow(
    "would write the unmanaged node /box:sys/mtu",
  );
  const { section } = await lab.plan({ kind: "put", yaml: setting("/box:sys/rule[name='d']/action", "x") });
  expect(section.operations).toMatchObject([{ op: "create", path: "/box:sys/rule[name='d']" }]);
  expect(section.findings).toContainEqual(expect.objectContaining({ path: "/box:sys/mtu", effect: "unverified" }));
  lab.show(reply(sys("<mtu>1500</mtu>")));
  await lab.import();
  expect(await deviceScope(lab.store, DEVICE)).toBeUndefined();
});

test.each([
  ["r1", { kind: "imported", changed: 1 }],
  ["other", { kind: "drift", differences: 1, imported: { revision: 2, changed: 1, unfit: 0 } }],
])("an import takes a newly readable node, and never the host name (%s)", async (host, outcome) => {
  await open(sys("<host>r1</host><mtu>0</mtu>"));
  lab.show(reply(sys(`<host>${host}</host><mtu>1500</mtu>`)));
  expect(await lab.import("record", "list")).toMatchObject(outcome);
  expect(await desired()).toMatch(/"r1".*"1500"/u);
});

test("an import lists a new node that was always readable as drift, and records no revision", async () => {
  await open(sys("<host>r1</host>"));
  lab.show(reply(sys("<host>r1</host><mtu>1500</mtu>")));
  expect(await lab.import("record", "list")).toEqual({
    kind: "drift",
    device: DEVICE,
    differences: 1,
    report: expect.any(String),
  });
  expect(await lab.store.currentRevision()).toBe(1);
});

test.each(["preview", "record"] as const)(
  "an import with drift names the nodes that new modules remove (%s)",
  async (mode) => {
    await open(sys("<host>r1</host>"));
    await lab.record(setting("/box:sys/mtu", 9000));
    await lab.changeModules(
      scopeModules.map(({ name, text }) => ({
        name: `new-${name}`,
        text: text.replace(/leaf mtu .*9216"; \} \}/u, ""),
      })),
    );
    lab.show(reply(sys("<host>other</host>")));
    const outcome = await lab.import(mode, "list");
    if (outcome.kind !== "drift") throw new Error(outcome.kind);
    const revision = mode === "record" ? 3 : 2;
    expect(outcome).toMatchObject({ differences: 1, imported: { revision, unfit: 1, affectedServices: ["one"] } });
    expect(await lab.store.currentRevision()).toBe(revision);
    const report = JSON.parse(await lab.store.documents.getText(outcome.report));
    expect(JSON.stringify(importReportLines("r1", report, "drift"))).toMatch(
      /not imported.*other.*invalid under the new modules.*9000.*Service one/u,
    );
  },
);

test("deleting an ancestor is drift, and is planned only when allowed by name", async () => {
  await open(sys("<host>r1</host>"));
  lab.show(reply(sys(`<host>r1</host>${rule("a", "<extra/>")}`)));
  expect(await lab.drift()).toMatchObject({ kind: "drift", operations: 1 });
  for (const allowDeleteUnmanaged of [
    [],
    ["/"],
    [""],
    ["sys rule b"],
    ["sys rule a ex"],
    ["/box:sys/rule[name='b']"],
  ]) {
    await expect(lab.plan({ kind: "enforce" }, { allowDeleteUnmanaged })).rejects.toThrow("would delete the unmanaged");
  }
  const path = "/box:sys/rule[name='a']/extra";
  for (const given of [path, "sys rule a extra", "sys rule a"]) {
    const { section } = await lab.plan({ kind: "enforce" }, { allowDeleteUnmanaged: [given] });
    expect(section.findings).toContainEqual(expect.objectContaining({ path, effect: "deleted" }));
  }
});

test("case 136: deactivation is drift that no plan activates or deletes", async () => {
  await open(sys(rule("a") + rule("b")));
  lab.show(reply(sys(rule("a", "", ' inactive="inactive"') + rule("b"))));
  expect(await lab.drift()).toMatchObject({ kind: "drift", operations: 0, undecided: 1 });
  expect((await lab.plan({ kind: "enforce" })).section.operations).toEqual([]);
  expect((await lab.plan({ kind: "accept", paths: ["/box:sys/rule[name='a']"] })).nothingToDo).toBe(false);
  await lab.import();
  expect(await lab.drift()).toMatchObject({ kind: "in-sync", unmanaged: 1 });
});

test("case 142: desired nodes of another model family are neither drift nor written", async () => {
  await open(sys("<mtu>1500</mtu>") + view(1500));
  lab.changeProfile({ unmanagedModules: ["*-view"] });
  lab.show(reply(sys("<mtu>1500</mtu>")));
  expect((await lab.drift()).kind).toBe("in-sync");
  await expect(lab.plan({ kind: "put", yaml: setting("/box-view:view/mtu", 9000) })).rejects.toThrow("managedModules");
  expect(await lab.import("record", "list")).toMatchObject({ kind: "imported", evidence: 0 });
  expect(await desired()).not.toContain("box-view");
});

test("secrets and their look-alikes are not stored", async () => {
  await open(sys(`${user("$0$damson")}<user><name>short</name><hash>qzx</hash></user>${COMMUNITY}`));
  lab.show(reply(sys("<user><name>ops</name><password>medlar</password></user>")));
  await lab.import("preview");
  await lab.import();
  expect(await desired()).toMatch(/password","value":\{"hmac"/u);
  expect(await storedText()).not.toMatch(/damson|qzx|quince|medlar/);
  expect((await lab.import("preview", "list")).kind).toBe("unchanged");
});

test("values stored in clear text are no drift, are not printed, and are encrypted by the next import", async () => {
  await open(sys(user("$0$damson") + COMMUNITY), { quirks: noQuirks });
  lab.changeProfile({ quirks: tolerant.quirks });
  expect((await lab.drift()).kind).toBe("in-sync");
  expect((await lab.plan({ kind: "accept" })).nothingToDo).toBe(true);
  for (const running of [user("$0$medlar"), "<host>r1</host>"]) {
    lab.show(reply(sys(running)));
    for (const kind of ["enforce", "accept"] as const) {
      const plan = await lab.plan({ kind });
      expect(plan.nothingToDo).toBe(false);
      expect(JSON.stringify(plan)).not.toMatch(/damson|medlar|quince/);
    }
  }
  lab.show(reply(sys(user("$0$medlar") + COMMUNITY)));
  const outcome = await lab.import();
  if (outcome.kind !== "imported") throw new Error(outcome.kind);
  expect((await lab.store.documents.getText(outcome.report)) + (await desired())).not.toMatch(/damson|medlar|quince/);
  const rollback = await lab.plan({ kind: "rollback", to: 1 });
  expect(rollback.section.operations).toHaveLength(1);
  expect(JSON.stringify(rollback)).not.toMatch(/damson|quince/);
});

test("a service that set a secret in clear text stays consistent, and its removal prints none", async () => {
  await open(sys(user("$0$damson")), { quirks: noQuirks });
  await lab.record(setting("/box:sys/user[name='ops']/hash", "medlar"));
  lab.show(reply(sys(user("medlar"))));
  lab.changeProfile({ quirks: tolerant.quirks });
  expect((await lab.import("record", "list")).kind).toBe("unchanged");
  expect(JSON.stringify(await lab.plan({ kind: "remove", service: "one" }))).not.toMatch(/damson|medlar/);
});

const HASH = "/box:sys/user[name='ops']/hash";

test.each([
  [HASH, "$$0$$${params.word}"],
  ["/box:sys/user[name='ops']/password", "medlar"],
  ["/box:sys/host", "ftp://ops:${params.word}@example.net"],
])("a literal secret at %s is refused with the reference to write", async (path, value) => {
  await open(sys(user("$6$damson")));
  const refused = lab.plan({ kind: "put", yaml: setting(path, value, { word: "medlar" }) });
  const diagnostics = [{ code: "rule-secret-literal", expected: "value: { secretRef: env:NAME }" }];
  await expect(refused).rejects.toMatchObject({ cause: { diagnostics } });
});

test("returned: clear undoes a wrong guess", async () => {
  const secrets = [{ leaf: "password", returned: "clear" } as const, { leaf: "host", returned: "clear" } as const];
  const xml = "<host>ftp://a:quince@b</host><user><name>ops</name><password>medlar</password></user>";
  await open(sys(xml), { quirks: { ...noQuirks, secrets: [...secrets, ...tolerant.quirks.secrets] } });
  expect((await desired()).match(/quince|medlar/gu)).toHaveLength(2);
});

test("a secretRef is resolved on the server and never stored in clear text", async () => {
  await open(sys(user("damson")));
  vi.stubEnv("SAME", "damson").stubEnv("OTHER", "medlar").stubEnv("SHORT", "qzx");
  const put = async (...rule: Parameters<typeof setting>) =>
    (await lab.plan({ kind: "put", yaml: setting(...rule) })).section.operations;
  expect(await put(HASH, { secretRef: "env:SAME" })).toEqual([]);
  const operations = await put(HASH, { secretRef: "env:${params.name}" }, { name: "OTHER" });
  expect(operations).toMatchObject([{ op: "replace" }]);
  expect(await put(HASH, "${params.word}", { word: { secretRef: "env:OTHER" } })).toEqual(operations);
  expect(await put("/box:sys/token", { secretRef: "env:OTHER" })).toMatchObject([{ op: "create" }]);
  await expect(put(HASH, { secretRef: "env:SHORT" })).rejects.toThrow("not a valid value");
  await expect(put(HASH, { secretRef: "env:TENURE_TEST_UNSET" })).rejects.toThrow("not set");
  await expect(put(HASH, { secretRef: "file:relative" })).rejects.toThrow("invalid secretRef");
  await expect(put("/box:sys/host", { secretRef: "env:OTHER" })).rejects.toThrow("not a secret");
  expect(await storedText()).not.toMatch(/damson|medlar|qzx/);
});

test("returned: clear makes a list with a secret key managed", async () => {
  const secrets = [{ leaf: "community/name", returned: "clear" } as const, ...tolerant.quirks.secrets];
  await open(sys(COMMUNITY), { quirks: { ...noQuirks, secrets } });
  expect(await desired()).toContain("quince");
  expect(await deviceScope(lab.store, DEVICE)).toBeUndefined();
});

test("words copied from drift in another model do not select the desired one", async () => {
  const text = `module twin { namespace "urn:t:twin"; prefix t; container sys { leaf host { type string; } } }`;
  const modules = [...scopeModules, { name: "twin.yang", text }];
  lab = await PlanningLab.open({ modules, profile: tolerant }, reply(sys("<host>r1</host>")));
  lab.show(reply(`${sys("<host>r2</host>")}<sys xmlns="urn:t:twin"><host>r3</host></sys>`));
  await expect(lab.plan({ kind: "enforce", paths: ["sys host"] })).rejects.toThrow("several modules");
  await lab.plan({ kind: "enforce", paths: ["/sys/host"] });
});

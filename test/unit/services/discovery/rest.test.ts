/** Native documents for the configuration that no kind covers, and the share that is in the files. */
import { expect, test } from "vitest";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { shareSections } from "../../../../client/cli/services/share-text.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { documentText } from "../../../../services/discovery/document-text.ts";
import { emptyLab, importedLab } from "../../../support/resources/imported.ts";
import { ResourceLab, resource } from "../../../support/resources/lab.ts";
import { expectRebuild } from "../../../support/resources/rebuild.ts";
import { valueOf } from "../../../support/results.ts";

const EXTRAS = `module extras { yang-version 1.1; namespace "urn:test:extras"; prefix x;
  import openconfig-interfaces { prefix if; }
  augment "/if:interfaces/if:interface" {
    leaf note { type string; }
    leaf speed { type string; default auto; }
    container storm { leaf level { type uint8; } leaf action { type string; } }
  }
  container box {
    leaf label { type string; }
    leaf serial { type string; }
    leaf password { type string; }
    leaf api-token { type string; }
    leaf upload { type string; }
    container timers { leaf fast { type uint8; } leaf slow { type uint8; } }
    list handler { key name; leaf name { type string; } leaf script { type string; } }
    list server { key name; ordered-by user; leaf name { type string; } }
    list rule { key number; leaf number { type uint8; } leaf action { type string; } }
    container remote { when "../api-token"; leaf port { type uint16; } }
    container legacy { when "false()"; leaf port { type uint16; } }
    list realm { key pass-phrase; leaf pass-phrase { type string; } leaf port { type uint16; } }
  }
}`;
const schema = valueOf(
  compileYang([...SMALL_MODULES, { name: "extras.yang", text: EXTRAS }], { implement: "all", features: "all" }),
);
const PORT = "/openconfig-interfaces:interfaces/interface[name='eth0']";

async function device(values) {
  const lab = new ResourceLab(schema);
  await lab.put([resource("Interface", "eth0", { name: "eth0", mtu: 9000 })]);
  await lab.configure(values);
  return lab;
}

const nativeNames = ({ proved }) => proved.flatMap(({ kind, name }) => (kind === "Native" ? name : [])).sort();
const bodies = ({ proved }) => proved.map(({ body }) => body).join("");

const BOX = {
  "/box/label": "a",
  "/box/timers/fast": 1,
  "/box/handler[name='up']/script": "up.py",
  "/box/handler[name='down']": undefined,
  "/box/server[name='z']": undefined,
  "/box/server[name='a']": undefined,
  "/box/rule[number='1']/action": "drop",
};

test("each area and named entry gets a document, and ordered or numbered entries stay together", async () => {
  const lab = await device(BOX);
  const { findings, rebuilt } = await expectRebuild(lab);
  expect(nativeNames(findings)).toEqual(["box", "box handler down", "box handler up", "box timers"]);
  expect(rebuilt.text()).toBe(lab.text());
  expect(findings.share).toMatchObject({ inFiles: findings.share.values, owned: 0, rest: [], added: [] });
});

test("only the kind Native gives those documents, and a search by kind has no share", async () => {
  const lab = await device(BOX);
  const native = await lab.discover({ kinds: ["Native"] });
  expect(native.proved).toEqual((await lab.discover()).proved.filter(({ kind }) => kind === "Native"));
  expect(native.share).toBeUndefined();
  expect(nativeNames(await lab.discover({ kinds: ["Interface"] }))).toEqual([]);
});

test("settings in a portable object are in its document", async () => {
  const lab = await device({
    [`${PORT}/note`]: "n",
    [`${PORT}/speed`]: "auto",
    [`${PORT}/storm/level`]: 5,
    [`${PORT}/storm/action`]: "drop",
  });
  const { findings } = await expectRebuild(lab);
  expect(nativeNames(findings)).toEqual([]);
  expect(bodies(findings)).toContain(
    'native:\n  openconfig:\n    note: "n"\n    speed: auto\n    storm: { action: drop, level: 5 }\n',
  );
  expect(findings.share.rest).toEqual([]);
});

test("secrets, and strings that look like secrets, stay out of the documents and of the summary", async () => {
  const lab = await device({
    "/box/label": "$6$hush1234",
    "/box/api-token": "hush",
    "/box/upload": "ftp://noc:hush@192.0.2.1/",
    "/box/realm[pass-phrase='hush']/port": 49,
  });
  const password = { secretRef: "env:hush" };
  await lab.put([resource("Native", "n", { subtrees: [{ path: "/box", value: { serial: "s", password } }] })]);
  lab.forgetServices();
  const { findings } = await expectRebuild(lab);
  expect(JSON.stringify(findings)).not.toContain("hush");
  expect(bodies(findings)).toContain("password: { secretRef: existing }");
  expect(findings.share.rest.map(({ path, reason }) => `${reason} ${path}`).sort()).toEqual(
    ["api-token", "label", "password", "realm", "upload"].map((name) => `secret /extras:box/${name}`),
  );
});

test("the share lacks a node whose condition needs a missing one, and has one whose condition the device ignores", async () => {
  const lab = await device({ "/box/api-token": "hush", "/box/remote/port": 1, "/box/legacy/port": 2 });
  lab.load(lab.tree());
  const { share } = await lab.discover();
  expect(share.rest.map(({ path, reason }) => `${reason} ${path}`).sort()).toEqual([
    "refused /extras:box/remote/port",
    "secret /extras:box/api-token",
  ]);
});

test("reserved, volatile and unmanaged nodes stay out, and only the unmanaged ones count", async () => {
  const lab = await device({ ...BOX, "/box/serial": "s1" });
  const volatile = [{ path: "/extras:box/extras:handler", keys: { name: "up" } }];
  const all = (await lab.discover()).share.values;
  const findings = await lab.discover({
    quirks: { reserved: ["/extras:box/extras:serial"], volatile },
    unmanaged: ["/extras:box/timers", "/extras:box/unknown"],
  });
  expect(nativeNames(findings)).toEqual(["box", "box handler down"]);
  expect([findings.skipped, bodies(findings).includes("serial")]).toEqual([[], false]);
  expect(findings.share).toMatchObject({ values: all - 1, inFiles: all - 3 });
  expect(findings.share.rest.map(({ reason }) => reason)).toEqual(["unmanaged", "unmanaged"]);
  expect(nativeNames(await lab.discover({ readRules: { unmanagedModules: ["extras"] } }))).toEqual([]);
});

test("a service keeps its nodes, and the rest of its area gets a document", async () => {
  const lab = await device({ "/box/label": "a", "/box/serial": "s1" });
  await lab.put([resource("Native", "label", { subtrees: [{ path: "/box", value: { label: "a" } }] })]);
  const findings = await lab.discover();
  const [rest] = findings.proved.filter(({ kind }) => kind === "Native");
  expect(rest.body).toBe('onRemove: delete-object\nspec:\n  subtrees:\n    - { path: "/box/serial", value: s1 }\n');
  expect(findings.share).toMatchObject({ owned: 1, rest: [] });
  await lab.put(documentText(rest, "rest", ["r1"]));
  lab.remove("rest");
  expect(lab.text()).toContain("box label a");
});

test("a Junos group gets one document, which holds the objects that only it defines", async () => {
  const lab = await emptyLab("junos");
  const group = (name) => `/configuration/groups[name='${name}']`;
  await lab.configure({
    "/configuration/apply-groups": "base",
    [`${group("base")}/system/login/user[name='noc']/class`]: "operator",
    [`${group("base")}/system/host-name`]: "r1",
    [`${group("spare")}/interfaces/interface[name='<ge-*>']/mtu`]: 9000,
    "/configuration/firewall/policer[name='gold']/then/discard": undefined,
  });
  const { findings, missing } = await expectRebuild(lab);
  expect(findings.proved.map(({ name }) => name).sort()).toEqual([
    "configuration",
    "firewall policer gold",
    "groups base",
    "groups spare",
  ]);
  expect([findings.skipped, missing]).toEqual([[], []]);
  expect((await lab.discover({ kinds: ["User"] })).proved).toMatchObject([{ kind: "User", name: "noc" }]);
});

test("configuration that a kind writes for itself gets no document that would conflict with it", async () => {
  const lab = await importedLab("junos", [["LAG", { name: "ae1", members: ["et-0/0/1"] }]]);
  await lab.configure({ "/configuration/chassis/aggregated-devices/ethernet/device-count": 4 });
  const { findings, failures } = await expectRebuild(lab);
  expect([nativeNames(findings), failures]).toEqual([[], []]);
  expect(findings.share.rest).toEqual([]);
});

test("the values of a document that fails on an empty device are not in the files", async () => {
  const lab = await emptyLab("junos");
  // The gateway belongs to no VLAN, but a new one needs its VLAN.
  await lab.configure({ "/configuration/interfaces/interface[name='irb']/unit[name='5']/description": "gateway" });
  const { findings, failures } = await expectRebuild(lab);
  expect(failures).toHaveLength(1);
  expect(findings.share.rest).toContainEqual(
    expect.objectContaining({ reason: "refused", message: expect.stringContaining("VLAN 5 is not configured") }),
  );
});

test("the text rounds the share down, and gives alike nodes one line", () => {
  const rest = ["a", "b"].map((name) => ({ path: `/m:box/rule[name='${name}']`, reason: "no-field", values: 1 }));
  const shares = [{ device: "r1", values: 10_000, inFiles: 9000, owned: 998, rest, added: ["/m:box/label"] }];
  expect(shareSections(shares).flatMap((lines) => lines.map((line) => line.text ?? line))).toEqual([
    "DEVICE    VALUES  IN FILES     OWNED      REST     SHARE",
    "r1         10000      9000       998         2     99.9%",
    "Not in the files:",
    "  Settings without a field in their object's document:",
    "    r1: /box/rule[name='a'] and 1 like it (2 values)",
    "The files would add these on an empty device:",
    "  r1: /box/label (1 value)",
  ]);
});

/** Requests are carried out whole or refused, and an import agrees with the drift check. */
import { readFileSync } from "node:fs";
import { afterEach, expect, test } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { noQuirks } from "../../../plan/device/device-quirks.ts";
import { readProfileFile } from "../../../plan/device/profile/profile-file.ts";
import { withLearnedEntries } from "../../../simulator/datastore/learned-entries.ts";
import { withoutVolatile } from "../../../plan/device/without-nodes.ts";
import { DEVICE, PlanningLab, type ReadDevice } from "../../support/planning-lab.ts";
import { valueOf } from "../../support/results.ts";

const modules = [
  {
    name: "m.yang",
    text: `module m { yang-version 1.1; namespace "urn:m"; prefix m;
      container box {
        leaf note { type string; }
        leaf mixed { type union { type uint8; type string; } }
        leaf own { type string; }
        list port { key id; leaf id { type uint8; } leaf mode { type string; } leaf enabled { type boolean; default true; }
          choice match { leaf any { type empty; } container v6 { when "../mode = 'v6'"; leaf source { type string; } } } }
        list neighbor { key ip; leaf ip { type string; } leaf mac { type string; } } } }`,
  },
];

function json(data: object): ReadDevice {
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "reply" } as const;
  return (schema) => valueOf(dataFromJsonText(schema, JSON.stringify(data), options));
}
const box = (content: object): ReadDevice => json({ "m:box": content });

function service(name: string, ...rules: object[]): string {
  return [
    { kind: "definition", name, version: "1", rules },
    { kind: "service", name, definition: name, targets: ["r1"] },
  ]
    .map((each) => JSON.stringify(each))
    .join("\n---\n");
}

let lab: PlanningLab | undefined;
afterEach(async () => {
  await lab?.close();
  lab = undefined;
});

async function open(content: object): Promise<PlanningLab> {
  lab = await PlanningLab.open({ modules }, box(content));
  return lab;
}

async function statusOf({ store }: PlanningLab, name: string): Promise<string | undefined> {
  return (await store.services()).find((each) => each.name === name)?.status.kind;
}

const PORT = "/m:box/port[id='1']";
const match = service("match", { path: `${PORT}/v6/source`, value: "a" });
const mode = (value: string): string => service("mode", { path: `${PORT}/mode`, value });

test("case 180: a put that writes under a false when, or a reserved node, is refused", async () => {
  const lab = await open({ port: [{ id: 1, mode: "v4" }] });
  const refusal = `${PORT}/v6 cannot be written because its when condition is false: ../mode = 'v6'`;
  await expect(lab.record(match)).rejects.toThrow(refusal);
  // True in the desired configuration, but not on the device.
  await lab.record(mode("v6"));
  await expect(lab.plan({ kind: "put", yaml: match })).rejects.toThrow(refusal);
  expect((await lab.plan({ kind: "put", yaml: match, includeDrift: "include" })).section.operations).toHaveLength(2);
  lab.changeProfile({ quirks: { ...noQuirks, reserved: ["/m:box/m:own"] } });
  await expect(lab.record(service("own", { path: "/m:box/own", value: "x" }))).rejects.toThrow("reserves it");
});

test("case 180: a device that is known to ignore a condition gets the node", async () => {
  const lab = await open({ port: [{ id: 1 }, { id: 2, v6: { source: "b" } }] });
  expect((await lab.plan({ kind: "put", yaml: match })).section.operations).toHaveLength(1);
});

test("case 180: a service is inconsistent while another change makes its when false, also through imports", async () => {
  const lab = await open({ port: [{ id: 1, mode: "v6" }] });
  await lab.record(match);
  await lab.record(mode("v4"));
  expect(await statusOf(lab, "match")).toBe("inconsistent");
  lab.show(box({ port: [{ id: 1, mode: "v4" }] }));
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
  lab.show(box({ note: "x", port: [{ id: 1, mode: "v4" }] }));
  expect(await lab.import()).toMatchObject({ kind: "imported", changed: 1, removed: 0, evidence: 0 });
  expect(await statusOf(lab, "match")).toBe("inconsistent");
  await expect(lab.record(match)).rejects.toThrow("when condition is false");
  await lab.record(mode("v6"));
  expect(await statusOf(lab, "match")).toBe("consistent");
  // The device has another case of the choice: the node is gone for good.
  await lab.record(mode("v4"));
  lab.show(box({ port: [{ id: 1, mode: "v4", any: [null] }] }));
  expect(await lab.import()).toMatchObject({ kind: "imported", affectedServices: ["match"] });
  expect(await lab.drift()).toMatchObject({ kind: "in-sync" });
});

test("case 180: an import finds a node that was stored under a false when and never sent", async () => {
  const lab = await open({ port: [{ id: 1, mode: "v4" }] });
  // The exemption stores what earlier versions accepted.
  lab.changeProfile({ quirks: { ...noQuirks, exemptions: [{ module: "m", reason: "test" }] } });
  await lab.record(match);
  lab.changeProfile({ quirks: noQuirks });
  expect(await statusOf(lab, "match")).toBe("consistent");
  lab.show(box({ port: [{ id: 1, mode: "v4", v6: { source: "a" } }] }));
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
  lab.show(box({ port: [{ id: 1, mode: "v4" }] }));
  expect(await lab.import()).toMatchObject({ kind: "imported", changed: 0, removed: 0, affectedServices: ["match"] });
  expect(await statusOf(lab, "match")).toBe("inconsistent");
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
  await lab.record(mode("v6"));
  expect(await statusOf(lab, "match")).toBe("consistent");
});

test("case 180: an imported node that a later change disabled exempts no plan from the refusal", async () => {
  const lab = await open({ port: [{ id: 1 }, { id: 2, mode: "v6", v6: { source: "b" } }] });
  await lab.record(service("other", { path: "/m:box/port[id='2']/mode", value: "v4" }));
  lab.show(box({ port: [{ id: 1 }, { id: 2, mode: "v4" }] }));
  await expect(lab.plan({ kind: "put", yaml: match })).rejects.toThrow("when condition is false");
});

test("cases 181, 182: a default in effect and a union value with the same text meet requirements", async () => {
  const lab = await open({ mixed: 7, port: [{ id: 1 }, { id: 2 }] });
  await lab.record(service("up", { path: `${PORT}/enabled`, value: true }, { path: "/m:box/mixed", value: 7 }));
  await lab.record(service("needs", { path: "/m:box/port[id='2']/enabled", value: true, relation: "depends" }));
  expect(await statusOf(lab, "needs")).toBe("consistent");
  lab.show(box({ mixed: "7", port: [{ id: 1 }, { id: 2 }] }));
  expect(await lab.drift()).toMatchObject({ kind: "in-sync" });
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
  lab.show(box({ mixed: "7", port: [{ id: 1 }] }));
  expect(await lab.import()).toMatchObject({ kind: "imported", changed: 0, affectedServices: ["needs"] });
  expect([await statusOf(lab, "up"), await statusOf(lab, "needs")]).toEqual(["consistent", "inconsistent"]);
});

test("case 183: volatile entries are outside reads, comparisons and writes, even if they were imported once", async () => {
  const fixed = { ip: "static", mac: "a" };
  const lab = await open({ neighbor: [fixed, { ip: "old" }] });
  lab.changeProfile({ quirks: { ...noQuirks, volatile: [{ path: "/m:box/m:neighbor", without: "mac" }] } });
  lab.show(box({ neighbor: [fixed, { ip: "new" }] }));
  expect(await lab.drift()).toMatchObject({ kind: "in-sync" });
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
  const entry = (value: object): string => service("arp", { path: "/m:box/neighbor[ip='new']", value });
  await expect(lab.record(entry({ ip: "new" }))).rejects.toThrow("volatile");
  expect((await lab.plan({ kind: "put", yaml: entry({ mac: "b" }) })).section.operations).toMatchObject([
    { op: "create" },
  ]);
  lab.show(box({ note: "x", neighbor: [{ ip: "static" }] }));
  const { operations } = (await lab.plan({ kind: "enforce" })).section;
  expect(operations.map(({ path }) => path).sort()).toEqual(["/m:box/neighbor[ip='static']", "/m:box/note"]);
  await lab.import();
  expect([...((await lab.store.desiredDevice(DEVICE))?.items.keys() ?? [])]).toEqual(["/m:box/note"]);
});

test("case 183: the EOS profile leaves out what the simulator learns, and keeps static entries", () => {
  const entries = (container: string, list: string, leaf: string): string =>
    `container ${container} { list ${list} { key ip; leaf ip { type string; }
       container config { leaf ip { type string; } leaf ${leaf} { type string; } } } }`;
  const family =
    entries("addresses", "address", "prefix-length") + entries("neighbors", "neighbor", "link-layer-address");
  const sources = [
    `module openconfig-interfaces { namespace "urn:i"; prefix i; container interfaces { list interface { key name; leaf name { type string; }
       container subinterfaces { list subinterface { key index; leaf index { type uint8; } } } } } }`,
    `module openconfig-if-ip { namespace "urn:ip"; prefix ip; import openconfig-interfaces { prefix i; }
       augment /i:interfaces/i:interface/i:subinterfaces/i:subinterface { container ipv4 { ${family} } container ipv6 { ${family} } } }`,
  ].map((text, index) => ({ name: `${String(index)}.yang`, text }));
  const schema = valueOf(compileYang(sources, { implement: "all", features: "all" }));
  const configured = (ip: string, neighbor: string) => ({
    addresses: { address: [{ ip, config: { "prefix-length": "24" } }] },
    neighbors: { neighbor: [{ ip: neighbor, config: { "link-layer-address": "00:00:5e:00:53:01" } }] },
  });
  const subinterface = {
    index: 0,
    "openconfig-if-ip:ipv4": configured("192.0.2.1", "192.0.2.2"),
    "openconfig-if-ip:ipv6": configured("fe80::1", "fe80::2"),
  };
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "reply" } as const;
  const interfaces = { interface: [{ name: "e1", subinterfaces: { subinterface: [subinterface] } }] };
  const tree = valueOf(
    dataFromJsonText(schema, JSON.stringify({ "openconfig-interfaces:interfaces": interfaces }), options),
  );
  const { quirks } = valueOf(readProfileFile("eos", readFileSync("profiles/arista/arista-eos.yaml", "utf8")));
  const learned = withLearnedEntries(tree);
  const left: unknown[] = [];
  expect(itemsOf(withoutVolatile(learned, quirks, (path) => left.push(path)))).toEqual(itemsOf(tree));
  expect(left).toHaveLength(3);
});

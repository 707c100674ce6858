import { expect, test } from "vitest";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { writtenData } from "../../../../services/pull/data/document-data.ts";
import { Directory } from "../../../../services/pull/files/directory.ts";
import { placeDocument } from "../../../../services/pull/files/place-document.ts";
import { valueOf } from "../../../support/results.ts";

const vlan = (id: number): string => `kind: VLAN\nname: vlan-${id}\ntargets: [a, b]\nspec: { id: ${id} }\n`;

test.each([
  ["tenants/red.yaml", "red", "tenants/red.yaml"],
  ["tenants/red.yaml", "blue", "tenants/blue.yaml"],
  ["vlans.yaml", "blue", "vlans.yaml"],
])("beside a VLAN of tenant red in %s, one of tenant %s goes to %s", (name, tenant, expected) => {
  const files = [{ name, text: vlan(10) }];
  const directory = new Directory({ files, documents: valueOf(readSubmission(files)), otherPaths: [] });
  const added = { name: "vlan-20", kind: "VLAN", targets: ["a", "b"], text: vlan(20), data: {}, tenant };
  placeDocument(directory, { ...added, path: `tenants/${tenant}.yaml` }, new Map([["vlan-10", "red"]]));
  expect(directory.changes().map(({ path }) => path)).toEqual([expected]);
});

test("a breakout port follows its connector, although the device ends each name", () => {
  const port = (id: string): string =>
    `kind: Interface\nname: port-${id}-sw1\ntargets: [sw1]\nspec: { name: p${id} }\n`;
  const files = [{ name: "sw1.yaml", text: ["2", "2-1", "3", "4"].map(port).join("---\n") }];
  const directory = new Directory({ files, documents: valueOf(readSubmission(files)), otherPaths: [] });
  const added = { name: "port-3-1-sw1", kind: "Interface", targets: ["sw1"], text: port("3-1"), data: {} };
  placeDocument(directory, { ...added, path: "sw1.yaml", tenant: undefined }, new Map());
  expect(directory.changes()[0]?.text).toBe(["2", "2-1", "3", "3-1", "4"].map(port).join("---\n"));
});

const native = (name: string, path: string): string =>
  `kind: Native\nname: ${name}\ntargets: [sw1]\nspec: { subtrees: [{ path: "${path}", value: {} }] }\n`;
const OWN_VLAN = vlan(10).replace("a, b", "sw1");

test.each([
  ["acl.yaml", native("acl-a", "/ip-access-list[name='A']"), "Native", "/ip-access-list[name='B']", "acl.yaml"],
  ["acl.yaml", native("acl-a", "/ip-access-list[name='A']"), "Native", "/aaa", "devices/sw1.yaml"],
  ["vlans.yaml", OWN_VLAN, "NTP", "", "devices/sw1.yaml"],
  ["vlans.yaml", OWN_VLAN, "VLAN", "", "vlans.yaml"],
  ["ams/SW1.yml", OWN_VLAN, "Native", "/aaa", "ams/SW1.yml"],
  ["devices/sw1.2.yaml", OWN_VLAN, "NTP", "", "devices/sw1.2.yaml"],
])("a document joins only a file of its sort or device: %s (%#)", (name, text, kind, path, expected) => {
  const files = [{ name, text }];
  const directory = new Directory({ files, documents: valueOf(readSubmission(files)), otherPaths: [] });
  const added = { name: "new", kind, targets: ["sw1"], text: native("new", path), tenant: undefined };
  placeDocument(directory, { ...added, path: "devices/sw1.yaml", data: writtenData(added.text) }, new Map());
  expect(directory.changes().map((each) => each.path)).toEqual([expected]);
});

/** A description is not disruptive. */
import { expect, test } from "vitest";
import { changeOf } from "../../support/resources/effects.ts";
import { emptyLab, importedLab } from "../../support/resources/imported.ts";
import type { ResourceLab } from "../../support/resources/lab.ts";

async function configured(start: ResourceLab, values: Record<string, unknown>) {
  const lab = start.fork();
  await lab.configure(values);
  return lab.tree();
}

test("deleting the description of a bridged subinterface removes no interface", async () => {
  const trunk = { name: "ethernet-1/1", switchport: { mode: "trunk", vlans: [10] } };
  const lab = await importedLab("srlinux", [
    ["VLAN", { id: 10 }],
    ["Interface", trunk],
  ]);
  const described = await configured(lab, {
    "/interface[name='ethernet-1/1']/subinterface[index='10']/description": "web",
  });
  expect(changeOf(described, lab.tree()).effects).toEqual([]);
});

test("nor does deleting the only setting of a Junos port", async () => {
  const lab = await importedLab("junos", [["Interface", { name: "et-0/0/1", mtu: 9000 }]]);
  const described = await configured(lab, {
    "/configuration/interfaces/interface[name='et-0/0/2']/description": "spare",
  });
  expect(changeOf(described, lab.tree()).effects).toEqual([]);
});

test("a Junos port is removed if the group that configures it is no longer applied", async () => {
  const port = "/configuration/groups[name='ports']/interfaces/interface[name='et-0/0/5']";
  const lab = await emptyLab("junos");
  await lab.configure({ [`${port}/unit[name='0']/family/inet/address[name='10.1.1.1/24']`]: undefined });
  const applied = await configured(lab, { "/configuration/apply-groups[.='ports']": undefined });
  expect(changeOf(applied, lab.tree()).effects).toEqual([
    {
      kind: "Interface",
      code: "removed",
      values: ["interface et-0/0/5"],
      message: "interface et-0/0/5 is removed",
      operations: [expect.stringContaining("apply-groups")],
    },
  ]);
});

test("a description that the kind cannot express has no effect", async () => {
  const lab = await importedLab("junos", [["Interface", { name: "et-0/0/1", mtu: 9000 }]]);
  const described = await configured(lab, {
    "/configuration/interfaces/interface[name='et-0/0/1']/description": "two\nlines",
  });
  expect(changeOf(lab.tree(), described).effects).toEqual([]);
});

test("in an object that is not read, only the other operation is disruptive", async () => {
  const group = "/configuration/protocols/bgp/group[name='core']";
  const lab = await emptyLab("junos");
  await lab.configure({
    "/configuration/routing-options/autonomous-system/as-number": "65001",
    [`${group}/export`]: ["( one || other )"],
  });
  const changed = await configured(lab, { [`${group}/description`]: "core", [`${group}/hold-time`]: 30 });
  expect(changeOf(lab.tree(), changed).effects).toEqual([
    {
      kind: "BGPGroup",
      code: "changed",
      values: ["BGP group core", []],
      message: "BGP group core changes",
      operations: [expect.stringMatching(/hold-time$/u)],
    },
  ]);
});

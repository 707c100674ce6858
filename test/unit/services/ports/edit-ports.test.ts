/** The edit of ports as a put of their documents: on every family with VLANs, and for each way to write a document. */
import { describe, expect, test } from "vitest";
import type { PortChanges } from "../../../../services/ports/port-changes.ts";
import { editInMemory, editRefusal, storedText } from "../../../support/ports/edit-in-memory.ts";
import { adopt, expectSettled, portEditSuite, summaries } from "../../../support/ports/edit-suite.ts";
import { ciSet } from "../../../support/resources/ci-sets.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { ResourceLab } from "../../../support/resources/lab.ts";
import { compileSet } from "../../../support/resources/module-set.ts";

describe.each(["junos", "srlinux"] as const)("on %s", (family) =>
  portEditSuite(family, async () => new ResourceLab(await compileSet(ciSet(family)))),
);
describe("on IOS text", () => portEditSuite("ios-cli", async () => (await cliLab("ios", "!\n")).lab));
describe("on EOS text", () => portEditSuite("eos-cli", async () => (await cliLab("eos", "!\n")).lab));

const ACCESS = " switchport access vlan 10\n switchport mode access\n spanning-tree portfast";
const SWITCH = `vlan 10\nvlan 20\nvlan 30\nvlan 40
${[1, 2, 3].map((number) => `interface GigabitEthernet${number}\n description desk ${number}\n${ACCESS}`).join("\n")}
interface GigabitEthernet9
 switchport trunk allowed vlan 10,20
 switchport mode trunk
`;
const [FIRST, SECOND, THIRD, UPLINK] = ["GigabitEthernet1", "GigabitEthernet2", "GigabitEthernet3", "GigabitEthernet9"];

const loop = (more = ""): string => `kind: Interface
name: desks
targets: [r1]
for: n in [1, 2, 3]
spec:
  name: GigabitEthernet\${n}
  description: desk \${n}
  switchport: { mode: access, vlan: 10 }
${more}`;

async function accessSwitch(documents?: string) {
  const device = await cliLab("ios", SWITCH);
  if (documents === undefined) await adopt(device.lab);
  else await device.lab.put(documents);
  const { lab, model } = device;
  return {
    ...device,
    edit: (ports: readonly string[], changes: PortChanges) =>
      device.commandsOf(() => editInMemory(lab, ports, changes)),
    stored: (name: string) => storedText(lab.state.services.get(name)!),
    override(edit: (text: string) => string): void {
      const running = lab.fork();
      running.load(model.read(edit(device.text())));
      lab.acceptOverrides(running);
    },
  };
}

describe("a document", () => {
  test("of several ports changes only in the touched field, and not at all for a port that has the value", async () => {
    const { lab, edit } = await accessSwitch();
    await edit([SECOND], { accessVlan: 40 });
    const { revision } = lab.state.services.get("interface-gigabitethernet2-r1")!;
    expect(await edit([FIRST, SECOND], { accessVlan: 40 })).toEqual([
      `interface ${FIRST}`,
      "switchport access vlan 40",
    ]);
    expect(lab.state.services.get("interface-gigabitethernet2-r1")!.revision).toBe(revision);
  });

  test("with a loop gives the port to a copy without the loop, and a second edit changes that copy", async () => {
    const { lab, edit, stored } = await accessSwitch(loop());
    expect(await edit([SECOND], { accessVlan: 40 })).toEqual([`interface ${SECOND}`, "switchport access vlan 40"]);
    expect(stored("desks")).toContain(`!(device == 'r1' && 'GigabitEthernet' + string(n) in ['${SECOND}'])`);
    expect(stored("desks-gigabitethernet2-r1")).not.toMatch(/\$|for:|when:/u);
    await edit([SECOND, THIRD], { description: "" });
    expect(summaries(lab)).toMatchObject({
      [FIRST]: "desk 1; up; access 10",
      [SECOND]: "up; access 40",
      [THIRD]: "up; access 10",
    });
    expect([...lab.state.services.keys()]).toEqual(["desks", "desks-gigabitethernet2-r1", "desks-gigabitethernet3-r1"]);
    await expectSettled(lab);
  });

  test("whose native settings use the loop gives the port to a copy with one round", async () => {
    const { lab, edit, stored } = await accessSwitch(loop("native:\n  ios-cli:\n    load-interval: ${30 * n}\n"));
    expect(await edit([SECOND], { enabled: false })).toEqual([`interface ${SECOND}`, "shutdown"]);
    expect(stored("desks-gigabitethernet2-r1")).toContain(`'GigabitEthernet' + string(n) == '${SECOND}'`);
    await expectSettled(lab);
  });

  test("that lists some VLANs of a trunk takes the whole list only to remove another", async () => {
    const trunk = `kind: Interface\nname: uplink\ntargets: [r1]\nspec: { name: ${UPLINK}, switchport: { mode: trunk, vlans: [10] } }\n`;
    const { lab, edit, stored } = await accessSwitch(trunk);
    await edit([UPLINK], { trunkVlans: { action: "add", vlans: "30" } });
    expect(stored("uplink")).toContain("vlans: [10, 30]");
    expect(stored("uplink")).not.toContain("exclusive");
    await edit([UPLINK], { trunkVlans: { action: "remove", vlans: "20" } });
    expect(summaries(lab)[UPLINK]).toBe("up; trunk 10,30");
    expect(stored("uplink")).toContain("exclusive: true");
  });
});

describe("an override", () => {
  const moved = (text: string): string => text.replace("access vlan 10", "access vlan 20").replace("desk 1", "printer");

  test("of another field stays", async () => {
    const { edit, override } = await accessSwitch();
    override(moved);
    expect(await edit([FIRST], { enabled: false })).toEqual([`interface ${FIRST}`, "shutdown"]);
  });

  test("ends when the port returns to the document's value, and the others stay", async () => {
    const { lab, edit, override } = await accessSwitch();
    override(moved);
    expect(await edit([FIRST], { accessVlan: 10 })).toEqual([`interface ${FIRST}`, "switchport access vlan 10"]);
    await expectSettled(lab);
  });

  test("of a native setting is not repaired in passing", async () => {
    const { lab, override } = await accessSwitch();
    override((text) => moved(text).replace(" spanning-tree portfast\n", ""));
    expect(await editRefusal(lab, [FIRST], { accessVlan: 10 })).toContain("overridden");
  });
});

describe("an edit is refused", () => {
  test.each<readonly [string, readonly string[], PortChanges, string]>([
    ["for an unknown port", ["Ethernet7"], { enabled: false }, "r1 has no port Ethernet7"],
    ["without a difference", [FIRST], { accessVlan: 10 }, "nothing to change"],
    ["if one port has another mode", [FIRST, UPLINK], { accessVlan: 20 }, `${UPLINK} is not an access port`],
    ["if a new trunk has no VLANs", [FIRST], { mode: "trunk" }, "needs VLANs"],
    [
      "if a trunk loses all VLANs",
      [UPLINK],
      { trunkVlans: { action: "remove", vlans: "1-99" } },
      "would carry no VLAN",
    ],
    ["for invalid VLANs", [UPLINK], { trunkVlans: { action: "add", vlans: "10-5000" } }, "invalid VLANs: 10-5000"],
    ["for an address on a switchport", [FIRST], { addresses: ["192.0.2.1/24"] }, "is a switchport"],
    ["for an invalid address", [FIRST], { mode: "routed", addresses: ["192.0.2.1"] }, "invalid address: 192.0.2.1"],
  ])("%s", async (_title, ports, changes, message) => {
    const { lab } = await accessSwitch("kind: VLAN\nname: desks\ntargets: [r1]\nspec: { id: 10 }\n");
    expect(await editRefusal(lab, ports, changes)).toContain(message);
  });

  const template = `kind: definition
name: camera
version: "1"
resources:
  - kind: Interface
    spec: { name: ${UPLINK}, switchport: { mode: trunk, vlans: [30] } }
---
kind: service
name: cameras
definition: camera
targets: [r1]
`;

  test("for a port of a template", async () => {
    const { lab } = await accessSwitch(template);
    expect(await editRefusal(lab, [UPLINK], { enabled: false })).toContain("belongs to service cameras, of a template");
  });

  test("if it removes a VLAN that another service needs", async () => {
    const own = `kind: Interface\nname: uplink\ntargets: [r1]\nspec: { name: ${UPLINK}, switchport: { mode: trunk, vlans: [10, 20] } }\n`;
    const { lab } = await accessSwitch(`${template}---\n${own}`);
    expect(await editRefusal(lab, [UPLINK], { trunkVlans: { action: "remove", vlans: "30" } })).toContain("cameras");
  });
});

/** Everyday edits of an adopted fabric. */
import { describe, expect, test } from "vitest";
import { readYaml } from "../../../codec/yaml/read-yaml.ts";
import { ConfigChange } from "../../../resources/effects/config-change.ts";
import { familyOf } from "../../../resources/families.ts";
import { namedObjects } from "../../../resources/references/named-objects.ts";
import { findUsers } from "../../../resources/references/object-users.ts";
import { type Specs, changeOf } from "../../support/resources/effects.ts";
import { adopt, changedPaths, emptyLab, importedLab } from "../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../support/resources/lab.ts";

const segments: Specs = [
  ["VLAN", { id: 70, name: "web" }],
  ["VLAN", { id: 80, name: "db" }],
  ["VRF", { name: "blue" }],
];
const trunk = { switchport: { mode: "trunk", vlans: [70, 80], nativeVlan: 70 } };
const uses = [
  ["an access port", { switchport: { mode: "access", vlan: 70 } }],
  ["a trunk", trunk],
  ["a routed port", { ipv4: ["192.0.2.0/31"] }],
  ["a port in a VRF", { ipv4: ["192.0.2.0/31"], vrf: "blue" }],
] as const;

async function retire(lab: ResourceLab, name: string): Promise<void> {
  await adopt(lab, "Interface", name);
  lab.remove("adopted");
}

describe.for([
  ["srlinux", "ethernet-1/5", "ethernet-1/6", "lag4"],
  ["junos", "xe-0/0/5", "xe-0/0/6", "ae4"],
] as const)("deleting a discovered document on %s", ([family, name, other, lag]) => {
  const sibling: Specs = [...segments, ["Interface", { name: other, ...trunk }]];

  test.for(uses)("leaves no unit or membership of %s", async ([, use]) => {
    const lab = await importedLab(family, [...sibling, ["Interface", { name, ...use }]]);
    await retire(lab, name);
    const left = changedPaths(await importedLab(family, sibling), lab);
    expect(left.filter((path) => path.includes(other) || /unit|subinterface|\.\d+'|tagging/u.test(path))).toEqual([]);
  });

  test("takes a LAG that keeps its own document out of its VLANs", async () => {
    const spec = { name: lag, members: [name] };
    const lab = await importedLab(family, [...segments, ["LAG", spec], ["Interface", { name: lag, ...trunk }]]);
    await lab.put([resource("LAG", "lag", spec)]);
    await retire(lab, lag);
    expect(lab.text()).not.toMatch(/unit|subinterface|lag4\./u);
    expect(lab.status("lag")).toBe("consistent");
  });
});

test("a unit stays with an address that the document did not state", async () => {
  const spec = { name: "ethernet-1/5", vrf: "blue", ipv4: ["192.0.2.0/31"] };
  const lab = await importedLab("srlinux", [...segments, ["Interface", { ...spec, ipv6: ["2001:db8::/127"] }]]);
  await lab.put([resource("Interface", "port", spec, { onRemove: "delete-object" })]);
  lab.remove("port");
  expect(lab.read("Interface").found.values().next().value?.spec).toMatchObject({ vrf: "blue", ipv4: [] });
});

test("a routed unit stays with its other settings, even if the document stated its type", async () => {
  const spec = { name: "ethernet-1/5", ipv4: ["192.0.2.0/31"] };
  const lab = await importedLab("srlinux", [["Interface", { ...spec, ipv6: ["2001:db8::/127"] }]]);
  const native = { srlinux: { "subinterface[index='0']/type": "routed" } };
  await lab.put([resource("Interface", "port", spec, { onRemove: "delete-object", native })]);
  lab.remove("port");
  expect(lab.text()).toContain("2001:db8::/127");
});

test("a bridged unit stays while another service needs its MAC-VRF entry", async () => {
  const spec = { name: "ethernet-1/5", switchport: { mode: "access", vlan: 70 } };
  const lab = await importedLab("srlinux", [...segments, ["Interface", spec]]);
  const native = { srlinux: { interface: [{ name: "ethernet-1/5.0" }] } };
  await lab.put([resource("Interface", "port", spec, { onRemove: "delete-object" })]);
  await lab.put([resource("VLAN", "web", { id: 70 }, { native })]);
  lab.remove("port");
  expect(lab.text()).toMatch(/subinterface 0 type \S*bridged/u);
});

test("without delete-object, a port keeps its MAC-VRF and the plan says so", async () => {
  const spec = { name: "ethernet-1/5", ...trunk };
  const lab = await importedLab("srlinux", [...segments, ["Interface", spec]]);
  await lab.put([resource("Interface", "port", spec)]);
  lab.remove("port");
  expect(lab.warnings).toEqual([expect.stringContaining("keeps network-instance vlan-70 interface ethernet-1/5.70")]);
});

test("discovery does not call supporting configuration omitted", async () => {
  const lab = await importedLab("srlinux", [
    ["Interface", { name: "system0", ipv4: ["10.0.0.1/32"] }],
    ["VTEP", { sourceInterface: "system0" }],
    ["VLAN", { id: 70 }],
    ["EVPNInstance", { vlan: 70, vni: 7000, importTarget: "1:70", exportTarget: "1:70" }],
  ]);
  expect(lab.text()).toContain("ecmp 8");
  expect((await lab.discover()).proved.flatMap(({ omitted = [] }) => omitted)).toEqual([]);
});

test("a VLAN ID needs no quotes as a key", async () => {
  const lab = await importedLab("srlinux", segments);
  await lab.put(`{ kind: Interface, name: port, targets: [r1], layout: { srlinux: { subinterfaces: { 80: 3 } } },
    spec: { name: ethernet-1/5, switchport: { mode: trunk, vlans: [80] } } }`);
  expect(lab.text()).toContain("ethernet-1/5.3");
  for (const text of ['{ 80: a, "80": b }', "0x50: a", "+80: a", "8.0: a", "true: a"])
    expect(readYaml("f", text).kind).toBe("error");
});

describe("the Junos device-count", () => {
  const COUNT = "/configuration/chassis/aggregated-devices/ethernet/device-count";
  const lag = (index: number, more = {}) =>
    resource("LAG", `lag${index}`, { name: `ae${index}`, members: [`xe-0/0/${index}`] }, more);

  test("of an adopted device is raised only as far as needed, and outlives the LAG", async () => {
    const lab = await emptyLab("junos");
    await lab.configure({ [COUNT]: 1 });
    await lab.put([lag(0), lag(1), lag(2)]);
    expect(lab.text()).toContain("device-count 3\n");
    await lab.put([lag(1)]);
    await lab.put([lag(4)]);
    expect([0, 1, 2, 4].map((index) => lab.status(`lag${index}`))).toEqual(Array(4).fill("consistent"));
    lab.remove("lag4");
    expect(lab.text()).toContain("device-count 5\n");
  });

  test.for([true, false])("of a notation is raised for all its owners (repair: %s)", async (repair) => {
    const noted = { notation: { junos: { use: { [COUNT]: 2 } } } };
    const lab = await emptyLab("junos");
    lab.repair = repair;
    await lab.put([lag(0, noted), lag(1, noted)]);
    expect(lab.text()).toContain("device-count 2\n");
    await lab.put([lag(0, noted), lag(1, noted), lag(2, noted)]);
    expect(lab.text()).toContain("device-count 32\n");
    expect([0, 1, 2].map((index) => lab.status(`lag${index}`))).toEqual(Array(3).fill("consistent"));
  });
});

describe("the effects on a Junos peer", () => {
  const bgp: Specs = [
    ["BGP", { asn: 65001 }],
    ["RoutingPolicy", { name: "open", statements: [{ name: "a", action: "accept" }], otherwise: "reject" }],
    ["RoutingPolicy", { name: "shut", statements: [], otherwise: "reject" }],
  ];
  const GROUP = "/configuration/protocols/bgp/group[name='spines']";
  const PEER = { [`${GROUP}/neighbor[name='192.0.2.1']/peer-as`]: 65002 };
  const effects = async (before: object, after: object): Promise<string[]> => {
    const labs = [await importedLab("junos", bgp), await importedLab("junos", bgp)] as const;
    await labs[0].configure({ [`${GROUP}/type`]: "external", ...before });
    await labs[1].configure({ [`${GROUP}/type`]: "external", ...after });
    return changeOf(labs[0].tree(), labs[1].tree()).effects.map(({ message }) => message);
  };

  test("name the inherited policy that passes everything", async () => {
    const group = { [`${GROUP}/import`]: "open", [`${GROUP}/export`]: "shut" };
    expect(await effects(group, { ...group, ...PEER })).toEqual([
      expect.stringMatching(
        /^routing policy open \(new session\), used by peer 192.0.2.1 .*: now accepts any IPv4 route/u,
      ),
    ]);
  });

  test("say only that it loses its routes behind a policy that rejects all", async () => {
    const all = await effects({ ...PEER, [`${GROUP}/export`]: "open" }, { ...PEER, [`${GROUP}/export`]: "shut" });
    expect(all).toContainEqual(expect.stringMatching(/^routing policy shut .*: no longer advertises any IPv4 route/u));
    expect(all.filter((each) => !/no longer advertises|^BGP group/u.test(each))).toEqual([]);
  });
});

test("an SR Linux port in another MAC-VRF is no possible user of a VLAN", async () => {
  const lab = await emptyLab("srlinux");
  await lab.put([
    resource("VLAN", "web", { id: 70, bridge: "web" }),
    resource("VLAN", "db", { id: 80 }),
    resource("Interface", "port", { name: "ethernet-1/5", switchport: { mode: "access", vlan: 70 } }),
  ]);
  const tree = lab.tree();
  const resources = new ConfigChange(familyOf([...tree.schema.roots.values()])!, tree, tree).side("before");
  const vlans = namedObjects(resources, "VLAN").filter(({ name }) => name === "80");
  expect([...findUsers({ tree, resources }, vlans, () => false).values()].map(({ unread }) => unread)).toEqual([[]]);
});

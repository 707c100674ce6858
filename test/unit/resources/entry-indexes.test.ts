/** Mappings find the other objects of a device without reading them all. */
import { expect, onTestFinished, test, vi } from "vitest";
import { ConfigNode, type EntryKeys } from "../../../resources/mapping/config-node.ts";
import { type ConfigView, newMapping } from "../../../resources/mapping/mapping.ts";
import { SubmissionView } from "../../../services/resources/desired-view.ts";
import { NotationView } from "../../../services/resources/notation/notation-view.ts";
import { emptyLab, importedLab } from "../../support/resources/imported.ts";

const BY_ID: EntryKeys = { list: "configuration/vlans/vlan", keysOf: (vlan) => [vlan.value("vlan-id")] };
const { schema } = (await emptyLab("junos")).tree();

/** The nodes that give these VLANs their IDs. A VLAN without an ID gets only its entry. */
function vlanNodes(ids: Readonly<Record<string, number | undefined>>) {
  const mapping = newMapping({ schema, desired: emptyView() }, false);
  for (const [name, id] of Object.entries(ids))
    new ConfigNode(mapping).at(BY_ID.list, name).create().set("vlan-id", id);
  return mapping.items;
}

function emptyView(): SubmissionView {
  return new SubmissionView(schema, { items: new Map(), links: [] });
}

function namesWithId(desired: ConfigView, id: number): string[] {
  return new ConfigNode(newMapping({ schema, desired }, true)).entriesBy(BY_ID, id).map(({ key }) => key);
}

test("an index follows new entries, new leafs and changed values, and keeps the order of the list", () => {
  const view = emptyView();
  view.add(vlanNodes({ red: 10, green: undefined }));
  expect(namesWithId(view, 10)).toEqual(["red"]);
  view.add(vlanNodes({ blue: 10, green: 10 }));
  expect(namesWithId(view, 10)).toEqual(["blue", "green", "red"]);
  view.add(vlanNodes({ red: 20 }));
  expect([namesWithId(view, 10), namesWithId(view, 20)]).toEqual([["blue", "green"], ["red"]]);
});

test("the nodes of a notation count only for the object that has it", () => {
  const view = emptyView();
  view.add(vlanNodes({ green: undefined }));
  const noted = new NotationView(schema, view, { entry: undefined, use: vlanNodes({ green: 10, blue: 20 }), omit: [] });
  expect([namesWithId(noted, 10), namesWithId(noted, 20)]).toEqual([["green"], ["blue"]]);
  expect([namesWithId(view, 10), namesWithId(view, 20)]).toEqual([[], []]);
});

test.for([
  { family: "junos", loopback: "lo0", gateway: "irb", service: "vlan-aware" },
  { family: "junos", loopback: "lo0", gateway: "irb", service: "vlan-based" },
  { family: "srlinux", loopback: "system0", gateway: "irb0", service: "vlan-based" },
] as const)("a discovery of $service VLANs on $family reads as much for each VLAN of a larger leaf", async (leaf) => {
  const views = (["get", "has", "children"] as const).map((name) => vi.spyOn(SubmissionView.prototype, name));
  onTestFinished(() => views.forEach((each) => each.mockRestore()));
  const readsForEach = async (vlans: number): Promise<number> => {
    const ids = Array.from({ length: vlans }, (_, index) => index + 2);
    const lab = await importedLab(leaf.family, [
      ["Interface", { name: leaf.loopback, ipv4: ["192.0.2.1/32"] }],
      ["VTEP", { sourceInterface: leaf.loopback }],
      ["VRF", { name: "blue" }],
      ...ids.flatMap((id) => [
        ["VLAN", { id }],
        [
          "EVPNInstance",
          { vlan: id, vni: 10_000 + id, service: leaf.service, importTarget: `1:${id}`, exportTarget: `1:${id}` },
        ],
        ["Interface", { name: `${leaf.gateway}.${id}`, vlan: id, vrf: "blue", ipv4: [`10.0.${id}.1/24`] }],
      ]),
    ]);
    for (const each of views) each.mockClear();
    expect((await lab.discover()).share.rest).toEqual([]);
    const results = views.flatMap(({ mock }) => mock.results);
    return results.reduce((sum, { value }) => sum + (Array.isArray(value) ? value.length : 1), 0) / vlans;
  };
  expect(await readsForEach(32)).toBeLessThanOrEqual(await readsForEach(8));
});

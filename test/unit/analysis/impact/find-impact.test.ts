import { expect, test } from "vitest";
import { pathWords } from "../../../../plan/review/path-words.ts";
import { findImpact } from "../../../../analysis/impact/find-impact.ts";
import { at, networkWith } from "../../../support/ownership-network.ts";
import { OwnershipStory } from "../../../support/ownership-story.ts";

const schema = networkWith([
  [
    "leaf hostname { type string; }",
    `leaf hostname { type string; }
     leaf domain { type string; when "../hostname"; }
     leaf contact { type string; must "../domain"; }
     leaf source { type string; }
     leaf tracked { type instance-identifier; }
     leaf optional { type leafref { path "/n:interfaces/n:interface/n:name"; require-instance false; } }
     leaf timeout { type uint8; default 5; }
     list pair { key id; leaf id { type leafref { path "../config/id"; } }
       container config { leaf id { type string; } leaf other { type leafref { path "../../../pair/id"; } } } }`,
  ],
]);
const softReferences = [{ from: "/net:system/net:source", to: "/net:interfaces/net:interface/net:name" }];
const system = (name) => `/net:system/${name}`;
const story = () => new OwnershipStory({ schema, devices: ["r1", "r2"] });

async function impact({ state }, subject) {
  const source = {
    device: async (id) => ({ desired: state.devices.get(id), schema, softReferences }),
    targets: (name) => state.services.get(name).targets,
    pause: async () => {},
  };
  const { steps, removal } = await findImpact(
    source,
    typeof subject === "string" ? { device: "id-r1", path: subject } : subject,
  );
  const lines = steps.map(
    ({ depth, effect, reason, service, device, path }) =>
      `${" ".repeat(depth)}${effect} ${reason} ${service ?? `${device} ${pathWords(path)}`}`,
  );
  return { lines, removal };
}

test("follows leafrefs to their owners, and services to other devices", async () => {
  const network = story()
    .putOne("vlan", { path: at.vlanName("20"), value: "voice" })
    .putOne("other", { path: at.vlanName("200"), value: "data" })
    .put({ name: "core", targets: ["r2"], rules: [{ path: at.vlanName("20"), value: "voice" }] })
    .put({ name: "port", targets: ["r1", "r2"], rules: [{ path: at.accessVlan("e0"), value: 20 }] })
    .put({ name: "probe", targets: ["r2"], rules: [{ path: at.accessVlan("e0"), relation: "depends" }] });
  expect((await impact(network, at.vlan("20"))).lines).toEqual([
    "breaks owns vlan",
    "breaks leafref r1 interfaces interface e0 access-vlan",
    " breaks owns port",
    "  indirect depends probe",
  ]);
  expect((await impact(network, "/net:vlans/vlan")).lines).toContain("breaks owns other");
});

test("finds soft references, optional leafrefs and instance-identifiers", async () => {
  const network = story().import("r1", {
    set: [
      [at.mtu("e0"), "1500"],
      [at.mtu("e1"), "1500"],
      [system("source"), "e0"],
      [system("optional"), "e0"],
      [system("tracked"), at.mtu("e0")],
    ],
  });
  expect((await impact(network, at.interface("e0"))).lines).toEqual([
    "breaks leafref r1 system optional",
    "breaks soft-reference r1 system source",
    "breaks instance-identifier r1 system tracked",
  ]);
  expect((await impact(network, at.interface("e1"))).lines).toEqual([]);
});

test("follows when and must, but not a reference that was already broken", async () => {
  const set = [...["hostname", "domain", "contact"].map((name) => [system(name), "x"]), [at.accessVlan("e0"), "7"]];
  expect((await impact(story().import("r1", { set }), system("hostname"))).lines).toEqual([
    "breaks when r1 system domain",
    " breaks must r1 system contact",
  ]);
});

test("a cycle ends, and a key that refers into its entry takes the entry along", async () => {
  const pair = (id, other) => [
    [system(`pair[id='${id}']/config/id`), id],
    [system(`pair[id='${id}']/config/other`), other],
  ];
  const network = story().import("r1", { set: [...pair("a", "b"), ...pair("b", "a")] });
  expect((await impact(network, system("pair[id='a']/config/id"))).lines).toEqual([
    "breaks leafref r1 system pair a",
    " breaks leafref r1 system pair b config other",
  ]);
});

test("a service that requires the default does not break without the leaf", async () => {
  const network = story().putOne("timer", { path: system("timeout"), value: 5 });
  expect((await impact(network, system("timeout"))).lines).toEqual([]);
});

test("of a service, only what its removal deletes can break anything", async () => {
  const shared = { path: at.mtu("shared"), value: 9000 };
  const network = story()
    .putOne(
      "base",
      shared,
      { path: at.mtu("e0"), value: 9000 },
      { path: at.vlanName("20"), value: "v" },
      { path: at.vlanName("30"), value: "w" },
    )
    .putOne("twin", shared)
    .putOne("user", { path: at.vlanName("20"), relation: "depends" })
    .putOne("syslog", { path: system("source"), value: "e0" })
    .putOne("tracker", { path: system("optional"), value: "shared" })
    .putOne("port", { path: at.accessVlan("e1"), value: 30 });
  const { lines, removal } = await impact(network, { service: "base" });
  expect(lines).toEqual([
    "indirect depends user",
    "indirect leafref r1 interfaces interface e1 access-vlan",
    " indirect owns port",
    "breaks soft-reference r1 system source",
    " breaks owns syslog",
  ]);
  const before = network.paths();
  const after = new Set(network.remove("base").paths());
  const deleted = before.filter((path) => !after.has(path) && path !== at.mtu("e0"));
  expect(removal).toEqual([{ device: "r1", deleted, kept: [at.interface("shared"), at.vlan("20"), at.vlan("30")] }]);
});

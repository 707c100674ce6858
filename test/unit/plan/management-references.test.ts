import { expect, test } from "vitest";
import { formatInstancePath } from "../../../model/path.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { addedManagementPaths } from "../../../plan/management-path.ts";
import { controlPlaneFilters, managementOf, profileManagementPaths } from "../../../plan/section/management-access.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";

const text = `module m { namespace "urn:m"; prefix m;
  list filter { key name; leaf name { type string; } }
  list vrf { key name; leaf name { type leafref { path "../config/name"; } } container config { leaf name { type string; } } }
  list interface { key name; leaf name { type string; } leaf ip { type string; } leaf filter { type string; }
    leaf description { type string; } }
  container system { container control-plane-traffic { leaf acl { type leafref { path "/filter/name"; } } } }
  container ssh { leaf filter { type string; } leaf vrf { type leafref { path "/vrf/config/name"; } } } }`;
const schema = valueOf(compileYang([{ name: "m", text }], { implement: "all", features: "all" }));
const tree = jsonTree(schema, {
  "m:filter": [{ name: "a" }, { name: "b" }, { name: "c" }],
  "m:vrf": [{ name: "default", config: { name: "default" } }],
  "m:interface": [
    { name: "e0", ip: "192.0.2.1/24", filter: "a" },
    { name: "e1", ip: "2001:db8::1/64", filter: "b" },
    { name: "e2", filter: "c" },
  ],
  "m:system": { "control-plane-traffic": { acl: "b" } },
  "m:ssh": { filter: "c", vrf: "default" },
});
const softReferences = [{ from: "/ssh|interface/filter", to: "/filter/name" }];
const texts = (paths) => [...new Set(paths.map((path) => formatInstancePath(path)))].sort();

test.each([
  [[], ["/m:filter[name='c']", "/m:ssh", "/m:vrf[name='default']"]],
  [["/m:vrf"], ["/m:filter[name='c']", "/m:ssh"]],
])("a management path covers the nodes that it refers to, except in %j", (routingInstances, paths) => {
  const profile = { managementPaths: ["/m:ssh"], routingInstances, quirks: { softReferences } };
  expect(texts(profileManagementPaths(profile, tree, tree))).toEqual(paths);
});

test.each([
  ["192.0.2.1", ["/m:filter[name='a']"]],
  [undefined, ["/m:filter[name='a']", "/m:filter[name='b']"]],
])("a new soft reference is followed from each interface that may have the address %s", (address, paths) => {
  const earlier = { userLeafs: [], softReferences: [] };
  expect(texts(addedManagementPaths(tree, address, earlier, { ...earlier, softReferences }))).toEqual(paths);
});

test("a control-plane filter covers the access list that it names", () => {
  expect(texts(controlPlaneFilters({ quirks: { softReferences } }, tree))).toEqual([
    "/m:filter[name='b']",
    "/m:system/control-plane-traffic",
  ]);
});

const ports = (e0, e1) =>
  jsonTree(schema, {
    "m:interface": [
      { name: "e0", ip: "192.0.2.1/24", ...e0 },
      { name: "e1", ...e1 },
    ],
  });

test.each([
  ["an interface with an address", {}, ports({ filter: "a" }), ["/m:interface[name='e0']/filter"]],
  ["its description", {}, ports({ description: "uplink" }), []],
  ["an interface without one", {}, ports({}, { filter: "a" }), []],
  ["a device with a rollback timer", { lacksTimer: false }, ports({ filter: "a" }), []],
  ["a device on the worker's host", { address: "127.0.0.1" }, ports({ filter: "a" }), []],
])("with an unidentified address, the management access in a change to %s", (_, session, after, paths) => {
  const before = ports();
  const access = { address: "198.51.100.1", user: "", lacksTimer: true, ...session };
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  const input = { profile: standardProfile("restconf"), access, observed: { tree: before } };
  expect(texts(managementOf(input, after, operations).paths)).toEqual(paths);
});

test.each([
  ["a management service", { managementPaths: ["/m:ssh"] }],
  ["a user", { userLeafs: ["/m:vrf/m:name"] }],
])("at a loopback address, a device that shows %s is behind a tunnel", (_, settings) => {
  const [before, after] = ["a", "b"].map((filter) =>
    jsonTree(schema, {
      "m:interface": [{ name: "e0", ip: "192.0.2.1/24", filter }],
      "m:vrf": [{ name: "default" }],
      "m:ssh": { filter: "c" },
    }),
  );
  const access = { address: "127.0.0.1", user: "", lacksTimer: true };
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  const input = { profile: { ...standardProfile("restconf"), ...settings }, access, observed: { tree: before } };
  expect(texts(managementOf(input, after, operations).paths)).toContain("/m:interface[name='e0']/filter");
});

test("behind NAT, a management port with DHCP is management access", () => {
  const module = `module openconfig-interfaces { namespace "urn:oc"; prefix oc;
    container interfaces { list interface { key name; leaf name { type string; } leaf mtu { type uint16; } } } }`;
  const sources = [{ name: "openconfig-interfaces", text: module }];
  const eos = valueOf(compileYang(sources, { implement: "all", features: "all" }));
  const [before, after] = [1500, 9000].map((mtu) =>
    jsonTree(eos, {
      "openconfig-interfaces:interfaces": { interface: ["Ethernet1", "Management1"].map((name) => ({ name, mtu })) },
    }),
  );
  const access = { address: "198.51.100.1", user: "", lacksTimer: true };
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  const input = { profile: standardProfile("restconf"), access, observed: { tree: before } };
  expect(texts(managementOf(input, after, operations).paths)).toEqual([
    "/openconfig-interfaces:interfaces/interface[name='Management1']/mtu",
  ]);
});

/** The modules are ours: they have only the names and paths of Junos and IOS-XE. */
import { expect, test } from "vitest";
import { formatInstancePath } from "../../../model/path.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { controlPlaneFilters, managementOf } from "../../../plan/section/management-access.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";

const named = (list, body = "", key = "name") => `list ${list} { key ${key}; leaf ${key} { type string; } ${body} }`;
const text = `module m { namespace "urn:m"; prefix m;
  container configuration {
    container interfaces { ${named("interface", named("unit", "container family { container inet { container filter { leaf input { type string; } } } }"))} }
    ${named("filter", "leaf sources { type string; }")} ${named("prefix-list")} }
  container native {
    ${named("interface", `leaf ip { type string; } container source { container template { ${named("template-name")} } }`)}
    container template { ${named("template_details")} } } }`;
const schema = valueOf(compileYang([{ name: "m", text }], { implement: "all", features: "all" }));
const texts = (paths) => [...new Set(paths.map((path) => formatInstancePath(path)))].sort();

test("the filter of lo0 on Junos is a control-plane filter, with its prefix lists", () => {
  const port = (name, input) => ({ name, unit: [{ name: "0", family: { inet: { filter: { input } } } }] });
  const tree = jsonTree(schema, {
    "m:configuration": {
      interfaces: { interface: [port("lo0", "protect"), port("ge-0/0/0", "edge")] },
      filter: [{ name: "protect", sources: "noc" }, { name: "edge" }],
      "prefix-list": [{ name: "noc" }, { name: "customers" }],
    },
  });
  const softReferences = [
    { from: "/configuration/interfaces/interface/unit/family/inet/filter/input", to: "/configuration/filter/name" },
    { from: "/configuration/filter/sources", to: "/configuration/prefix-list/name" },
  ];
  expect(texts(controlPlaneFilters({ quirks: { softReferences } }, tree))).toEqual([
    "/m:configuration/filter[name='protect']",
    "/m:configuration/interfaces/interface[name='lo0']/unit[name='0']/family/inet/filter",
    "/m:configuration/prefix-list[name='noc']",
  ]);
});

test("the template of the management interface on IOS-XE is management access", () => {
  const port = (name, ip, template) => ({ name, ip, source: { template: { "template-name": [{ name: template }] } } });
  const tree = jsonTree(schema, {
    "m:native": {
      interface: [port("1", "192.0.2.1", "uplink"), port("2", "198.51.100.1", "desk")],
      template: { template_details: [{ name: "uplink" }, { name: "desk" }] },
    },
  });
  const input = { profile: standardProfile("netconf"), access: { address: "192.0.2.1", user: "" }, observed: { tree } };
  expect(texts(managementOf(input, tree).paths)).toEqual([
    "/m:native/interface[name='1']",
    "/m:native/template/template_details[name='uplink']",
  ]);
});

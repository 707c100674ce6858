import { expect, it } from "vitest";
import { folderOfTexts } from "../../../../activities/device/contact/module-folder.ts";
import { resolveModules } from "../../../../activities/device/contact/resolve-modules.ts";
import type { ModuleSelection } from "../../../../contract/module-documents.ts";
import { outlineModule } from "../../../../model/module-outline.ts";
import type { AdvertisedModule } from "../../../../providers/capability.ts";

const yang = (name: string, body = "container c;"): string =>
  `module ${name} { namespace "urn:${name}"; prefix p; ${body} }`;
const FAN = yang("fan", "import units { prefix u; } include fan-part; feature turbo; container fan;");
const PART = "submodule fan-part { belongs-to fan { prefix p; } feature quiet; }";
const UNITS = yang("units", "typedef rpm { type uint16; }");
const OTHER_PLATFORM = yang("fanless", "import fan { prefix f; } deviation /f:fan { deviate not-supported; }");
const FOLDER = [FAN, PART, UNITS, OTHER_PLATFORM];

interface Given {
  readonly served?: readonly string[];
  readonly folder?: readonly string[];
  readonly selection?: ModuleSelection;
}

async function resolve(
  advertised: readonly Omit<AdvertisedModule, "role">[],
  { served = [], folder = FOLDER, selection = {} }: Given = {},
) {
  const { modules, warnings } = await resolveModules({
    advertised: advertised.map((module) => ({ ...module, role: "implement" })),
    fetch: ({ name }) => Promise.resolve(served.find((text) => outlineModule(text)?.name === name)),
    folder: folderOfTexts(folder.map((text) => ({ name: "file", text }))),
    selection,
  });
  return {
    modules,
    warnings,
    lines: modules.map(({ name, role, source, features }) => [name, role, source, ...features].join(" ")),
  };
}

it("case 105, case 141: the folder gives texts, the device says which modules and features hold", async () => {
  const { lines } = await resolve([{ name: "fan", features: ["turbo"] }]);
  expect(lines).toEqual(["fan implement folder turbo", "fan-part submodule folder", "units import folder"]);
});

it("implements a module that is advertised only as a deviation", async () => {
  expect((await resolve([{ name: "fan", deviations: ["fanless"] }])).lines).toContain("fanless implement folder");
});

it.each([
  [undefined, undefined, ["quiet", "turbo"]],
  [undefined, { fan: [] }, []],
  [[], undefined, []],
  [[], { fan: ["quiet"] }, ["quiet"]],
  [["turbo"], { fan: ["quiet"] }, ["turbo"]],
])("case 141: advertised features %j and --features %j give %j", async (features, named, expected) => {
  const { modules } = await resolve([{ name: "fan", features }], { selection: { features: named } });
  expect(modules[0]?.features).toEqual(expected);
});

it("case 140: a submodule in the hello is a submodule, and its features are its module's", async () => {
  const { lines } = await resolve([
    { name: "fan", features: [] },
    { name: "fan-part", features: ["quiet"] },
  ]);
  expect(lines.slice(0, 2)).toEqual(["fan implement folder quiet", "fan-part submodule folder"]);
});

it("takes from the folder only what the device does not serve, unless the folder is preferred", async () => {
  const sources = async (selection: ModuleSelection) =>
    (await resolve([{ name: "fan" }], { served: [FAN, PART], selection })).modules.map(({ source }) => source);
  expect(await sources({})).toEqual(["device", "device", "folder"]);
  expect(await sources({ preferFolder: true })).toEqual(["folder", "folder", "folder"]);
});

it("case 105: a silent device gets the whole folder with a warning, or what --module names", async () => {
  const whole = await resolve([{ name: "ietf-netconf" }]);
  expect(whole.lines).toContain("fanless implement folder");
  expect(whole.warnings).toEqual([expect.stringMatching(/deviations such as fanless.*--module/)]);
  const named = await resolve([], { selection: { implement: ["fan"] } });
  expect(named.modules.map(({ name }) => name)).toEqual(["fan", "fan-part", "units"]);
});

it.each([
  [{ revision: "2021-01-01" }, "2021-01-01", 0],
  [{ version: "1.2.0" }, "2022-01-01", 0],
  [{ revision: "2021-06-01" }, "2022-01-01", 1],
  [{ version: "9.0.0" }, "2023-01-01", 1],
  [{}, "2023-01-01", 0],
])("for %j selects revision %s with %i warnings", async (wanted, revision, count) => {
  const folder = ["1", "3", "2"].map((n) =>
    yang("psu", `x:openconfig-version "1.${n}.0"; revision 202${n}-01-01; container c;`),
  );
  const { modules, warnings } = await resolve([{ name: "psu", ...wanted }], { folder });
  expect(modules).toMatchObject([{ revision }]);
  expect(warnings).toHaveLength(count);
});

it.each([
  [{ implement: ["fna"] }, "--module fna"],
  [{ features: { fna: [] } }, "no module fna"],
  [{ features: { fan: ["trubo"] } }, "no feature trubo"],
])("refuses the selection %j", async (selection, message) => {
  await expect(resolve([{ name: "fan" }], { selection })).rejects.toThrow(message);
});

it("outlines a module whose strings and comments look like statements", () => {
  const text = `\uFEFF/* module x { */ module "f" + 'an' {\r\n namespace http://example.com/fan; // feature no;
    description "} feature \\"no\\"; {"; import units { revision-date '2020-01-01'; }
    revision 2019-01-01; revision "2024-01-01" { description 'a "'; } feature/* c */ yes// c
    ; grouping g { leaf feature; } }`;
  expect(outlineModule(text)).toMatchObject({
    name: "fan",
    revision: "2024-01-01",
    features: ["yes"],
    dependencies: [{ name: "units", revision: "2020-01-01" }],
    hasData: false,
  });
  expect(outlineModule("<html>not found</html>")).toBeUndefined();
});

/** Device profiles as files: read, refused and warned of with their place; the published JSON Schema says the same. */
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import { describe, expect, test } from "vitest";
import { jsonData, readYaml } from "../../../codec/yaml/read-yaml.ts";
import { type Diagnostic, formatPlace } from "../../../model/diagnostic.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import {
  checkProfilePaths,
  deviceProfileJsonSchema,
  readProfileFile,
} from "../../../plan/device/profile/profile-file.ts";
import { valueOf } from "../../support/results.ts";
import { boxSchema } from "./device-model.ts";

const root = new URL("../../../", import.meta.url);
const schemaFile = new URL("docs/schemas/device-profile.schema.json", root);
if (process.env["UPDATE_GOLDEN"] === "1")
  writeFileSync(schemaFile, `${JSON.stringify(deviceProfileJsonSchema(), null, 2)}\n`);
const published = JSON.parse(readFileSync(schemaFile, "utf8")) as object;
const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(published);

const BASE = "kind: device-profile\nname: acme\n";

/** `line:column code` of each finding. */
function places(diagnostics: readonly Diagnostic[]): readonly string[] {
  return diagnostics.map((each) => `${each.places.map(formatPlace).join().replace(/^\w+:/u, "")} ${each.code}`);
}
function refusals(text: string): readonly string[] {
  const read = readProfileFile("f", text);
  return read.kind === "error" ? places(read.diagnostics) : [];
}

test("the published schema is the one of the code", () => {
  expect(published).toEqual(JSON.parse(JSON.stringify(deviceProfileJsonSchema())));
});

test("the examples are read, and fit the modules of the examples", () => {
  const folder = new URL("examples/yang/", root);
  const sources = readdirSync(folder).map((name) => ({ name, text: readFileSync(new URL(name, folder), "utf8") }));
  const schema = valueOf(compileYang(sources, { implement: "all", features: "all" }));
  const names = readdirSync(new URL("examples/profiles/", root));
  expect(names).not.toEqual([]);
  for (const name of names) {
    const text = readFileSync(new URL(`examples/profiles/${name}`, root), "utf8");
    expect(checkProfilePaths(valueOf(readProfileFile(name, text)), schema)).toEqual([]);
  }
});

test("paths get the module at every step, names of numbers become texts", () => {
  const { provider, quirks, settings } = valueOf(
    readProfileFile(
      "f",
      `${BASE}unknownNodes: warn
sameValues: [{path: /box:box/acl/rule/port, names: {www: 80}}]
undeletable: ["/box:box/vlan[id=\\"it's\\"]/x:name"]
`,
    ),
  );
  expect({ provider, settings, quirks }).toEqual({
    provider: "netconf",
    settings: { unknownNodes: "warn" },
    quirks: {
      sameValues: [{ path: "/box:box/box:acl/box:rule/box:port", names: { www: "80" } }],
      undeletable: ["/box:box/box:vlan[id='it''s']/x:name"],
    },
  });
});

describe("what is wrong is refused where it stands, by the reader and by the schema", () => {
  test.each([
    ["an unknown member", "deviceMaid: []", "3:1"],
    ["a word that is none", "validation: maybe", "3:13"],
    ["a list that is none", "reserved: /a:b", "3:11"],
    ["a path without module", "deviceMade: [/box/uid]", "3:14"],
    ["a predicate in a schema path", "sessionReset:\n  - \"/a:b[c='1']\"", "4:5"],
    ["an unknown way to return a secret", "secrets: [{path: /a:b, returned: hashed}]", "3:34"],
    ["a member of a rule", "sameValues:\n  - {path: /a:b, blanks: ends}", "4:18"],
    ["upper case", "extends: Generic", "3:10"],
  ])("%s", (_, line, place) => {
    const text = `${BASE}${line}\n`;
    expect(refusals(text).map((each) => each.split(" ")[0])).toContain(place);
    expect(valueOf(readYaml("f", text)).map((document) => validate(jsonData(document)))).toEqual([false]);
  });

  test("a secret without a place, and with two", () => {
    expect(refusals(`${BASE}secrets: [{returned: opaque}]`)).toEqual(["3:11 profile-field"]);
    const two = "secrets: [{path: /a:b, extension: 'a:b', returned: opaque}]";
    expect(refusals(`${BASE}${two}`)).toEqual(["3:11 profile-field"]);
  });

  test("two documents, and what is no YAML", () => {
    expect(refusals(`${BASE}---\n${BASE}`)).toEqual(["4:1 profile-field"]);
    expect(refusals(`${BASE}name: again\n`)).toEqual(["3:1 yaml-duplicate-key"]);
  });
});

test("paths that a device's modules do not have are warned of; modules that it lacks say nothing", () => {
  const file = valueOf(
    readProfileFile(
      "f",
      `${BASE}deviceMade: [/box:box/user/uid, /box:box/user/gid, /other:thing/x]
undeletable: ["/box:box/vlan[number='1']", "/box:box/vlan[id='1']"]
sameValues: [{path: /box:box/vlan/id}]
prunedWhenEmpty: [/box:box/acl, /box:box/banner]
`,
    ),
  );
  expect([...places(checkProfilePaths(file, boxSchema))].sort()).toEqual([
    "3:33 profile-path",
    "4:15 profile-path",
    "5:21 profile-path",
    "6:33 profile-path",
  ]);
});

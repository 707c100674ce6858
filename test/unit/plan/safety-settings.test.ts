import { describe, expect, test } from "vitest";
import { requireSafetySettings } from "../../../activities/device/safety-settings.ts";
import { keysOf } from "../../../model/paths/path-pattern.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { nodePatternOf, qualifiedPath } from "../../../plan/device/profile/node-patterns.ts";
import { unusableSettings } from "../../../plan/device/profile/path-settings.ts";
import { profileCatalog } from "../../../plan/device/profile/profile-catalog.ts";
import { readProfileFile } from "../../../plan/device/profile/profile-file.ts";
import { resolveProfiles } from "../../../plan/device/profile/profile-resolution.ts";
import { readBuiltInProfiles } from "../../../runtime/built-in-profiles.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { BUILT_IN_PROFILES, YANG_MANAGEMENT_PATHS, expectGuarded, impactsOf } from "../../support/management-paths.ts";
import { valueOf } from "../../support/results.ts";

const { vendors } = profileCatalog(await readBuiltInProfiles());

function compiled(bodies: Record<string, string>) {
  const sources = Object.entries(bodies).map(([name, body]) => ({
    name,
    text: `module ${name} { yang-version 1.1; namespace "urn:${name}"; prefix ${name}; ${body} }`,
  }));
  return valueOf(compileYang(sources, { implement: "all", features: "all" }));
}

function profileOf(fields: object) {
  const file = valueOf(readProfileFile("own.json", JSON.stringify({ kind: "device-profile", name: "own", ...fields })));
  return valueOf(resolveProfiles([file], vendors))[0].profile;
}

const schema = compiled({
  m: `feature small; leaf telnet { if-feature "not small"; type empty; } leaf uptime { config false; type string; }
    leaf-list allow { type string; }
    list line { key "kind id"; leaf kind { type string; } leaf id { type uint8; }
      leaf input { type string; } leaf note { type string; } }`,
  "openconfig-system": "container system { leaf hostname { type string; } }",
});

describe("a management path", () => {
  const vty = (leafs = {}) => ({ "m:line": [{ kind: "vty", id: 1, ...leafs }] });
  test.for([
    ["/m:line", vty(), vty({ note: "x" }), "management-path"],
    ["/m:line", {}, vty(), "management-path"],
    ["/m:line", vty(), {}, "management-path"],
    ["/m:line/input", vty(), vty({ input: "none" }), "management-path"],
    ["/m:line/input", vty({ input: "ssh" }), {}, "management-path"],
    ["/m:line/input", vty(), vty({ note: "x" }), "ordinary"],
    ["/m:line[kind='vty']", vty(), vty({ note: "x" }), "management-path"],
    ["/m:line[id='1'][kind='vty']", vty(), vty({ note: "x" }), "management-path"],
    ["/m:line[kind='aux']", vty(), vty({ note: "x" }), "ordinary"],
    ["/m:allow", {}, { "m:allow": ["a"] }, "management-path"],
    ["/m:allow[.='a']", { "m:allow": ["a"] }, {}, "management-path"],
    ["/m:allow[.='a']", {}, { "m:allow": ["b"] }, "ordinary"],
    ["/", {}, vty(), "management-path"],
  ])("%s makes %j to %j %s", ([path, before, after, impact]) => {
    expect(impactsOf([path], jsonTree(schema, before), jsonTree(schema, after))).toEqual([impact]);
  });
});

describe("each built-in management path marks a change below it", () => {
  /** Modules that have only this path. Each step without keys is a `kind`. `test/vendors` has the published ones. */
  function modulesFor(path: string, kind: "list" | "container") {
    const pattern = nodePatternOf(path);
    const bodies: Record<string, string> = {};
    for (const [at, segment] of pattern.entries()) {
      const key = keysOf(segment)[0]?.name ?? (kind === "list" ? "id" : undefined);
      const head = key
        ? `list ${segment.name} { key ${key}; leaf ${key} { type string; }`
        : `container ${segment.name} {`;
      const node = `${head} leaf setting { type string; } }`;
      bodies[segment.module] ??= Object.keys(bodies)
        .map((name) => `import ${name} { prefix ${name}; }`)
        .join(" ");
      bodies[segment.module] += at === 0 ? node : ` augment "${qualifiedPath(pattern.slice(0, at))}" { ${node} }`;
    }
    return compiled(bodies);
  }

  test.for(YANG_MANAGEMENT_PATHS)("%s, through containers or lists", (path) => {
    expectGuarded(modulesFor(path, "container"), path);
    expectGuarded(modulesFor(path, "list"), path);
  });

  test.for(BUILT_IN_PROFILES.filter(({ dialect }) => dialect).map(({ name }) => name))(
    "in the dialect %s",
    async (name) => {
      const model = await cliModel(name);
      expect(unusableSettings(model.profile, model.schema)).toEqual([]);
      for (const path of model.profile.managementPaths) expectGuarded(model.schema, path);
    },
  );
});

test.for([
  ["change", { managementPaths: ["/line"] }, "needs its module"],
  ["change", { managementPaths: ["/m:line[kind="] }, 'cannot use "/m:line[kind=" in managementPaths'],
  ["change", { managementPaths: ["/m:line[1]"] }, "not by its position"],
  ["change", { managementPaths: ["/m:lines"] }, "no m:lines at the top"],
  ["change", { managementPaths: ["/m:line[name='vty']"] }, "line has no key name"],
  ["change", { managementPaths: ["/m:line[id='one']"] }, "not a value of id"],
  ["change", { managementPaths: ["/m:line[id='01']"] }, 'write "01" as "1"'],
  ["change", { managementPaths: ["/m:line/id"] }, "name its list"],
  ["change", { managementPaths: ["/m:uptime"] }, "state data"],
  ["change", { userLeafs: ["/m:line"] }, "not a leaf"],
  ["change", { sessionReset: ["/m:line/inptu"] }, "in sessionReset"],
  ["change", { wholeDevice: ["/m:line/input/x"] }, "in wholeDevice"],
  ["change", { reserved: ["/m:line[id='01']"] }, "in reserved"],
  ["change", { undeletable: ["/m:line[name='a']"] }, "in undeletable"],
  ["change", { deviceMade: ["/m:line/uid"] }, "in deviceMade"],
  ["change", { softReferences: [{ from: "/m:line", to: "/m:allow" }] }, "in softReferences"],
  ["read", { secrets: [{ path: "/m:line", returned: "opaque" }] }, "in secrets"],
  ["read", { volatile: [{ path: "/m:line", without: "inptu" }] }, "every entry would count as state"],
  ["read", { volatile: [{ path: "/m:line", keys: { name: "*" } }] }, "no key name"],
])("a %s is refused with %j", async ([work, fields, says]) => {
  await expect(requireSafetySettings(work, profileOf(fields), schema)).rejects.toThrow(says);
});

test.for([
  ["a module that the device lacks", "change", { managementPaths: ["/other:ssh", "/m:line/other:ssh"] }],
  ["a feature that the device lacks", "change", { managementPaths: ["/m:telnet"] }],
  ["a built-in path that this release lacks", "change", { extends: "cisco-nxos-openconfig" }],
  ["a wrong management path", "read", { managementPaths: ["/m:lines"] }],
  ["a secret that is encrypted all the same", "read", { secrets: [{ path: "/m:allow", returned: "opaque" }] }],
  ["a wrong exception to the secrets", "read", { secrets: [{ path: "/m:lines", returned: "clear" }] }],
])("%s does not stop a %s", async ([, work, fields]) => {
  await expect(requireSafetySettings(work, profileOf(fields), schema)).resolves.toBeUndefined();
});

test("module prefixes are inherited, and hold for the paths in rules", () => {
  const path = "/junos-conf-root:configuration";
  const profile = profileOf({
    extends: "juniper-junos",
    managementPaths: [path],
    secrets: [{ path, returned: "stable" }],
  });
  expect(profile.managementPaths).toContain("/junos-qfx-conf-root:configuration");
  expect(profile.quirks.secrets).toContainEqual({ path: "/junos-qfx-conf-root:configuration", returned: "stable" });
});

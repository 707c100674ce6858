/** Offline commands on a folder with a vendor's mistakes, and `--capabilities`. */
import { expect, test } from "vitest";
import { offlineLab } from "../../support/offline-lab.ts";
import { moduleText } from "../../support/yang-rules/rule.ts";

const lab = offlineLab();
lab.write(
  "vendor/a.yang",
  Buffer.from(moduleText("a", "description 'caf\u00e9'; v:x; leaf host { type string; }"), "latin1"),
);
lab.write("vendor/b.yang", Buffer.from(`\uFEFF${moduleText("b", "leaf mtu { type uint16; }")}`, "utf16le"));
lab.write("vendor/cut.yang", moduleText("cut", "container c {"));
lab.write("vendor/old/a.yang", moduleText("a", ""));
lab.write("data.json", '{"a:host":"r1","b:mtu":9000}');
lab.write("set/a.yang", moduleText("a", "feature f; feature g; leaf x { type int8; }"));
lab.write("set/d.yang", moduleText("d", "import a { prefix a; } deviation /a:x { deviate not-supported; }"));
lab.write("set/other.yang", moduleText("other", "leaf y { type int8; }"));

test("case 104: only yang check refuses a folder with mistakes, duplicates and other encodings", async () => {
  const validated = await lab.run(["validate", "--yang", "vendor", "data.json"]);
  expect(validated).toMatchObject({ code: 0, out: "data.json: valid\n" });
  expect(validated.err).toContain("cut is set aside");
  expect((await lab.run(["yang", "tree", "vendor", "a"])).out).toContain("host");
  expect((await lab.run(["yang", "check", "vendor"])).code).toBe(1);
  const listed = await lab.run(["yang", "check", "vendor", "--tolerant"]);
  expect(listed.code).toBe(0);
  expect(listed.err).toMatch(/a\.yang:2:\d+: warning: .*unknown-prefix/);
});

test.each(["typo", "cut", "b@2001-01-01"])("--module %s is an error", async (name) => {
  const { code, err } = await lab.run(["validate", "--yang", "vendor", "--module", "a", "--module", name, "data.json"]);
  expect(code).toBe(1);
  expect(err).toContain(`module ${name} is missing or unusable`);
});

test("an edited module or another feature selection is compiled again", async () => {
  lab.write("x.json", '{"m:x":1}');
  const argv = ["validate", "--yang", "edited", "x.json"];
  lab.write("edited/m.yang", moduleText("m", "feature f; leaf x { if-feature f; type int8; }"));
  expect((await lab.run([...argv, "--features", "m:f"])).code).toBe(0);
  expect((await lab.run([...argv, "--features", "m:"])).code).toBe(1);
  lab.write("edited/m.yang", moduleText("m", "feature f; leaf y { if-feature f; type int8; }"));
  expect((await lab.run([...argv, "--features", "m:f"])).code).toBe(1);
});

test.each([
  [
    "hello",
    "<?xml version='1.0' encoding='ASCII'?><hello><capabilities><capability>urn:t:a?module=a&amp;features=g&amp;deviations=d</capability></capabilities></hello>]]>]]>\n",
  ],
  [
    "XML library",
    '<rpc-reply><data><modules-state xmlns="urn:ietf:params:xml:ns:yang:ietf-yang-library"><module><name>a</name><feature>g</feature><deviation><name>d</name></deviation></module></modules-state></data></rpc-reply>',
  ],
  [
    "JSON library",
    '{"ietf-yang-library:yang-library":{"module-set":[{"name":"s","module":[{"name":"a","feature":["g"],"deviation":["d"]}],"import-only-module":[{"name":"other"}]}]}}',
  ],
])("case 110: a saved %s selects modules, features and deviations", async (_form, text) => {
  lab.write("saved", text);
  const { out } = await lab.run(["yang", "check", "set", "--capabilities", "saved", "--json"]);
  expect(JSON.parse(out)).toMatchObject({ modules: [{ name: "a", features: ["g"] }, { name: "d" }], nodes: 0 });
});

test.each(["", "{", "<hello>", "<hello/>", "{}"])("--capabilities refuses %j", async (text) => {
  lab.write("saved", text);
  const { code, err } = await lab.run(["yang", "check", "set", "--capabilities", "saved"]);
  expect(code).not.toBe(0);
  expect(err).toContain("--capabilities: saved");
});

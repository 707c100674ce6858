/** SR Linux's modules hang on features, negated ones too, so "all features" describes no device. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { discoverModules } from "../../../activities/device/contact/discover-modules.ts";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { compileModules } from "../../../simulator/create-device.ts";
import { runInProcess } from "../../support/run-cli.ts";

const TEXTS = {
  "srl_nokia-extensions": "extension if-feature { argument expression; }",
  "srl_nokia-features": "feature bfd; feature platform-imgmt; feature platform-vsrl;",
  "srl_nokia-system": `import srl_nokia-features { prefix f; } import srl_nokia-extensions { prefix e; }
    container system { leaf interval { if-feature f:bfd; type uint32;
      must ". >= 1000" { e:if-feature "f:platform-vsrl"; } must ". >= 10" { e:if-feature "not(f:platform-vsrl)"; } } }`,
  "srl_nokia-logging": `import srl_nokia-features { prefix f; } import srl_nokia-system { prefix s; }
    augment /s:system { container logging { if-feature "not f:platform-imgmt"; leaf server { type string; } } }`,
};
const modules = Object.entries(TEXTS).map(([name, body]) => ({
  name,
  text: `module ${name} { yang-version 1.1; namespace "urn:nokia.com:srlinux:${name}"; prefix own; ${body} }`,
}));
const folder = mkdtempSync(join(tmpdir(), "features-"));
afterAll(() => rmSync(folder, { recursive: true }));
for (const { name, text } of modules) writeFileSync(join(folder, `${name}.yang`), text);
const saved = join(folder, "leaf.json");
writeFileSync(saved, '{"system": {"logging": {"server": "a"}}}');

test("a file that names no features is read as an ordinary switch", async () => {
  const { out } = await runInProcess(["convert", "--yang", folder, "--to", "cli", saved], {});
  expect(out).toBe("set / system logging server a\n");
});

test("a node that a feature removes is reported with the feature and the option", async () => {
  const options = ["--profile", "nokia-srlinux", "--features", "srl_nokia-features:platform-imgmt"];
  const { err } = await runInProcess(["convert", "--yang", folder, ...options, "--to", "cli", saved], {});
  expect(err).toMatch(/left out: removed by if-feature "not f:platform-imgmt".*--features/su);
});

test("the simulator applies a must only on the platforms that its extension names", () => {
  const musts = (features?: Record<string, string[]>) =>
    compileModules({ name: "s", modules, family: "nokia-srlinux", features })
      .roots.get("srl_nokia-system:system")
      .children.get("srl_nokia-system:interval")
      .musts.map(({ expression }) => expression.text);
  expect(musts()).toEqual([". >= 10"]);
  expect(musts({ "srl_nokia-features": ["bfd", "platform-vsrl"] })).toEqual([". >= 1000"]);
});

test("a new device that names no features is an ordinary switch, and a known one keeps its features", async () => {
  const profile = await loadProfile("nokia-srlinux-gnmi");
  const featuresAfter = async (recorded?: string[]) => {
    const stored = { format: "tenure-module-set/1", modules: [{ name: "srl_nokia-features", features: recorded }] };
    const fetch = async (wanted) => modules.find(({ name }) => name === wanted.name)?.text;
    const stores = { read: async () => JSON.stringify(stored), downloads: { open: async () => ({ fetch }) } };
    const list = { modules: modules.map(({ name }) => ({ name, role: "implement" })) };
    const identified = { profile, list, connection: { announcement: [] }, device: { moduleSet: recorded && "digest" } };
    const { schema } = await discoverModules(stores, { previous: recorded && { change: "selection" } }, identified);
    return schema.modules.get("srl_nokia-features").features;
  };
  expect(await featuresAfter()).toEqual(["bfd"]);
  const all = ["bfd", "platform-imgmt", "platform-vsrl"];
  expect(await featuresAfter(all)).toEqual(all);
});

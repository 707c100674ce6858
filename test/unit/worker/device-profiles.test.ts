/** Profiles that a person gave: read at the start, standing on others, chosen by what a device announces. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { chooseProfile } from "../../../providers/capability.ts";
import { netconfProvider } from "../../../providers/netconf/netconf-provider.ts";
import { ProviderRegistry } from "../../../providers/registry.ts";
import { readConfig } from "../../../worker/settings/config.ts";
import { readGivenProfiles } from "../../../worker/settings/device-profiles.ts";

const registry = new ProviderRegistry();
registry.register(netconfProvider);

/** The profiles of a data folder with these files; `config` is its `config.yaml`. */
async function given(files: Readonly<Record<string, string>>, config = "") {
  const folder = mkdtempSync(join(tmpdir(), "tenure-profiles-"));
  onTestFinished(() => {
    rmSync(folder, { recursive: true, force: true });
  });
  writeFileSync(join(folder, "config.yaml"), config);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, ".."), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return (await readGivenProfiles(folder, await readConfig(folder), registry)).profiles;
}

const profile = (name: string, more = ""): string => `kind: device-profile\nname: ${name}\n${more}`;

test("only the built-in profiles where there are no files", async () => {
  const { netconf = [] } = await given({});
  expect(netconf.map(({ name }) => name)).toContain("yuma-netconfd");
  expect(netconf.filter(({ builtIn }) => !builtIn)).toEqual([]);
});

test("a file hides the built-in profile of its name, and may extend it", async () => {
  const { netconf = [] } = await given({
    "profiles/a.yaml": profile("yuma-netconfd", "extends: yuma-netconfd\nlocks: [candidate]\n"),
  });
  const found = netconf.filter(({ name }) => name === "yuma-netconfd");
  expect(found).toMatchObject([{ validation: "test-then-set", locks: ["candidate"] }]);
  expect(found[0].builtIn).toBeUndefined();
});

test("a profile says what it says, and the one below it the rest; its own rules come first", async () => {
  const { netconf = [] } = await given(
    {
      "profiles/acme.yaml": profile("acme", "validation: none\nundeletable: [/a:b]\nannounces: [acme]\n"),
      "elsewhere/acme-2.yaml": profile("acme-2", "extends: acme\nstartup: copy-after-confirm\nundeletable: [/a:c]\n"),
      "profiles/README.md": "no profile",
    },
    "profiles: [elsewhere/acme-2.yaml]\n",
  );
  const [general] = netconfProvider.profiles;
  expect(netconf.filter(({ builtIn }) => !builtIn).map(({ name }) => name)).toEqual(["acme", "acme-2"]);
  expect(netconf[1]).toEqual({
    ...general,
    ...{ name: "acme-2", announces: [], validation: "none", startup: "copy-after-confirm" },
    quirks: { ...general.quirks, undeletable: ["/a:c", "/a:b"] },
  });
});

describe("everything that is wrong stops the start, with its place", () => {
  test.each([
    ["another provider", { "profiles/a.yaml": profile("a", "provider: pigeon\n") }, /a\.yaml:3:11: no provider pigeon/],
    [
      "an unknown base",
      { "profiles/a.yaml": profile("a", "extends: b\n") },
      /a\.yaml:3:10: no profile b; known: .*yuma/,
    ],
    ["a name that is taken", { "profiles/a.yaml": profile("netconf-generic") }, /a\.yaml:2:7: there are two/],
    [
      "a circle",
      { "profiles/a.yaml": profile("a", "extends: b\n"), "profiles/b.yaml": profile("b", "extends: a\n") },
      /a\.yaml:3:10: [^]*b\.yaml:3:10: /,
    ],
    [
      "an option that the provider lacks",
      { "profiles/a.yaml": profile("a", "options: {x: 1}\n") },
      /a\.yaml:3:1: options/,
    ],
    ["a field", { "profiles/a.yaml": profile("a", "reserved: 7\n") }, /a\.yaml:3:11: /],
  ])("%s", async (_, files, message) => {
    await expect(given(files)).rejects.toThrow(message);
  });
  test("a file that is not there names the setting", async () => {
    await expect(given({}, "profiles: [lost.yaml]\n")).rejects.toThrow(/config\.yaml: profiles: .*lost\.yaml/);
  });
});

test("a device gets the profile with the longest text that it announces, and the general one where none fits", async () => {
  const { netconf = [] } = await given({
    "profiles/a.yaml": profile("a", "announces: ['http://acme.example/']\n"),
    "profiles/b.yaml": profile("b", "announces: ['http://acme.example/os', 'module=yuma']\n"),
  });
  const chosen = (...announced: readonly string[]) => {
    const found = chooseProfile(netconfProvider, netconf, announced);
    return [found.profile.name, found.announced];
  };
  expect(chosen("urn:x", "http://acme.example/switch?module=m")).toEqual(["a", "http://acme.example/"]);
  expect(chosen("http://acme.example/os?module=m")).toEqual(["b", "http://acme.example/os"]);
  // Of equal texts the one that somebody gave.
  expect(chosen("urn:y?module=yuma-types")).toEqual(["b", "module=yuma"]);
  expect(chosen("http://netconfcentral.org/ns/yuma-app")).toEqual([
    "yuma-netconfd",
    "http://netconfcentral.org/ns/yuma",
  ]);
  expect(chosen("urn:x")).toEqual(["netconf-generic", undefined]);
});

/** Secrets that no profile marks reach neither the files nor the notes of a pull. */
import { expect, test } from "vitest";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import type { Inconsistency } from "../../../../services/desired-state.ts";
import { overrideText } from "../../../../services/pull/changes/override-text.ts";
import { writtenData } from "../../../../services/pull/data/document-data.ts";
import { LiteralSecrets } from "../../../../services/pull/files/literal-secrets.ts";
import { shownPath } from "../../../../services/pull/public-text.ts";
import { pullInMemory } from "../../../support/pull/pull-in-memory.ts";
import { ResourceLab } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const VENDOR = `module vendor { yang-version 1.1; namespace "urn:test:vendor"; prefix v;
  container archive {
    leaf url { type string; }
    leaf md5 { type string; }
    leaf key { type enumeration { enum short; enum long; } }
  }
}`;
const SOURCES = [...SMALL_MODULES, { name: "vendor.yang", text: VENDOR }];
const SCHEMA = valueOf(compileYang(SOURCES, { implement: "all", features: "all" }));

const SECRETS = [
  ["url", "ftp://backup:hush@192.0.2.1/"],
  ["url", "$9$hush"],
  ["md5", "hush"],
];

const none = (): Promise<undefined> => Promise.resolve(undefined);

function native(leaf: string, value: string): string {
  return `kind: Native\nname: archive\ntargets: [r1]\nspec:\n  subtrees:\n    - { path: /archive/${leaf}, value: "${value}" }\n`;
}

/** The leaf's value in the last applied file, in the file and on the device. */
async function pulled(leaf: string, applied: string, file: string, device: string): ReturnType<typeof pullInMemory> {
  const lab = new ResourceLab(SCHEMA);
  await lab.put(native(leaf, applied));
  const running = new ResourceLab(SCHEMA);
  await running.configure({ [`/archive/${leaf}`]: device });
  lab.acceptOverrides(running);
  const filesWith = (value: string) => [{ name: "all.yaml", text: native(leaf, value) }];
  return pullInMemory(lab, filesWith(file), filesWith(applied));
}

test.each(SECRETS)("a document whose leaf %s becomes %s is named and not edited", async (leaf, secret) => {
  const result = await pulled(leaf, "old", "old", secret);
  expect(result).toMatchObject({ files: [], notes: [{ subject: "service archive" }] });
  expect(result.notes[0]!.message).toContain("may be a secret");
  expect(JSON.stringify(result)).not.toContain("hush");
});

test("an enumeration that is named like a secret is pulled", async () => {
  expect(await pulled("key", "short", "short", "long")).toMatchObject({
    notes: [],
    after: [{ text: native("key", "long") }],
  });
});

test("a conflict does not repeat the file's secret", async () => {
  const { notes } = await pulled("url", "old", "ftp://backup:hush@192.0.2.1/", "new");
  expect(notes).toMatchObject([{ reason: "conflict", message: expect.stringContaining("may be a secret") }]);
  expect(JSON.stringify(notes)).not.toContain("hush");
});

test.each(SECRETS)("an override of %s with %s is named without its value", (leaf, text) => {
  const override = { device: "r1", path: `/vendor:archive/${leaf}`, found: { kind: "plain", type: "string", text } };
  expect(overrideText([override as Inconsistency], String)).toBe(
    `r1 /archive/${leaf} has another value, which may be a secret`,
  );
});

test.each([
  ["/v:snmp/trap-group[name='hush']/version", "/snmp/trap-group/version"],
  ["/v:archive/site[url='ftp://backup:hush@192.0.2.1/']", "/archive/site"],
  ["/v:tags/tag[key='site']", "/tags/tag[key='site']"],
])("a note shows the path %s as %s", (path, shown) => {
  expect(shownPath(path)).toBe(shown);
});

test.each([
  ...SECRETS.map(([leaf, secret]) => [native(leaf!, secret!), true] as const),
  ["rules: [{ lines: enable secret 9 $9$hush }]", true],
  ["native: { junos: { authentication-key: hush } }", true],
  [native("url", "ftp://backup:${vars.word}@192.0.2.1/"), false],
  ["spec: { password: { secretRef: existing } }", false],
  [native("url", "ftp://192.0.2.1/"), false],
] as const)("whether a newer stored document has a secret: %j", async (text, isSecret) => {
  const secrets = new LiteralSecrets({ services: [], targetOf: none, searchEdits: none });
  const newer = { kind: "service", name: "archive", hidden: [] } as const;
  const desired = writtenData(text);
  expect(await secrets.isAddedBy({ name: "archive", file: {}, desired, newer })).toBe(isSecret);
  expect(await secrets.isAddedBy({ name: "archive", file: desired, desired, newer })).toBe(false);
});

test.each([
  [{ word: "new" }, { word: "old" }, ["word"], true],
  [{ word: "old", mtu: 1 }, { word: "old" }, ["word"], false],
  [{ word: { secretRef: "env:P" } }, {}, ["word"], false],
  [{ mtu: 1 }, {}, ["params"], true],
  [{ path: "/a", value: "new" }, {}, ["value"], true],
])("a hidden parameter in clear text counts unless the file has it: %j", async (desired, file, hidden, isSecret) => {
  const secrets = new LiteralSecrets({ services: [], targetOf: none, searchEdits: none });
  const newer = { kind: "service", name: "archive", hidden } as const;
  expect(await secrets.isAddedBy({ name: "archive", file, desired, newer })).toBe(isSecret);
});

test("a template's parameter is a secret if it is part of one on the device", async () => {
  const lab = new ResourceLab(SCHEMA);
  await lab.put(native("url", "ftp://backup:hush@192.0.2.1/"));
  const services = [...lab.state.services.values()];
  const targetOf = () => Promise.resolve(lab.discoveryTarget);
  const secrets = new LiteralSecrets({ services, targetOf, searchEdits: none });
  const isSecret = (word: string) => secrets.isAddedBy({ name: "archive", file: {}, desired: { params: { word } } });
  expect([await isSecret("hush"), await isSecret("other")]).toEqual([true, false]);
});

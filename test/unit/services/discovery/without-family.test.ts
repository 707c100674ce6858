/** Discovery on a device whose modules or dialect belong to no model family. */
import { expect, test } from "vitest";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { discoverDevice } from "../../../../services/discovery/discover-device.ts";
import { ResourceLab } from "../../../support/resources/lab.ts";
import { expectRebuild } from "../../../support/resources/rebuild.ts";
import { valueOf } from "../../../support/results.ts";

const MODULE = `module box { yang-version 1.1; namespace "urn:test:box"; prefix b;
  leaf label { type string; }
  list rule { key name; ordered-by user; leaf name { type string; } leaf action { type string; } }
  list zone { key name; leaf name { type string; } }
}`;
const schema = valueOf(compileYang([{ name: "box.yang", text: MODULE }], { implement: "all", features: "all" }));

async function box(): Promise<ResourceLab> {
  const lab = new ResourceLab(schema);
  await lab.configure({ "/label": "a", "/rule[name='z']/action": "deny", "/zone[name='in']": undefined });
  await lab.configure({ "/rule[name='a']/action": "permit", "/zone[name='out']": undefined });
  return lab;
}

test("each named entry gets a document, and an ordered list keeps its order in one", async () => {
  const lab = await box();
  const { findings, rebuilt, missing } = await expectRebuild(lab);
  expect(findings.proved.map(({ name }) => name).sort()).toEqual(["label", "rule", "zone in", "zone out"]);
  expect(missing).toEqual([]);
  expect(rebuilt.text()).toBe(lab.text());
  expect(rebuilt.text()).toMatch(/rule z.*\nrule a/u);
});

test("a read-only device gets no documents", async () => {
  const target = { ...(await box()).discoveryTarget, isReadOnly: true };
  const { proved, skipped } = await discoverDevice(target, { breathe: () => Promise.resolve() });
  expect(proved).toEqual([]);
  expect(skipped).toMatchObject([{ reason: "no-family", message: expect.stringContaining("read-only") }]);
});

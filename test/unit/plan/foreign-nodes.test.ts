import { expect, test } from "vitest";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { firstForeignNode } from "../../../plan/apply/foreign-nodes.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";

const text = `module m { namespace "urn:m"; prefix m;
  list port { key name; leaf name { type string; } leaf mtu { type uint16; } } }`;
const schema = valueOf(compileYang([{ name: "m", text }], { implement: "all", features: "all" }));
const tree = jsonTree(schema, {});
const PORT = "/m:port[name='e0']";
const VENDOR = `${PORT}/v:queue`;

const unknown = (content) => ({
  tree,
  unmanaged: [{ path: VENDOR, reason: "unknown-node" }],
  unmanagedContent: { texts: [{ path: VENDOR, text: content }] },
});
const inactive = (mtu) => ({
  tree,
  unmanaged: [{ path: PORT, reason: "deactivated" }],
  unmanagedContent: { texts: [], deactivated: jsonTree(schema, { "m:port": [{ name: "e0", mtu }] }) },
});

test.each([
  ["the same unknown node", unknown("1"), unknown("1"), [], undefined],
  ["an edit in an unknown node", unknown("1"), unknown("2"), [], VENDOR],
  ["the same, beside our own edit", unknown("1"), unknown("2"), [`${PORT}/mtu`], VENDOR],
  ["no unknown node any more", unknown("1"), { tree }, [], VENDOR],
  ["the same, below our own deletion", unknown("1"), { tree }, [PORT], undefined],
  ["the same deactivated node", inactive(1500), inactive(1500), [], undefined],
  ["an edit in a deactivated node", inactive(1500), inactive(9000), [], PORT],
])("a candidate with %s", (_, running, candidate, written, expected) => {
  expect(firstForeignNode(running, candidate, { quirks: { volatile: [] }, written: new Set(written) })).toBe(expected);
});

/** Equal desired state gives equal bytes, however it came together; and every goal has the published form. */
import { readFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { dataFromXml } from "../../../codec/xml/data-from-xml.ts";
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import { parseGoal, renderGoal } from "../../../codec/device-goal.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  childrenOf,
  hasChildren,
  isUserOrdered,
} from "../../../model/tree.ts";
import { arbitraryData } from "../../support/arbitrary-data.ts";
import { valueOf } from "../../support/results.ts";
import { outlineOf } from "../../support/tree-outline.ts";

const numRuns = Number(process.env["GOAL_RUNS"] ?? 150);
const reading = { unknown: "error", nodes: "config", defaultsMode: "explicit" } as const;

/** The same configuration with its nodes in another order, as far as order means nothing. */
function shuffled(children: Children, random: () => number): Children {
  const nodes = [...children.values()].map(
    (node): DataNode => (hasChildren(node) ? { ...node, children: shuffled(node.children, random) } : node),
  );
  const ordered = nodes.filter((node) => isUserOrdered(node.schema));
  const others = nodes.filter((node) => !isUserOrdered(node.schema));
  return childrenOf([
    ...others
      .map((node) => ({ node, at: random() }))
      .sort((a, b) => a.at - b.at)
      .map(({ node }) => node),
    ...ordered,
  ]);
}

function randomOf(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

describe("a goal file", () => {
  it("has the same bytes from XML, from JSON, from items, in any order of any of them", async () => {
    let fromXml = 0;
    await fc.assert(
      fc.property(arbitraryData({ origins: ["set"], opaque: "none" }), fc.integer(), (tree, seed) => {
        const goal = renderGoal(tree);
        const other: DataTree = { ...tree, roots: shuffled(tree.roots, randomOf(seed)) };
        expect(renderGoal(other)).toBe(goal);
        const json = formatJson(valueOf(dataToJson(other)), { layout: "indented" });
        expect(renderGoal(valueOf(dataFromJsonText(tree.schema, json, { ...reading, source: "t" })))).toBe(goal);
        const random = randomOf(seed);
        const items = itemsOf(other).map((item) => ({ item, at: random() }));
        const mixed = items.sort((a, b) => a.at - b.at).map(({ item }) => item);
        expect(renderGoal(valueOf(treeFromItems(tree.schema, mixed)))).toBe(goal);
        const read = dataFromXml(tree.schema, valueOf(dataToXml(other)), reading);
        // A few values of unions have another member's text once their names have prefixes: XML cannot carry them.
        if (read.kind !== "ok" || JSON.stringify(outlineOf(read.value)) !== JSON.stringify(outlineOf(tree))) return;
        fromXml += 1;
        expect(renderGoal(read.value)).toBe(goal);
      }),
      { numRuns },
    );
    expect(fromXml).toBeGreaterThan(numRuns * 0.9);
  });

  it("reads back to the same bytes", async () => {
    await fc.assert(
      fc.property(arbitraryData({ origins: ["set", "unknown", "default"], opaque: "xml" }), (tree) => {
        const goal = renderGoal(tree);
        expect(renderGoal(valueOf(parseGoal(tree.schema, goal)))).toBe(goal);
      }),
      { numRuns },
    );
  });
});

describe("the published schema of goal files", () => {
  const file = new URL("../../../docs/schemas/device-goal.schema.json", import.meta.url);
  const published = JSON.parse(readFileSync(file, "utf8")) as object;
  const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(published);

  it("accepts every goal", async () => {
    await fc.assert(
      fc.property(arbitraryData({ origins: ["set"], opaque: "xml" }), (tree) => {
        const goal = JSON.parse(renderGoal(tree)) as object;
        expect([validate(goal), validate.errors]).toEqual([true, null]);
      }),
      { numRuns },
    );
  });

  it.each([
    ["a secret", { "a:b": { password: { keyId: "k1", hmac: "00ff" } } }],
    ["a secret of a union", { "a:b": { keyId: "k1", hmac: "00ff", type: "string" } }],
    ["secrets of a leaf-list", { "a:b": [{ keyId: "k1", hmac: "00ff" }] }],
    ["opaque content", { "a:b": { encoding: "json", content: "1.5" } }],
    ["nothing", {}],
  ])("takes %s", (_, goal) => {
    expect(validate(goal)).toBe(true);
  });

  it.each([
    ["a list", []],
    ["a top-level name without its module", { b: 1 }],
    ["a name with two colons", { "a:b": { "c:d:e": 1 } }],
    ["an annotation", { "a:b": { c: 1, "@c": { "tenure:origin": "default" } } }],
    ["a fraction", { "a:b": { c: 1.5 } }],
    ["a number that should be a string", { "a:b": { c: 2 ** 32 } }],
    ["null", { "a:b": { c: null } }],
    ["null beside null", { "a:b": { c: [null, null] } }],
    ["an empty list", { "a:b": { c: [] } }],
  ])("refuses %s", (_, goal) => {
    expect(validate(goal)).toBe(false);
  });
});

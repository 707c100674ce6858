/** The content writer against the general JSON writer and reader. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { ContentWriter } from "../../../codec/json/content-writer.ts";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import { parseGoal } from "../../../goal/device-goal.ts";
import { type Children, type DataTree, hasChildren } from "../../../model/tree.ts";
import { plainValue } from "../../../model/value.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { changeTarget } from "../../../plan/target.ts";
import { arbitraryData } from "../../support/arbitrary-data.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const MODULE = `module m { yang-version 1.1; namespace "urn:m"; prefix m;
  list l { key k; leaf k { type uint8; } leaf v { type string; } }
  leaf u { type union { type enumeration { enum a; } type string; } } }`;
const schema = valueOf(compileYang([{ name: "m", text: MODULE }], { implement: "all", features: "all" }));

/** Everything but the schemas, in document order. */
function shape(children: Children): unknown {
  return [...children].map(([key, node]) => [
    key,
    { ...node, schema: node.schema.schemaPath, children: hasChildren(node) ? shape(node.children) : undefined },
  ]);
}

function expectSlowResult(writer: ContentWriter, source: DataTree): DataTree | undefined {
  const { text, tree } = writer.write(source);
  const json = dataToJson(source, { dialect: "tenure", defaults: "omit", origins: "annotate", order: "canonical" });
  expect(text).toBe(formatJson(valueOf(json), { layout: "canonical" }));
  if (tree !== undefined) expect(shape(tree.roots)).toEqual(shape(valueOf(parseGoal(source.schema, text)).roots));
  return tree;
}

test.each(["xml", "json"] as const)("text and tree are those of the general codec, with %s anydata", (opaque) => {
  const trees: DataTree[] = [];
  fc.assert(
    fc.property(arbitraryData({ origins: ["set", "default", "unknown"], opaque }), (source) => {
      const tree = expectSlowResult(new ContentWriter(source.schema), source);
      if (tree === undefined) return;
      trees.push(tree);
      // A drift check relies on this when the content has the digest of the goal.
      expect(compare(tree, source, { defaultsMode: "explicit" }).operations).toEqual([]);
    }),
    { numRuns: runCount(100, 2000), seed: testSeed() },
  );
  expect(trees.length).toBeGreaterThan(50);
});

test("one writer gives the same results for trees that share the entries of a long list", () => {
  const entries = Array.from({ length: 40 }, (_, at) => ({ v: "old", k: 40 - at }));
  const source = valueOf(parseGoal(schema, JSON.stringify({ "m:l": entries })));
  const writer = new ContentWriter(schema);
  const put = [{ kind: "leaf", path: "/m:l[k='7']/v", value: plainValue("string", 'n"ew'), origin: "set" }] as const;
  for (const base of [source, expectSlowResult(writer, source)!])
    expect(expectSlowResult(writer, changeTarget(base, { put, remove: ["/m:l[k='9']"] }))?.roots.size).toBe(39);
});

test("there is no tree if a union value would be read back as another type", () => {
  const written = (text: string): DataTree | undefined => {
    const put = [{ kind: "leaf", path: "/m:u", value: plainValue("string", text), origin: "set" }] as const;
    return expectSlowResult(new ContentWriter(schema), changeTarget({ schema, roots: new Map() }, { put, remove: [] }));
  };
  expect(written("a")).toBeUndefined();
  expect(written("b")).toBeDefined();
});

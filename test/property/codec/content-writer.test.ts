/** The content writer and reader against the general JSON writer and reader. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { writeContent } from "../../../codec/json/content-writer.ts";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import { parseGoal } from "../../../codec/device-goal.ts";
import { type Children, type DataTree, hasChildren } from "../../../model/tree.ts";
import { plainValue } from "../../../model/value.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { changeTarget } from "../../../plan/target.ts";
import { arbitraryData } from "../../support/arbitrary-data.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";
import { readContent } from "../../../codec/json/content-reader.ts";
import { pair } from "../../support/arbitrary-pair.ts";
import { packed } from "../../support/packed-trees.ts";

const MODULE = `module m { yang-version 1.1; namespace "urn:m"; prefix m;
  list l { key k; leaf k { type uint8; } leaf v { type string; } list n { key k; leaf k { type uint16; } } }
  leaf u { type union { type enumeration { enum a; } type string; } }
  leaf w { type union { type string { length 9; } type enumeration { enum a; } type string; } } }`;
const schema = valueOf(compileYang([{ name: "m", text: MODULE }], { implement: "all", features: "all" }));

/** Everything but the schemas, in document order. */
function shape(children: Children): unknown {
  return [...children].map(([key, node]) => [
    key,
    { ...node, schema: node.schema.schemaPath, children: hasChildren(node) ? shape(node.children) : undefined },
  ]);
}

function expectSlowResult(source: DataTree, similar?: DataTree): DataTree | undefined {
  const { text, isExact } = writeContent(source);
  const tree = readContent(source.schema, text, similar)!;
  const json = dataToJson(source, { dialect: "tenure", defaults: "omit", origins: "annotate", order: "canonical" });
  expect(text).toBe(formatJson(valueOf(json), { layout: "canonical" }));
  expect(shape(tree.roots)).toEqual(shape(valueOf(parseGoal(source.schema, text)).roots));
  expect(writeContent(tree).text).toBe(text);
  return isExact ? tree : undefined;
}

test.each(["xml", "json"] as const)("text and tree are those of the general codec, with %s anydata", async (opaque) => {
  const trees: DataTree[] = [];
  await fc.assert(
    fc.property(arbitraryData({ origins: ["set", "default", "unknown"], opaque }), (source) => {
      const tree = expectSlowResult(source);
      if (tree === undefined) return;
      trees.push(tree);
      // A drift check relies on this when the content has the digest of the goal.
      expect(compare(tree, source, { defaultsMode: "explicit" }).operations).toEqual([]);
    }),
    { numRuns: runCount(100, 2000), seed: testSeed() },
  );
  expect(trees.length).toBeGreaterThan(20);
});

test("a similar tree does not change what is read", async () => {
  await fc.assert(
    fc.property(pair(["set", "unknown"]), ([one, two]) => void expectSlowResult(two, packed(one))),
    { numRuns: runCount(60, 2000), seed: testSeed() },
  );
});

test("unchanged entries are shared, also within an entry that is too long to pack", () => {
  const read = (keys: number[], similar?: DataTree) =>
    expectSlowResult(
      valueOf(parseGoal(schema, JSON.stringify({ "m:l": [{ k: 1, n: keys.map((k) => ({ k })) }] }))),
      similar,
    )!;
  const keys = Array.from({ length: 2000 }, (_, at) => 2 * at);
  const before = read(keys);
  const after = read([7, ...keys.filter((key) => key !== 100)], before);
  const [old, now] = [before, after].map(({ roots }) => new Set([...roots.values()][0].children.values()));
  expect([...now].filter((entry) => !old.has(entry)).map(({ keys: [key] }) => key.text)).toEqual(["7", "102"]);
});

test.each(['{ "m:u":"a"}', '{"m:l":[{"k":1,"w":2}]}', '{"m:l":[{"v":"x"}]}', '{"m:l":[{"k":1}', "{}x"])(
  "%s is left to the general reader",
  (text) => expect(readContent(schema, text)).toBeUndefined(),
);

test.each(["/m:u", "/m:w"])("the text is not exact if the union %s would be read back as another type", (path) => {
  const written = (text: string): DataTree | undefined => {
    const put = [{ kind: "leaf", path, value: plainValue("string", text), origin: "set" }] as const;
    return expectSlowResult(changeTarget({ schema, roots: new Map() }, { put, remove: [] }));
  };
  expect(written("a")).toBeUndefined();
  expect(written("b")).toBeDefined();
});

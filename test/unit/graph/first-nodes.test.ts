import * as fc from "fast-check";
import { expect, test } from "vitest";
import { itemsBySchemaNode, itemsOf, treeFromItems } from "../../../codec/items.ts";
import { byPath } from "../../../graph/baseline/column.ts";
import { columnsOfPuts } from "../../../graph/journal/stored-body.ts";
import { grouped } from "../../../model/grouped.ts";
import { predicate, schemaPathOf } from "../../../model/path.ts";
import { plainValue } from "../../../model/value.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { firstNodes } from "../../../server/inventory/devices/import/first-nodes.ts";
import { SHOWN_CHANGES } from "../../../services/ownership/import-report.ts";
import { arbitraryData } from "../../support/arbitrary-data.ts";
import { valueOf } from "../../support/results.ts";
import { testSeed } from "../../support/seed.ts";

test("the items of one schema node are those of one schema path", async () => {
  await fc.assert(
    fc.property(arbitraryData({ origins: ["set", "default"], opaque: "xml" }), (tree) => {
      expect(itemsBySchemaNode(tree)).toEqual([...grouped(itemsOf(tree), ({ path }) => schemaPathOf(path)).values()]);
    }),
    { seed: testSeed(), numRuns: 40 },
  );
});

const text = `module m { namespace "urn:m"; prefix m; leaf y { type string; } leaf z { type string; }
  list port { key name; leaf name { type string; } leaf a { type string; } leaf a-b { type string; } } }`;
const schema = valueOf(compileYang([{ name: "m", text }], { implement: "all", features: "all" }));
const leaf = (path, value, origin = "set") => ({ kind: "leaf", path, value, origin });
const last = [
  leaf("/m:y", plainValue("string", "y"), "unknown"),
  leaf("/m:z", { kind: "sealed", type: "string", keyId: "k", hmac: "h" }),
];

test("a first import has the columns of all its nodes, and the items that its report and its secrets need", async () => {
  const port = fc.tuple(fc.string({ unit: fc.constantFrom(..."ab1/]'é") }), fc.subarray(["a", "a-b"]));
  await fc.assert(
    fc.property(fc.array(port, { minLength: 1000, maxLength: 1200 }), async (ports) => {
      const all = ports.flatMap(([name, leafs], at) => {
        const path = `/m:port${predicate("name", `${name}-${at}`)}`;
        const below = leafs.map((each) => leaf(`${path}/${each}`, plainValue("string", name)));
        return [{ kind: "entry", path, keyTypes: ["string"] }, ...below];
      });
      all.push(...last);
      const { columns, items } = await firstNodes(valueOf(treeFromItems(schema, all)));
      expect(columns).toEqual(
        await columnsOfPuts(all.map((item) => ({ item, setBy: { kind: "import" }, retained: false }))),
      );
      expect(items.toSorted(byPath).slice(0, SHOWN_CHANGES)).toEqual(all.sort(byPath).slice(0, SHOWN_CHANGES));
      expect(items).toEqual(expect.arrayContaining(last));
    }),
    { seed: testSeed(), numRuns: 4, endOnFailure: true },
  );
});

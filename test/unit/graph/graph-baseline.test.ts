import * as fc from "fast-check";
import { expect, test } from "vitest";
import { schemaPathOf } from "../../../graph/apply/forms.ts";
import { type Baseline, type Selection, baselineRows, readBaseline } from "../../../graph/baseline/baseline.ts";
import { type NodeVersion, byPath, createdAt, isIntact, shapesOf, valueOf } from "../../../graph/baseline/column.ts";
import { decodeColumns, encodeColumns, nodeCount, prunedColumns } from "../../../graph/baseline/columns.ts";
import { columnsOfPuts, committedBody, putsOf, storedBody } from "../../../graph/journal/stored-body.ts";
import { threshold } from "../../../graph/baseline/threshold.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { Item } from "../../../model/item.ts";
import { predicate } from "../../../model/path.ts";
import type { Value } from "../../../model/value.ts";
import type { Setter } from "../../../services/desired-state.ts";
import { body, mtu, writesOf } from "../../support/graph-bodies.ts";
import { testSeed } from "../../support/seed.ts";

const text = fc.string({
  unit: fc.constantFrom("a", "1", "'", '"', "[", "]", "/", "\t", "\n", "\\", "\u001e", "é", "😀", "😁"),
});
const value: fc.Arbitrary<Value> = fc.oneof(
  fc.record({ kind: fc.constant("plain" as const), type: fc.constantFrom("string", "uint8"), text }),
  fc.record({
    kind: fc.constant("sealed" as const),
    type: fc.constant("string" as const),
    keyId: fc.constant("k"),
    hmac: text,
  }),
);
const path = fc
  .tuple(text, fc.constantFrom("", "/a", "/b"), fc.option(text))
  .map(
    ([key, leaf, inner]) =>
      `/m:list${predicate("name", key)}${leaf}${inner === null ? "" : `/in${predicate(".", inner)}`}`,
  );
const item: fc.Arbitrary<Item> = fc.oneof(
  fc.record({ kind: fc.constant("container" as const), path }),
  fc.record({
    kind: fc.constant("entry" as const),
    path,
    keyTypes: fc.array(fc.constantFrom("string", "uint8"), { maxLength: 2 }),
  }),
  fc.record({ kind: fc.constant("leaf" as const), path, value, origin: fc.constantFrom("set", "default") }),
  fc.record({ kind: fc.constant("leaf-list-entry" as const), path, value }),
  fc.record({ kind: fc.constant("anydata" as const), path, encoding: fc.constant("xml" as const), content: text }),
  fc.record({ kind: fc.constant("order" as const), path, order: fc.array(text, { maxLength: 2 }) }),
);
const setBy = fc.constantFrom<Setter>({ kind: "import" }, { kind: "edit", actor: "a" }, { kind: "edit", actor: "b" });
const revision = fc.constantFrom(1, 1, 1, 2);
const version: fc.Arbitrary<NodeVersion> = fc
  .tuple(fc.record({ item, setBy, since: revision, retained: fc.boolean() }), revision, fc.nat(5))
  .map(([form, from, dice]) => ({ path: form.item.path, from, form: dice === 0 ? undefined : form }));

async function stored(versions: readonly NodeVersion[]) {
  const parts = new Map<string, string>();
  const forms: string[] = [];
  for (const change of baselineRows({ device: "d", revision: 2 }, await encodeColumns(versions))) {
    if (change.kind !== "create") continue;
    if (change.node === "Baseline") forms.push(...change.rows.map(({ form }) => String(form)));
    if (change.node === "BaselinePart") for (const row of change.rows) parts.set(String(row.id), String(row.text));
  }
  const asked: string[] = [];
  const read = (selection?: Selection) =>
    readBaseline(
      JSON.parse(forms.join("")) as Baseline,
      (ids) => {
        asked.push(...ids);
        return Promise.resolve(new Map([...parts].filter(([id]) => ids.includes(id))));
      },
      selection,
    );
  return { parts, asked, read };
}

const textOf = (versions: readonly NodeVersion[]): string =>
  canonicalJson([...versions].sort((a, b) => compareText(a.path, b.path)));

test("a baseline gives back its nodes, whole or by column and value, and does not depend on their order", async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(version, { selector: (each) => each.path, maxLength: 80, size: "max" }),
      async (versions) => {
        const { parts, read } = await stored(versions);
        expect(textOf(await read())).toBe(textOf(versions));
        expect((await stored([...versions].reverse())).parts).toEqual(parts);
        for (const part of parts.values()) expect(part).toMatch(/^[\t\n -~]{1,2048}$/);

        const schemaPaths = new Set(["/m:list/a", "/m:list/in", "/m:absent"]);
        const accept = (each: Value | undefined): boolean => each?.type === "string";
        const matching = versions.filter(
          (each) => schemaPaths.has(schemaPathOf(each.path)) && each.form && accept(valueOf(each.form.item)),
        );
        expect(textOf(await read({ schemaPaths, filterOf: () => ({ value: accept }) }))).toBe(textOf(matching));
      },
    ),
    { seed: testSeed("TENURE_BASELINE_SEED"), numRuns: 60 },
  );
});

const device = fc.uniqueArray(version, { selector: (each) => each.path, maxLength: 30, size: "max" });
const RUNS = { seed: testSeed("TENURE_BASELINE_SEED"), numRuns: 60 };

test("a column's shapes are read without its values, and a column that lost a part is not intact", async () => {
  await fc.assert(
    fc.property(device, async (versions) => {
      for (const [path, column] of await encodeColumns(versions)) {
        const [dictionary, codes, paths] = column.split("\t").map((field) => JSON.parse(field));
        expect(shapesOf(column)).toEqual(dictionary[0]);
        const variants = [
          [dictionary, codes, paths],
          [dictionary, codes.slice(1), paths],
          [[dictionary[0], dictionary[1].slice(1)], codes, paths],
          [dictionary, [...codes, 0], [...paths, 0, 0, "/"]],
        ].map((fields) => fields.map((field) => JSON.stringify(field)).join("\t"));
        expect(variants.map((each) => isIntact(path, each))).toEqual([true, false, false, false]);
        expect(isIntact(`${path}/other`, column)).toBe(false);
      }
    }),
    RUNS,
  );
});

test("pruning only the changed columns gives the columns of the remaining nodes", async () => {
  await fc.assert(
    fc.property(device, device, fc.nat(4), async (older, others, count) => {
      const rewritten = older
        .slice(0, count)
        .map((each, at) => ({ ...each, from: 3, form: at ? each.form : undefined }));
      const unique = (all: readonly NodeVersion[]) => [...new Map(all.map((each) => [each.path, each])).values()];
      const newer = unique([...rewritten, ...others.slice(0, count)]);
      const linked = new Set(older.filter((_, at) => (at + count) % 2 === 0).map((each) => each.path));
      const kept = unique([...older, ...newer]).filter((each) => each.form !== undefined || linked.has(each.path));
      const columns = await prunedColumns(await encodeColumns(older), newer, linked);
      expect(columns).toEqual(await encodeColumns(kept));
      expect(nodeCount(columns)).toBe(kept.length);
      for (const column of columns)
        for (const node of await decodeColumns([column])) expect(schemaPathOf(node.path)).toBe(column[0]);
    }),
    RUNS,
  );
});

test("the columns of an import give back its nodes, and become a baseline without being decoded", async () => {
  await fc.assert(
    fc.property(device, async (versions) => {
      const put = [...versions]
        .sort(byPath)
        .flatMap(({ form }) => (form ? { item: form.item, setBy: form.setBy, retained: form.retained } : []));
      const columns = await columnsOfPuts(put);
      expect(await putsOf({ ...writesOf("d"), put: { columns } })).toEqual(put);
      expect(columns.map(([schemaPath, column]) => [schemaPath, createdAt(column, 7)])).toEqual(
        await encodeColumns(put.map((each) => ({ path: each.item.path, from: 7, form: { ...each, since: 7 } }))),
      );
    }),
    RUNS,
  );
});

test("only the body of a large import has columns, and it refuses what canonical JSON refuses", async () => {
  const bodyOf = (length: number, text: string) =>
    body({ devices: [writesOf("d", { put: Array.from({ length }, (_, at) => mtu(`eth${1000 + at}`, text)) })] });
  const [small, large] = [bodyOf(999, "1"), bodyOf(1000, "😀")];
  expect(await storedBody(small, "import")).toBe(small);
  expect(await storedBody(large, "change")).toBe(large);
  const document = canonicalJson(await storedBody(large, "import"));
  expect(document.length).toBeLessThan(12_000);
  expect(canonicalJson(await committedBody(document))).toBe(canonicalJson(large));
  await expect(storedBody(bodyOf(1000, "\ud83d"), "import")).rejects.toMatchObject({ code: "not-canonical" });
});

test("the text of a column is a stored format", async () => {
  const shape =
    '{"form":{"item":{"kind":"leaf","origin":"set","path":"","value":{"kind":"plain","text":"","type":"uint16"}},' +
    '"retained":false,"setBy":{"kind":"import"},"since":0},"from":0}';
  expect(await columnsOfPuts([mtu("e2", "9"), mtu("e1", "é"), mtu("e3", "9")])).toEqual([
    [
      "/test-net:interfaces/interface/mtu",
      `[[${shape}],[[0,"\\u00e9"],[0,"9"]]]\t[0,1,1]\t["/test-net:interfaces/interface[name='e1']/mtu",38,6,"2","3"]`,
    ],
  ]);
});

test("a schema path has no keys, whatever they contain", () => {
  const keys = predicate("a", `]/'"[`) + predicate("b", "it's]");
  expect(schemaPathOf(`/m:list${keys}/n:leaf${predicate(".", '"')}`)).toBe("/m:list/n:leaf");
});

test("a large device takes few bytes, and one column is read and filtered without the others", async () => {
  const versions = Array.from({ length: 10_000 }, (_, index): NodeVersion => {
    const put = mtu(`eth${String(index % 1000)}`, index === 7 ? "9000" : "1500");
    const leaf = `${put.item.path}${String(Math.floor(index / 1000))}`;
    return { path: leaf, from: 1, form: { ...put, item: { ...put.item, path: leaf }, since: 1 } };
  });
  const { parts, asked, read } = await stored(versions);
  expect([...parts.values()].join("").length).toBeLessThan(12 * versions.length);
  let calls = 0;
  const found = await read({
    schemaPaths: new Set(["/test-net:interfaces/interface/mtu0"]),
    filterOf: () => ({ value: (each) => (calls += 1) > 0 && each?.kind === "plain" && each.text === "9000" }),
  });
  expect(found).toEqual([versions[7]]);
  expect(calls).toBe(2);
  expect(asked.length).toBeLessThan(parts.size / 4);
});

test("a write becomes a baseline when it is large, also in proportion to its device", () => {
  const { needsBaseline } = threshold;
  expect([needsBaseline(63, 0), needsBaseline(64, 0), needsBaseline(999, 32_000), needsBaseline(1000, 32_000)]).toEqual(
    [false, true, false, true],
  );
});

/** Packed nodes answer as a sorted `Map` does. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { byKey } from "../../../model/compare-text.ts";
import type { Item } from "../../../model/item.ts";
import type { Value } from "../../../model/value.ts";
import type { DesiredItem, Setter } from "../../../services/desired-state.ts";
import { SortedPaths } from "../../../services/ownership/sorted-paths.ts";
import { MIN_PACKED_NODES, PackedItems, changedItems, compactItems } from "../../../codec/packed-items.ts";
import { baselineItems } from "../../../graph/baseline/baseline-items.ts";
import { encodeColumns } from "../../../graph/baseline/columns.ts";
import { runCount, testSeed } from "../../support/seed.ts";
import { compressedText } from "../../../runtime/compressed-text.ts";

// The two emoji share their first code unit.
const text = fc.string({ unit: fc.constantFrom("a", "b", '"', "\\", "\n", "é", "😀", "😁"), maxLength: 3 });
const type = fc.constantFrom("string", "uint8");
const value: fc.Arbitrary<Value> = fc.oneof(
  fc.record({ kind: fc.constant("plain"), type, text }),
  fc.record({ kind: fc.constant("sealed"), type, keyId: text, hmac: text }),
);
const entryPath = (number: number): string => `/m:list[name='${String(number)}']`;
const path = fc.oneof(
  fc.constantFrom("/a:first", "/z:last"),
  fc
    .tuple(fc.oneof(fc.nat(3), fc.nat(MIN_PACKED_NODES)), text)
    .map(([at, name]) => `${entryPath(at)}${name && `/${name}`}`),
);
const item: fc.Arbitrary<Item> = fc.oneof(
  fc.record({ kind: fc.constant("container"), path }),
  fc.record({ kind: fc.constant("entry"), path, keyTypes: fc.array(type, { maxLength: 2 }) }),
  fc.record({ kind: fc.constant("leaf"), path, value, origin: fc.constantFrom("set", "default", "unknown") }),
  fc.record({ kind: fc.constant("leaf-list-entry"), path, value }),
  fc.record({ kind: fc.constant("anydata"), path, encoding: fc.constantFrom("xml", "json"), content: text }),
  fc.record({ kind: fc.constant("order"), path, order: fc.array(text, { maxLength: 3 }) }),
);
const setBy = fc.constantFrom<Setter>(
  { kind: "import" },
  { kind: "service", service: "a" },
  { kind: "service", service: "b" },
);
const node: fc.Arbitrary<DesiredItem> = fc.record({ item, setBy, since: fc.nat(1), retained: fc.boolean() });
const changes = fc.array(
  fc.oneof(
    node.map((each) => [each.item.path, each] as const),
    path.map((each) => [each, undefined] as const),
  ),
  { maxLength: 200, size: "max" },
);

function entries(count: number): Map<string, DesiredItem> {
  const paths = Array.from({ length: count }, (_, number) => entryPath(number));
  const rest = { setBy: { kind: "import" }, since: 1, retained: false } as const;
  return new Map(paths.map((each) => [each, { item: { kind: "entry", path: each, keyTypes: ["string"] }, ...rest }]));
}

test("after any changes, packed nodes and their earlier versions equal a sorted map", async () => {
  const property = fc.property(fc.array(changes, { maxLength: 3 }), fc.array(path), (rounds, asked) => {
    const plain = entries(MIN_PACKED_NODES);
    let packed = compactItems(plain);
    const versions = [{ packed, expected: new Map([...plain].sort(byKey)) }];
    for (const round of rounds) {
      for (const [at, each] of round) {
        if (each === undefined) plain.delete(at);
        else plain.set(at, each);
      }
      packed = changedItems(packed, new Map(round));
      if (versions.length % 2 === 1) packed = (packed as PackedItems).stored(compressedText);
      versions.push({ packed, expected: new Map([...plain].sort(byKey)) });
    }
    const paths = [...asked, ...rounds.flat().map(([at]) => at), "", "/", "/m:list[", "~"];
    const answers = (items: ReadonlyMap<string, DesiredItem>) => ({
      ...{ size: items.size, entries: [...items], keys: [...items.keys()], values: [...items.values()] },
      found: paths.map((at) => [items.get(at), items.has(at), SortedPaths.of(items).startingWith(at).join()]),
      some: paths.map((at) => SortedPaths.of(items).some(at, (each) => each.endsWith("a"))),
    });
    for (const version of versions) {
      expect(version.packed).toBeInstanceOf(PackedItems);
      expect(answers(version.packed)).toEqual(answers(version.expected));
    }
  });
  await fc.assert(property, { seed: testSeed(), numRuns: runCount(8, 300) });
}, 120_000);

test("whole blocks and all nodes can be deleted", () => {
  const plain = entries(MIN_PACKED_NODES);
  const without = (paths: readonly string[]) =>
    changedItems(compactItems(plain), new Map(paths.map((at) => [at, undefined])));
  const sorted = [...plain.keys()].sort();
  expect([...without(sorted.slice(0, -2)).keys()]).toEqual(sorted.slice(-2));
  expect([...without(sorted)]).toEqual([]);
});

test("a device is packed when it becomes large, into less than 50 bytes a node", () => {
  const small = compactItems(entries(MIN_PACKED_NODES - 1));
  expect(small).toBeInstanceOf(Map);
  const large = changedItems(small, entries(MIN_PACKED_NODES));
  expect(large instanceof PackedItems && large.bytes < 50 * large.size).toBe(true);
});

/** Undefined stands for a deleted node. */
async function fromColumns(nodes: ReadonlyMap<string, DesiredItem | undefined>) {
  return baselineItems(await encodeColumns([...nodes].map(([at, form]) => ({ path: at, from: 1, form }))));
}

test("the nodes of a baseline, and their changes, equal a sorted map", async () => {
  const property = fc.property(changes, changes, async (stored, later) => {
    const plain = entries(2 * MIN_PACKED_NODES);
    const deletedRun = [...plain.keys()]
      .sort()
      .slice(300, 700)
      .map((at) => [at, undefined] as const);
    const versions = new Map([...plain, ...deletedRun, ...stored]);
    const before = await fromColumns(versions);
    const after = changedItems(before, new Map(later));
    const answers = (items: ReadonlyMap<string, unknown>) => ({
      size: items.size,
      found: [...stored, ...later].map(([at]) => [items.get(at), SortedPaths.of(items).below(at)]),
      entries: [...items],
    });
    const expected = (all: typeof versions) => answers(new Map([...all].filter(([, form]) => form).sort(byKey)));
    expect(answers(after)).toEqual(expected(new Map([...versions, ...later])));
    expect(answers(before)).toEqual(expected(versions));
  });
  await fc.assert(property, { seed: testSeed(), numRuns: runCount(3, 200) });
}, 120_000);

test("baselines that are read in turn keep their own nodes", async () => {
  const plain = [entries(1500), entries(2000)] as const;
  const packed = await Promise.all(plain.map(fromColumns));
  const inTurn = (devices: readonly ReadonlyMap<string, DesiredItem>[]) =>
    [...plain[1].keys()].map((at) => devices.map((items) => items.get(at)?.item.path).join());
  expect(inTurn(packed)).toEqual(inTurn(plain));
});

import { readFileSync, writeFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { itemsOf } from "../../../../codec/items.ts";
import { readServiceDocuments } from "../../../../services/documents/documents.ts";
import type { PutInstance } from "../../../../services/ownership/propose.ts";
import { Allocator, type KnownPool } from "../../../../services/pools/allocator.ts";
import {
  countOf,
  extentOfVersion,
  indexOf,
  indexesOf,
  rangeExtent,
  shareValues,
  valueAt,
} from "../../../../services/pools/extent.ts";
import { FreeValues } from "../../../../services/pools/free-values.ts";
import { type Use, usesIn, usesOn } from "../../../../services/pools/in-use.ts";
import { occupancy } from "../../../../services/pools/occupancy.ts";
import { overlapErrors } from "../../../../services/pools/pool-rules.ts";
import { spansIn } from "../../../../services/pools/span.ts";
import type { Item } from "../../../../model/item.ts";
import { ok } from "../../../../model/diagnostic.ts";
import { BEFORE, labTree } from "../../../support/api-lab.ts";
import { valueOf } from "../../../support/results.ts";
import { poolJsonSchema } from "../../../support/schemas/service-schemas.ts";
import { testSeed } from "../../../support/seed.ts";
import { withoutPauses } from "../../../../model/steps.ts";

const schemaFile = new URL("../../../../docs/schemas/pool.schema.json", import.meta.url);
if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(schemaFile, `${JSON.stringify(poolJsonSchema(), null, 2)}\n`);
const published = JSON.parse(readFileSync(schemaFile, "utf8")) as object;
const validate = new Ajv2020({ strict: true }).compile(published);

const range = { from: 100, to: 199 };
const read = (fields: object): ReturnType<typeof readServiceDocuments> =>
  readServiceDocuments("p.json", JSON.stringify({ kind: "pool", name: "p", ...fields }));

function known(fields: object): KnownPool {
  const [document] = valueOf(read(fields));
  if (document?.kind !== "definition") throw new Error("no pool");
  return { ...document.pool!, version: document.version, document: "digest" };
}

test("the published schema is the one of the code", () => {
  expect(published).toEqual(JSON.parse(JSON.stringify(poolJsonSchema())));
});

test.each<[object, boolean]>([
  [{ range }, true],
  [{ prefix: "2001:DB8::/32", length: 64, space: "blue", inUse: ["a/b[c=1]/d"] }, true],
  [{ range, exclude: [100, "150-159"] }, true],
  [{ range, exclude: 100 }, false],
  [{ range, exclude: [true] }, false],
  [{}, false],
  [{ range, prefix: "10.0.0.0/8", length: 24 }, false],
  [{ prefix: "10.0.0.0/8" }, false],
  [{ range: { from: -1, to: 1 } }, false],
  [{ prefix: "::/0", length: 129 }, false],
])("the reader and the schema agree on %j", (fields, accepted) => {
  expect([read(fields).kind === "ok", validate({ kind: "pool", name: "p", ...fields })]).toEqual([accepted, accepted]);
});

test.each<[object, string]>([
  [{ range: { from: 2, to: 1 } }, "ends before it starts"],
  [{ prefix: "10.0.0.1/24", length: 31 }, "has host bits"],
  [{ prefix: "10.0.0/24", length: 31 }, "is not a prefix"],
  [{ prefix: "10.0.0.0/24", length: 16 }, "no subnets of length 16"],
  [{ prefix: "10.0.0.0/24", length: 33 }, "no subnets of length 33"],
  [{ prefix: "10.0.0.0/24", length: "31" }, "from 0 to 128, without quotes"],
  [{ range, exclude: [99] }, "99 is not in the pool"],
  [{ range, exclude: ["10.0.0.1"] }, "is not in the pool"],
  [{ range, exclude: ["150-140"] }, "is not a value or a range"],
  [{ range, exclude: ["1-150", "151..300"] }, "every value is excluded"],
  [{ prefix: "10.0.0.0/24", length: 32, exclude: ["10.0.0.1-9"] }, "is not a value or a range"],
  [{ range, inUse: ["/a[b"] }, "inUse path"],
])("%j is refused", (fields, message) => {
  expect(read(fields)).toMatchObject({ diagnostics: [{ message: expect.stringContaining(message) as string }] });
});

test.each<[object, object, boolean]>([
  [{}, {}, false],
  [{ inUse: ["/vlans/vlan"] }, {}, false],
  [{ inUse: ["/vlans/vlan"] }, { inUse: ["/acls/acl"] }, true],
  [{ space: "vlan" }, {}, true],
  [{ space: "vlan", inUse: ["/vlans/vlan"] }, { space: "vlan", inUse: ["/native/vlan"] }, false],
  [{ space: "a", inUse: ["/vlans/vlan"] }, { space: "b", inUse: ["v:vlans/vlan/id"] }, false],
])("ranges with %j and %j may overlap: %s", (one, other, allowed) => {
  const pools = [known({ name: "a", range, ...one }), known({ name: "b", range: { from: 199, to: 300 }, ...other })];
  expect(withoutPauses(overlapErrors(new Map(pools.map((each) => [each.name, each])), ["a", "b"]))).toHaveLength(
    allowed ? 0 : 1,
  );
});

test.each([
  ["10, 20 - 22,30..31 none", "10-10 20-22 30-31"],
  ["0.0.0.5/30 0.0.0.9", "4-7 9-9"],
  ["::1%eth0", "1-1"],
  ["eth0 ge-0/0/1 1.5", ""],
])("the values in %s", (text, expected) => {
  expect(
    spansIn(text)
      .map(({ first, last }) => `${String(first)}-${String(last)}`)
      .join(" "),
  ).toBe(expected);
});

test.each([
  ["/ports/port/mtu", 2],
  ["lab:ports/port[name=a/1]/mtu", 1],
  ["/other:ports/port/mtu", 0],
  ["/ports/port", 0],
  ["/dns", 2],
])("%s selects %i values", (path, count) => {
  const items = new Map(
    itemsOf(labTree(BEFORE)).map((item) => [
      item.path,
      { item, setBy: { kind: "import" }, since: 1, retained: false } as const,
    ]),
  );
  expect(usesOn({ name: "r1", items, links: [] }, [path])).toHaveLength(count);
});

const ENTRY = "/m:a[ip='10.0.0.1']";

test.each<[string, Record<string, string | undefined>, string, string | undefined]>([
  ["/a/ip", { [ENTRY]: undefined }, "/31", "10.0.0.2/31"],
  ["/a/ip", { [ENTRY]: undefined, [`${ENTRY}/prefix-length`]: "24" }, "/31", "10.0.1.0/31"],
  ["/a", { [ENTRY]: undefined, [`${ENTRY}/config/prefix-length`]: "30" }, "/31", "10.0.0.4/31"],
  ["/a/config/ip", { [`${ENTRY}/config/ip`]: "10.0.0.1", [`${ENTRY}/config/prefix-length`]: "8" }, "/31", undefined],
  ["/p/address", { "/m:p/address": "10.0.0.1", "/m:p/mask": "255.255.255.128" }, "/31", "10.0.0.128/31"],
  ["/p/address", { "/m:p/address": "10.0.0.1", "/m:p/mask": "0.0.0.255" }, "/31", "10.0.0.2/31"],
  ["/r/to", { "/m:r[to='10.0.0.0'][mask='255.255.255.0']": undefined }, "/31", "10.0.1.0/31"],
  [
    "/r/to",
    { "/m:r[to='0.0.0.0'][mask='0.0.0.0']": undefined, "/m:r[to='0.0.0.0/0']": undefined },
    "/31",
    "10.0.0.0/31",
  ],
  ["/a/ip", { [ENTRY]: undefined, [`${ENTRY}/prefix-length`]: "24" }, "/32", "10.0.1.0/32"],
  ["/a/ip", { [ENTRY]: undefined, [`${ENTRY}/prefix-length`]: "16" }, "/32", "10.0.0.0/32"],
  ["/r/to", { "/m:r[to='10.0.0.0/16']": undefined }, "/32", undefined],
])("an address counts with its subnet: %s in %j, by %s", (pattern, nodes, length, next) => {
  const items = new Map(
    Object.entries(nodes).map(([path, text]) => {
      const item: Item =
        text === undefined
          ? { kind: "entry", path, keyTypes: [] }
          : { kind: "leaf", path, origin: "set", value: { kind: "plain", type: "string", text } };
      return [path, { item, setBy: { kind: "import" }, since: 1, retained: false }] as const;
    }),
  );
  const extent = extentOfVersion(`10.0.0.0/16 by ${length}`)!;
  expect(occupancy(extent, [], [], usesIn(extent, usesOn({ name: "r1", items, links: [] }, [pattern]))).next).toBe(
    next,
  );
});

test.each<[object, string, string]>([
  [{ range: { from: 5, to: 5 } }, "5-5", "5"],
  [{ prefix: "::/0", length: 64 }, "::/0 by /64", "::/64"],
  [{ range, exclude: ["150-159", 101, "90 - 100"] }, "100-199 except 100-101, 150-159", "102"],
  [
    { prefix: "10.5.0.0/24", length: 32, exclude: ["10.5.0.255", "10.5.0.0-10.5.0.9"] },
    "10.5.0.0/24 by /32 except 10.5.0.0/32-10.5.0.9/32, 10.5.0.255/32",
    "10.5.0.10/32",
  ],
  [
    { prefix: "2001:db8::/48", length: 64, exclude: ["2001:DB8::1"] },
    "2001:db8::/48 by /64 except 2001:db8::/64",
    "2001:db8:0:1::/64",
  ],
])("%j is stored as %s and begins with %s", (fields, version, first) => {
  const pool = known(fields);
  expect([pool.version, valueAt(pool.extent, 0n)]).toEqual([version, first]);
  expect(extentOfVersion(version)).toEqual(pool.extent);
});

test("a pool with exclusions has the values that a list of them has", async () => {
  const all = Array.from({ length: 20 }, (_, index) => index + 5);
  const run = fc.tuple(fc.integer({ min: 5, max: 24 }), fc.nat(3)).map(([from, more]) => [from, from + more]);
  const pool = fc.array(run, { maxLength: 4 }).map((runs) => ({
    values: all.filter((value) => !runs.some(([from, to]) => from <= value && value <= to)),
    extent: known({ range: { from: 5, to: 24 }, exclude: runs.map((each) => each.join("-")) }).extent,
  }));
  const property = fc.property(pool, run, ({ values, extent }, [from, to]) => {
    expect(Array.from({ length: Number(countOf(extent)) }, (_, index) => +valueAt(extent, BigInt(index)))).toEqual(
      values,
    );
    expect(all.map((value) => Number(indexOf(extent, String(value)) ?? -1))).toEqual(
      all.map((value) => values.indexOf(value)),
    );
    const inside = values.flatMap((value, index) => (from <= value && value <= to ? BigInt(index) : []));
    const other = rangeExtent(BigInt(from), BigInt(to));
    expect(indexesOf(extent, other)).toEqual(inside.length === 0 ? undefined : { from: inside[0], to: inside.at(-1) });
    expect([shareValues(extent, other), shareValues(other, extent)]).toEqual([inside.length > 0, inside.length > 0]);
  });
  await fc.assert(property, { seed: testSeed(), numRuns: 300 });
});

test("the lowest free value and the counts are those of a search through every value", async () => {
  const service = fc.constantFrom("a", "b");
  const use = fc.tuple(fc.nat(30), fc.nat(3), fc.option(service, { nil: undefined })).map(
    ([first, more, owner]): Use => ({
      span: { space: "number", first: BigInt(first), last: BigInt(first + more) },
      ...{ device: "r1", path: "/p", owner },
    }),
  );
  const extent = rangeExtent(5n, 24n);
  const indexes = Array.from({ length: 20 }, (_, index) => BigInt(index));
  const property = fc.property(
    fc.array(use, { maxLength: 10 }),
    fc.array(service, { maxLength: 25 }),
    (uses, asking) => {
      const held = new Set<bigint>();
      const free = new FreeValues(extent, uses, (index) => held.has(index));
      const freeFor = (name: string): bigint[] =>
        indexes.filter(
          (index) =>
            !held.has(index) &&
            !uses.some(({ span, owner }) => owner !== name && span.first <= index + 5n && index + 5n <= span.last),
        );
      for (const name of asking) {
        const lowest = free.lowestFor(name);
        expect(lowest).toBe(freeFor(name)[0]);
        if (lowest !== undefined) held.add(lowest);
      }
      const holdings = [...held].map((index) => ({ service: "a", pool: "p", key: "", value: String(index + 5n) }));
      expect(occupancy(extent, holdings, [], uses).free).toBe(BigInt(freeFor("").length));
    },
  );
  await fc.assert(property, { seed: testSeed(), numRuns: 300 });
});

test("an instance that waits on a device keeps the values that it no longer evaluates", () => {
  const allocations = [
    { pool: "p", key: "", value: "100" },
    { pool: "p", key: "old", value: "101" },
  ];
  const pools = new Map([["p", known({ range })]]);
  const allocator = new Allocator({ pools, services: [{ name: "s", details: { allocations } }], usesOf: () => ok([]) });
  expect(valueOf(allocator.of("s")({ pool: "p", key: "", wanted: "150" }))).toBe("150");
  const values = (waitingOn: string[]): string[] | undefined =>
    allocator
      .record({ name: "s", waitingOn: new Set(waitingOn) } as unknown as PutInstance)
      .details?.allocations?.map(({ value }) => value);
  expect([values(["d1"]), values([])]).toEqual([["150", "100", "101"], ["150"]]);
});

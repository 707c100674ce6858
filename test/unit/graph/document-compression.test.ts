import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { digestOf } from "../../../graph/canonical-json.ts";
import { plainForm, storedForm } from "../../../graph/documents/compression.ts";

const configuration = (entries: number) =>
  Buffer.from(JSON.stringify(Array.from({ length: entries }, (_, n) => ({ name: `eth${String(n)}`, mtu: 1500 }))));

test.each([1000, 100_000])("a configuration of %i entries is stored small and reads back", async (entries) => {
  const plain = configuration(entries);
  const stored = await storedForm(plain);
  expect(stored.byteLength).toBeLessThan(plain.byteLength / 5);
  expect(plain.equals((await plainForm(stored, digestOf(plain))) ?? Buffer.of())).toBe(true);
});

test("an uncompressed document of an earlier release reads back", async () => {
  const plain = configuration(1000);
  expect(await plainForm(plain, digestOf(plain))).toBe(plain);
});

test("a document that is itself gzip is not unpacked", async () => {
  const plain = gzipSync("text");
  expect(await plainForm(await storedForm(plain), digestOf(plain))).toEqual(plain);
});

test("truncated, changed and foreign content is refused", async () => {
  const plain = configuration(1000);
  const stored = Buffer.from(await storedForm(plain));
  const changed = Buffer.from(stored).fill(0, 100, 110);
  for (const bytes of [stored.subarray(0, 200), changed, await storedForm(configuration(999)), Buffer.of()])
    expect(await plainForm(bytes, digestOf(plain))).toBeUndefined();
});

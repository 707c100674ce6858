import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { List } from "../../../contract/list.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { appendToList, loadList, loadPage, storeList } from "../../../graph/documents/stored-list.ts";

function memoryStore() {
  const texts = new Map<string, string>();
  const reads: string[] = [];
  const put = (text: string) => Promise.resolve(digestOf(text)).finally(() => texts.set(digestOf(text), text));
  const getText = (digest: string) => Promise.resolve(texts.get(digest)!).finally(() => reads.push(digest));
  return { documents: { put, getText }, reads };
}

test("a page is that slice of the whole list, however the list was appended", async () => {
  const parts = fc.array(fc.array(fc.nat(), { maxLength: 30, size: "max" }), { maxLength: 5 });
  await fc.assert(
    fc.property(parts, fc.nat(100), fc.nat(60), async (appended, from, count) => {
      const store = memoryStore();
      let list: List<number> = [];
      for (const items of appended) list = await appendToList(store, list, items);
      expect(await loadPage(store, list, { from, count })).toEqual(
        (await loadList(store, list)).slice(from, from + count),
      );
    }),
  );
});

test("the pages of a long list read its document once", async () => {
  const store = memoryStore();
  const list = await storeList(
    store,
    Array.from({ length: 5000 }, (_, index) => `paged-${String(index)}`),
  );
  for (let from = 0; from < list.length; from += 500) await loadPage(store, list, { from, count: 500 });
  expect(store.reads).toHaveLength(1);
});

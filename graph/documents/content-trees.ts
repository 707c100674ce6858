/** The trees of content and goal documents, by digest. */
import { isMainThread } from "node:worker_threads";
import { LRUCache } from "lru-cache";
import { readContent } from "../../codec/json/content-reader.ts";
import { writeContent } from "../../codec/json/content-writer.ts";
import { dataFromJsonText } from "../../codec/json/data-from-json.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { type ValidationRecord, inheritValidation, shareValidation } from "../../model/validation/revalidate.ts";
import { cacheBytes, expiresAfter } from "../../runtime/cache-budget.ts";
import { digestOf } from "../canonical-json.ts";
import { type ReadDocument, must } from "./typed-documents.ts";

/** While its entries are packed. Unpacked ones take 10 to 20, which `releaseCachesWhenFull` bounds. */
const BYTES_PER_CHARACTER = 3;

const trees = new LRUCache<string, DataTree>({
  max: 2000,
  maxSize: cacheBytes(isMainThread ? "serverTrees" : "deviceTrees"),
  ...expiresAfter(600_000),
});
const validations = new WeakMap<Schema, LRUCache<string, ValidationRecord>>();

export function forgetTrees(): void {
  trees.clear();
}

export function cachedTree(schema: Schema, digest: string): DataTree | undefined {
  const known = trees.get(digest);
  return known?.schema === schema ? known : undefined;
}

/** The normalised content of a configuration: sorted, without reported defaults, and with the origins that are not `set`. */
export function contentText(tree: DataTree): string {
  return writeContent(tree).text;
}

/** The document is read only if its tree is not cached. Entries that `similar` has too are shared with it. */
export async function loadTree(
  read: ReadDocument,
  schema: Schema,
  digest: string,
  similar?: DataTree,
): Promise<DataTree> {
  return cachedTree(schema, digest) ?? treeOfContent(schema, await read(digest), { digest, similar });
}

export function treeOfContent(
  schema: Schema,
  text: string,
  { digest = digestOf(text), similar }: { readonly digest?: string; readonly similar?: DataTree | undefined } = {},
): DataTree {
  const known = cachedTree(schema, digest);
  if (known !== undefined) return known;
  const options = { dialect: "tenure", unknown: "error", nodes: "config", defaultsMode: "explicit" } as const;
  const tree =
    readContent(schema, text, similar) ??
    must("content", dataFromJsonText(schema, text, { ...options, source: "content" }));
  trees.set(digest, tree, { size: BYTES_PER_CHARACTER * text.length });
  const records = getOrCreate(validations, schema, () => new LRUCache({ maxSize: 30_000, sizeCalculation: () => 1 }));
  shareValidation(
    tree,
    getOrCreate<string, ValidationRecord>(records, digest, () => ({})),
  );
  return tree;
}

/** Stores the content of an edit of `before`, and carries over its validation record. Returns its digest. */
export async function storeEdited(
  put: (text: string) => Promise<string>,
  before: DataTree,
  text: string,
): Promise<string> {
  const digest = await put(text);
  inheritValidation(treeOfContent(before.schema, text, { digest, similar: before }), before);
  return digest;
}

import { type List, type ListDocument, MAX_INLINE, chunksOf, headOf, isStored } from "../../contract/list.ts";
import { sharedDocument } from "./shared-documents.ts";
import { canonicalText, readFormat, requireFormat } from "./typed-documents.ts";

export interface ListStore {
  readonly documents: { put(text: string): Promise<string>; getText(digest: string): Promise<string> };
}

const FORMAT = "tenure-list/1";
/** The size of a search attribute. */
const HEAD_BYTES = 2_048;
const INLINE_BYTES = 32 * 1024;

/** A short list is returned as it is. */
export function storeList<Item>(store: ListStore, items: readonly Item[]): Promise<List<Item>> {
  return appendToList(store, [], items);
}

export async function appendToList<Item>(
  { documents }: ListStore,
  list: List<Item>,
  added: readonly Item[],
): Promise<List<Item>> {
  const length = list.length + added.length;
  const leading = [...headOf(list), ...added];
  if (!isStored(list) && length <= MAX_INLINE && Buffer.byteLength(JSON.stringify(leading)) <= INLINE_BYTES)
    return leading;
  const content: ListDocument<Item> = isStored(list)
    ? { format: FORMAT, previous: list.document, items: added }
    : { format: FORMAT, items: leading };
  const [head = []] = isStored(list) ? [list.head] : chunksOf(leading, { bytes: HEAD_BYTES });
  return { document: await documents.put(canonicalText(content)), length, head };
}

export async function loadList<Item>({ documents }: ListStore, list: List<Item>): Promise<readonly Item[]> {
  if (!isStored(list)) return list;
  const parts: (readonly Item[])[] = [];
  for (let digest: string | undefined = list.document; digest !== undefined;) {
    const part: ListDocument<Item> = await readFormat((each) => documents.getText(each), digest, FORMAT);
    parts.unshift(part.items);
    digest = part.previous;
  }
  return parts.flat();
}

/** The items from index `from` on. The pages of one list share its parsed documents, and older parts are not read. */
export async function loadPage<Item>(
  { documents }: ListStore,
  list: List<Item>,
  { from, count }: { readonly from: number; readonly count: number },
): Promise<readonly Item[]> {
  if (!isStored(list)) return list.slice(from, from + count);
  const parts: (readonly Item[])[] = [];
  let end = list.length;
  for (let digest: string | undefined = list.document; digest !== undefined && end > from;) {
    const part: ListDocument<Item> = await sharedDocument((each) => documents.getText(each), digest);
    requireFormat(part, digest, FORMAT);
    end -= part.items.length;
    parts.unshift(part.items.slice(Math.max(0, from - end), Math.max(0, from + count - end)));
    digest = part.previous;
  }
  return parts.flat();
}

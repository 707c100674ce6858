import { type List, type ListDocument, MAX_INLINE, chunksOf, headOf, isStored } from "../../contract/list.ts";
import { canonicalText, readFormat } from "./typed-documents.ts";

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
  for (let digest: string | undefined = list.document; digest !== undefined; ) {
    const part: ListDocument<Item> = await readFormat((each) => documents.getText(each), digest, FORMAT);
    parts.unshift(part.items);
    digest = part.previous;
  }
  return parts.flat();
}

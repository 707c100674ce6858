/** Lists with an item for each device. A long one travels through Temporal as the digest of a document. */

export interface StoredList<Item> {
  /** Digest of a ListDocument. */
  readonly document: string;
  readonly length: number;
  /** The first items, for search attributes and messages. */
  readonly head: readonly Item[];
}

export type List<Item> = readonly Item[] | StoredList<Item>;

export interface ListDocument<Item> {
  readonly format: "tenure-list/1";
  /** Digest of the document with the items before these. */
  readonly previous?: string | undefined;
  readonly items: readonly Item[];
}

/** Work on up to this many devices is not batched, so Temporal's UI names each device. */
export const MAX_INLINE = 20;

export function isStored<Item>(list: List<Item>): list is StoredList<Item> {
  return "document" in list;
}

export function headOf<Item>(list: List<Item>): readonly Item[] {
  return isStored(list) ? list.head : list;
}

/** Half of the payload limit. */
export const CHUNK_BYTES = 128 * 1024;

/** Splits items, in order, by count and by their size as JSON. An item that is too large is a chunk of its own. */
export function chunksOf<Item>(items: readonly Item[], { count = Infinity, bytes = CHUNK_BYTES } = {}): Item[][] {
  const encoder = new TextEncoder();
  const chunks: Item[][] = [];
  let used = 0;
  for (const item of items) {
    const size = encoder.encode(JSON.stringify(item)).length + 1;
    const last = chunks.at(-1);
    const fits = last !== undefined && last.length < count && used + size <= bytes;
    if (fits) last.push(item);
    else chunks.push([item]);
    used = fits ? used + size : size;
  }
  return chunks;
}

/** The layouts of the list entries that one parse of a reply has met so far. */
import { getOrCreate } from "../../model/grouped.ts";
import type { ListSchema, Schema } from "../../model/schema.ts";
import type { Candidate } from "../entry-runs.ts";
import type { OpenLeaf, XmlDataReader } from "./data-from-xml.ts";
import { EntryLayout, type LaidOutEntry, type Slot } from "./entry-layout.ts";
import { startOfTag } from "./read-xml.ts";

interface ListLayouts {
  readonly context: string;
  readonly layouts: EntryLayout[];
  examples: number;
  /** Entries that the parser read, less those that a layout read. */
  misses: number;
}

/** For each list. They bound the cost of one whose entries all differ. */
const MAX_EXAMPLES = 24;
const MAX_MISSES = 200;

const MAX_LEAFS = 1000;

export class KnownLayouts {
  readonly #schema: Schema;
  readonly #text: string;
  readonly #data: XmlDataReader;
  readonly #lists = new Map<ListSchema, ListLayouts>();
  /** The latest ones. A leaf that is not among them has a fixed value in its layout. */
  #leafs: { readonly leaf: OpenLeaf; readonly end: number }[] = [];

  constructor(schema: Schema, text: string, data: XmlDataReader) {
    this.#schema = schema;
    this.#text = text;
    this.#data = data;
  }

  /** Call it before the data reader closes an element, which ends at this offset. */
  noteLeaf(end: number): void {
    const { leaf } = this.#data;
    // An empty-element tag has no content.
    if (leaf === undefined || leaf.end === end) return;
    if (this.#leafs.length === MAX_LEAFS) this.#leafs = [];
    this.#leafs.push({ leaf, end });
  }

  /** The entries of a known layout that directly follow the entry which the parser has just read. */
  *entriesAfter(parsed: Candidate): Generator<LaidOutEntry> {
    const { node, context } = parsed;
    const list = getOrCreate(this.#lists, node.schema, () => ({ context, layouts: [], examples: 0, misses: 0 }));
    if (list.context !== context || list.misses === MAX_MISSES) return;
    list.misses += 1;
    this.#learn(list, parsed);
    for (let next = this.#entryAt(list, parsed.end); next !== undefined; next = this.#entryAt(list, next.end)) {
      list.misses -= 1;
      yield next;
    }
  }

  #learn(list: ListLayouts, parsed: Candidate): void {
    if (list.examples === MAX_EXAMPLES || this.#entryAt(list, parsed.start) !== undefined) return;
    list.examples += 1;
    const layout = EntryLayout.of(this.#schema, this.#text, { ...parsed, slots: this.#slotsAfter(parsed.start) });
    // An example that needs the parser for a value may have a known layout, which would then be tried twice.
    if (layout?.read(this.#text, parsed.start) !== undefined) list.layouts.push(layout);
  }

  /** A value that may be a reported default gets no slot. It is part of the markup, so another value fails early. */
  #slotsAfter(offset: number): readonly Slot[] {
    const slots: Slot[] = [];
    for (const { leaf, end } of this.#leafs) {
      if (end <= offset) continue;
      const read = this.#data.readerLike(leaf);
      if (read(leaf.text) === undefined) continue;
      slots.push({ schema: leaf.schema, start: leaf.end, end: startOfTag(this.#text, end), read });
    }
    return slots;
  }

  #entryAt({ layouts }: ListLayouts, from: number): LaidOutEntry | undefined {
    let start = from;
    while (start < this.#text.length && " \t\r\n".includes(this.#text.charAt(start))) start += 1;
    for (const layout of layouts) {
      const entry = layout.read(this.#text, start);
      if (entry !== undefined) return entry;
    }
    return undefined;
  }
}

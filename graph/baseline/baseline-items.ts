/**
 * The nodes of a baseline as packed items whose blocks are made when they are first read. Most changes read one or two.
 *
 * A block is a range of paths. Each column is sorted, so its share of a range is found by two searches:
 *
 *     /port       [a]      | [b]      [c]      | [d]
 *     /port/mtu   [a]/mtu  | [b]/mtu  [c]/mtu  | [d]/mtu
 *                          ^ /port[b]          ^ /port[d]
 *
 * Any boundaries give the same nodes. They are taken from a sample of the paths, so that blocks have similar sizes.
 */
import {
  BLOCK_NODES,
  MIN_PACKED_NODES,
  PackedItems,
  type StoredText,
  blockText,
  sortedItemsInSteps,
} from "../../codec/packed-items.ts";
import type { DesiredItem } from "../../model/item.ts";
import { inTurns } from "../../runtime/in-turns.ts";
import { compressedText } from "../../runtime/compressed-text.ts";
import { ColumnRanges } from "./column.ts";
import { type Columns, decodeColumns, nodeCount } from "./columns.ts";

/** A read of a block cannot pause, so a larger device is packed beforehand, in steps. */
const MAX_NODES = 50_000;
/** A prime, so that columns of equal length are rarely sampled at the same entries. */
const SAMPLE_STRIDE = 31;
const SAMPLES_A_BLOCK = Math.round(BLOCK_NODES / SAMPLE_STRIDE);
/** Opening the columns this often costs about as much as making all blocks. */
const MAX_OPENINGS = 8;
/** About what a block takes, made or not, beyond its share of the compressed columns. */
const BLOCK_BYTES = 250;

export async function baselineItems(columns: Columns): Promise<ReadonlyMap<string, DesiredItem>> {
  const texts = columns.map(([, column]) => column);
  const ranges = nodeCount(columns) > MAX_NODES ? [] : texts.map((text) => new ColumnRanges(text));
  const size = ranges.reduce((sum, column) => sum + column.liveCount(), 0);
  if (size >= MIN_PACKED_NODES) return new ColumnBlocks(texts, boundaries(ranges)).items(size);
  const forms = (await decodeColumns(columns)).map(({ form }) => form).filter((form) => form !== undefined);
  return inTurns(sortedItemsInSteps(forms));
}

/** Where each block starts. */
function boundaries(columns: readonly ColumnRanges[]): readonly string[] {
  const samples = [""];
  let at = 0;
  for (const { paths } of columns) {
    for (; at < paths.length; at += SAMPLE_STRIDE) samples.push(paths[at] ?? "");
    at -= paths.length;
  }
  return samples.sort().filter((_, index) => index % SAMPLES_A_BLOCK === 0);
}

/** Only one device's columns are open at a time. */
let opened: { readonly of: ColumnBlocks; readonly columns: readonly ColumnRanges[] } | undefined;

class ColumnBlocks {
  readonly #starts: readonly string[];
  readonly #made = new Map<number, StoredText>();
  #columns: StoredText;
  #openings = 0;

  constructor(columns: readonly string[], starts: readonly string[]) {
    this.#columns = compressedText(columns.join("\n"));
    this.#starts = starts;
  }

  items(size: number): PackedItems {
    const bytes = BLOCK_BYTES + Math.ceil(this.#columns.bytes / this.#starts.length);
    const blocks = this.#starts.map((first, at) => ({ first, text: { bytes, read: () => this.#read(at) } }));
    return new PackedItems(blocks, size);
  }

  #read(at: number): string {
    const made = this.#made.get(at);
    if (made !== undefined) return made.read();
    const text = this.#make(at);
    if (this.#openings >= MAX_OPENINGS)
      for (const other of this.#starts.keys()) if (!this.#made.has(other)) this.#make(other);
    if (this.#made.size === this.#starts.length) this.#columns = compressedText("");
    return text;
  }

  #make(at: number): string {
    const nodes = this.#open().flatMap((column) => column.between(this.#starts[at] ?? "", this.#starts[at + 1]));
    const text = blockText(nodes);
    this.#made.set(at, compressedText(text));
    return text;
  }

  #open(): readonly ColumnRanges[] {
    if (opened?.of !== this) {
      const texts = this.#columns.read().split("\n");
      opened = { of: this, columns: texts.map((text) => new ColumnRanges(text)) };
      this.#openings += 1;
    }
    return opened.columns;
  }
}

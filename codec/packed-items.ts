/**
 * The desired nodes of a large device as blocks of text, which take a tenth of the memory of objects. A look-up decodes
 * one block, and a change encodes only the blocks that it touches. Recently decoded blocks are cached for all devices.
 */
import { countBefore } from "../model/binary-search.ts";
import { getOrCreate } from "../model/grouped.ts";
import type { DesiredItem } from "../model/item.ts";
import { filledNode, plainTextOf, shapesEqual } from "./item-shape.ts";
import type { Steps } from "../model/steps.ts";

type Items = ReadonlyMap<string, DesiredItem>;
/** By path. Undefined deletes the node. */
export type ItemChanges = ReadonlyMap<string, DesiredItem | undefined>;

/** A smaller device takes no more memory as objects than a large one as text. */
export const MIN_PACKED_NODES = 1000;
export const BLOCK_NODES = 128;
const NODES_A_STEP = 128 * BLOCK_NODES;
const BLOCK_OVERHEAD_BYTES = 250;
const DECODED_NODE_BYTES = 300;

let maxDecodedBytes = 48 * 1024 * 1024;

/** Sets the size of the cache of decoded blocks. Pure code cannot ask for the heap limit. */
export function limitDecodedBlocks(bytes: number): void {
  maxDecodedBytes = bytes;
}

/** The same nodes; packed, and then sorted by path, if they are many. */
export function compactItems(items: Items): Items {
  return items instanceof PackedItems || items.size < MIN_PACKED_NODES ? items : sortedItems([...items.values()]);
}

/** A copy with the changes, sorted by path. */
export function changedItems(items: Items, changes: ItemChanges): Items {
  return items instanceof PackedItems ? items.with(changes) : sortedItems(merged(items.values(), changes));
}

/** Needs distinct paths. Sorts the array in place. */
export function sortedItems(nodes: DesiredItem[]): Items {
  nodes.sort(byPath);
  if (nodes.length >= MIN_PACKED_NODES) return new PackedItems(blocksOf(nodes), nodes.length);
  return new Map(nodes.map((node) => [node.item.path, node]));
}

/** `sortedItems` for a device of any size. */
export function* sortedItemsInSteps(nodes: DesiredItem[]): Steps<Items> {
  if (nodes.length <= NODES_A_STEP) return sortedItems(nodes);
  yield;
  nodes.sort(byPath);
  const blocks: Block[] = [];
  for (let start = 0; start < nodes.length; start += NODES_A_STEP) {
    yield;
    blocks.push(...blocksOf(nodes.slice(start, start + NODES_A_STEP)));
  }
  return new PackedItems(blocks, nodes.length);
}

/** Sorted by path. Two reads of one node may return different, equal objects. */
export class PackedItems implements Items {
  readonly size: number;
  /** An estimate of its memory. */
  readonly bytes: number;
  readonly #blocks: readonly Block[];

  constructor(blocks: readonly Block[], size: number) {
    this.#blocks = blocks;
    this.size = size;
    this.bytes = blocks.reduce(
      (sum, { first, text }) =>
        sum + BLOCK_OVERHEAD_BYTES + first.length + (typeof text === "string" ? bytesOf(text) : text.bytes),
      0,
    );
  }

  get(path: string): DesiredItem | undefined {
    const nodes = nodesOf(this.#blocks[this.#blockAt(path)]);
    const found = nodes[lastAtOrBefore(nodes, path, pathOf)];
    return found?.item.path === path ? found : undefined;
  }

  has(path: string): boolean {
    return this.get(path) !== undefined;
  }

  /** The paths that are not before `start`. */
  *keysFrom(start: string): Generator<string, undefined> {
    for (let at = this.#blockAt(start); at < this.#blocks.length; at += 1) {
      const nodes = nodesOf(this.#blocks[at]);
      for (let index = lastAtOrBefore(nodes, start, pathOf); index < nodes.length; index += 1) {
        const path = nodes[index]?.item.path;
        if (path !== undefined && path >= start) yield path;
      }
    }
  }

  keys(): MapIterator<string> {
    return this.keysFrom("");
  }

  *values(): MapIterator<DesiredItem> {
    for (const block of this.#blocks) yield* nodesOf(block);
  }

  *entries(): MapIterator<[string, DesiredItem]> {
    for (const block of this.#blocks) for (const node of nodesOf(block)) yield [node.item.path, node];
  }

  [Symbol.iterator](): MapIterator<[string, DesiredItem]> {
    return this.entries();
  }

  forEach(visit: (node: DesiredItem, path: string, items: Items) => void): void {
    for (const [path, node] of this) visit(node, path, this);
  }

  with(changes: ItemChanges): Items {
    const byBlock = new Map<number, Map<string, DesiredItem | undefined>>();
    for (const [path, node] of changes) getOrCreate(byBlock, this.#blockAt(path), () => new Map()).set(path, node);
    let { size } = this;
    const blocks = this.#blocks.flatMap((block, at) => {
      const own = byBlock.get(at);
      if (own === undefined) return block;
      const before = nodesOf(block);
      const after = merged(before, own).sort(byPath);
      size += after.length - before.length;
      return blocksOf(after);
    });
    return size === 0 ? new Map() : new PackedItems(blocks, size);
  }

  /** The same nodes, with the text of each new block given to `store`. */
  stored(store: (text: string) => StoredText): PackedItems {
    return new PackedItems(
      this.#blocks.map((block) => (typeof block.text === "string" ? { ...block, text: store(block.text) } : block)),
      this.size,
    );
  }

  #blockAt(path: string): number {
    return lastAtOrBefore(this.#blocks, path, firstOf);
  }
}

export interface StoredText {
  readonly bytes: number;
  readonly read: () => string;
}

interface Block {
  /** No path of this block is before it, and all paths of earlier blocks are. */
  readonly first: string;
  /** The JSON of `Columns`. */
  readonly text: string | StoredText;
}

/** A path is the first `head` characters of the one before, and its `rest`. */
type Columns = readonly [shapes: DesiredItem[], codes: number[], heads: number[], rests: string[], texts: string[]];

const pathOf = ({ item }: DesiredItem): string => item.path;
const firstOf = ({ first }: Block): string => first;
const byPath = (a: DesiredItem, b: DesiredItem): number => (a.item.path < b.item.path ? -1 : 1);

/** 0 if all are after the path. */
function lastAtOrBefore<T>(sorted: readonly T[], path: string, keyOf: (each: T) => string): number {
  return Math.max(0, countBefore(sorted, (each) => keyOf(each) <= path) - 1);
}

function merged(nodes: Iterable<DesiredItem>, changes: ItemChanges): DesiredItem[] {
  const kept = [...nodes].filter(({ item }) => !changes.has(item.path));
  return [...kept, ...[...changes.values()].filter((node) => node !== undefined)];
}

/** Of equal sizes, so that a block that grows by one node does not leave a block of one. */
function blocksOf(sorted: readonly DesiredItem[]): Block[] {
  const size = Math.ceil(sorted.length / Math.ceil(sorted.length / BLOCK_NODES));
  const blocks: Block[] = [];
  for (let start = 0; start < sorted.length; start += size) blocks.push(encode(sorted.slice(start, start + size)));
  return blocks;
}

/** The text of one block. Sorts the array in place. */
export function blockText(nodes: DesiredItem[]): string {
  return encode(nodes.sort(byPath)).text;
}

function encode(nodes: readonly DesiredItem[]): Block & { readonly text: string } {
  const columns: Columns = [[], [], [], [], []];
  const [shapes, codes, heads, rests, texts] = columns;
  // The nodes are sorted, so all share what the first and the last do.
  const common = sharedLength(nodes[0]?.item.path ?? "", nodes.at(-1)?.item.path ?? "", 0);
  let before = "";
  for (const node of nodes) {
    const known = shapes.findIndex((shape) => shapesEqual(shape, node));
    codes.push(known === -1 ? shapes.push(filledNode(node, "", "")) - 1 : known);
    const { path } = node.item;
    const head = before === "" ? 0 : sharedLength(before, path, common);
    heads.push(head);
    rests.push(path.slice(head));
    texts.push(plainTextOf(node.item));
    before = path;
  }
  return { first: rests[0] ?? "", text: JSON.stringify(columns) };
}

function bytesOf(text: string): number {
  return text.length * (/[\u0100-\uffff]/.test(text) ? 2 : 1);
}

function sharedLength(a: string, b: string, atLeast: number): number {
  const most = Math.min(a.length, b.length);
  let length = atLeast;
  while (length < most && a.charCodeAt(length) === b.charCodeAt(length)) length += 1;
  return length;
}

function decode(text: string): readonly DesiredItem[] {
  const [shapes, codes, heads, rests, texts] = JSON.parse(text) as Columns;
  let path = "";
  return codes.map((code, at) => {
    const shape = shapes[code];
    if (shape === undefined) throw new RangeError(`no shape ${String(code)} in a block of packed nodes`);
    path = path.slice(0, heads[at]) + (rests[at] ?? "");
    return filledNode(shape, path, texts[at] ?? "");
  });
}

/** The oldest comes first, and is evicted first. */
const decoded = new Map<Block, { readonly nodes: readonly DesiredItem[]; readonly bytes: number }>();
let decodedBytes = 0;

function nodesOf(block: Block | undefined): readonly DesiredItem[] {
  if (block === undefined) return [];
  const known = decoded.get(block);
  if (known !== undefined) return known.nodes;
  const text = typeof block.text === "string" ? block.text : block.text.read();
  const nodes = decode(text);
  const bytes = nodes.length * DECODED_NODE_BYTES + 2 * bytesOf(text);
  decodedBytes += bytes;
  for (const [oldest, evicted] of decoded) {
    if (decodedBytes <= maxDecodedBytes) break;
    decoded.delete(oldest);
    decodedBytes -= evicted.bytes;
  }
  decoded.set(block, { nodes, bytes });
  return nodes;
}

/**
 * All versions of one configuration, in one mutable tree.
 *
 * The tree always holds one version. Each other version keeps the writes that lead to it from its neighbour:
 * after A -> B -> C the tree holds C, B knows how to undo C, and A how to undo B. Opening A applies both lists and
 * reverses them. So a command costs as much as its effect, while every version behaves as an immutable value.
 */
import { getOrCreate } from "../../../model/grouped.ts";
import { type Children, type DataNode, childrenIn, hasChildren, nodeKey } from "../../../model/tree.ts";
import type { Pattern } from "../pattern.ts";
import { type Statement, ownText, wholeText } from "../statements.ts";
import { type Word, wordsOf } from "../words.ts";
import { identityOf } from "../line-identity.ts";
import { sortKey } from "../../../model/natural-order.ts";

/** The statements from the top level down to a line. */
export type Chain = readonly Statement[];

/** The top level, or a line with the lines below it. Its optional members are filled on first use. */
export interface Holder {
  readonly pattern: Pattern;
  readonly chain: Chain;
  readonly parent: Holder | undefined;
  readonly original: Children;
  /** Undefined after a write below it. */
  present: Children | undefined;
  entries?: Map<string, Entry>;
  /** By the number of blocks between it and the lines. */
  indexes?: Map<number, WordIndex>;
}

export interface Entry extends Holder, Statement {
  readonly parent: Holder;
  readonly key: string;
  /** Orders it among its siblings. */
  readonly position: number;
  sortKey?: string;
  words?: readonly Word[];
}

/** The lines that have a word. The empty word has all lines. */
type WordIndex = Map<string, Set<Entry>>;

export interface Write {
  readonly parent: Holder;
  readonly key: string;
  readonly entry: Entry | undefined;
}

export interface Version {
  /** Undefined while the tree holds this version. */
  from: { readonly neighbour: Version; readonly undo: readonly Write[] } | undefined;
}

export function open(version: Version): void {
  const way = [];
  for (let at = version; at.from !== undefined; at = at.from.neighbour) way.push({ next: at, ...at.from });
  for (const { next, neighbour, undo } of way.reverse()) {
    neighbour.from = { neighbour: next, undo: [...undo].reverse().map(write) };
    next.from = undefined;
  }
}

/** Returns the write that undoes it. */
export function write({ parent, key, entry }: Write): Write {
  const entries = entriesOf(parent);
  const old = entries.get(key);
  if (entry === undefined) entries.delete(key);
  else entries.set(key, entry);
  let distance = 0;
  for (let holder: Holder | undefined = parent; holder !== undefined; holder = holder.parent) {
    holder.present = undefined;
    for (const [depth, index] of holder.indexes ?? []) {
      for (const line of linesFrom(old, depth - distance)) for (const set of setsOf(index, line)) removeLine(set, line);
      addTo(index, entry, depth - distance);
    }
    if (!isGroup(holder)) distance += 1;
  }
  return { parent, key, entry: old };
}

export function isGroup({ pattern }: Pick<Statement, "pattern">): boolean {
  return pattern.has.inline !== undefined;
}

export function newEntry(parent: Holder, statement: Statement, position: number, key = nodeKey(statement.node)): Entry {
  const { pattern, node } = statement;
  const original = childrenIn(node);
  return { pattern, node, parent, key, position, chain: [...parent.chain, statement], original, present: original };
}

/** The original lines have negative positions, so that new ones follow them. */
export function entriesOf(holder: Holder): Map<string, Entry> {
  if (holder.entries !== undefined) return holder.entries;
  const entries = new Map<string, Entry>();
  for (const [key, node] of holder.original) {
    const pattern = holder.pattern.children.get(node.schema.name);
    if (pattern !== undefined)
      entries.set(key, newEntry(holder, { pattern, node }, entries.size - holder.original.size, key));
  }
  holder.entries = entries;
  return entries;
}

export function findEntry(top: Holder, chain: Chain): Entry | undefined {
  let entry: Entry | undefined;
  for (const { node } of chain) {
    entry = entriesOf(entry ?? top).get(nodeKey(node));
    if (entry === undefined) break;
  }
  return entry;
}

export function findHolder(top: Holder, chain: Chain): Holder | undefined {
  return chain.length === 0 ? top : findEntry(top, chain);
}

export function presentChildren(holder: Holder): Children {
  if (holder.present !== undefined) return holder.present;
  const original = [...holder.original];
  const values = original.filter(([, node]) => !holder.pattern.children.has(node.schema.name));
  const lines = [...entriesOf(holder).values()].sort((a, b) => a.position - b.position);
  const children = new Map([...values, ...lines.map((each) => [each.key, presentNode(each)] as const)]);
  const isSame =
    children.size === original.length &&
    lines.every(({ key, position }) => position < 0 && children.get(key) === holder.original.get(key));
  holder.present = isSame ? holder.original : children;
  return holder.present;
}

export function presentNode(entry: Entry): DataNode {
  const children = presentChildren(entry);
  return children === entry.original || !hasChildren(entry.node) ? entry.node : { ...entry.node, children };
}

/** An identity takes the place of its secret, whose fingerprint differs from line to line. */
export function wordsIn(entry: Entry): readonly Word[] {
  return (entry.words ??= wordsOf(wholeText(entry.chain, identityOf(entry))));
}

/** The lines and groups, `depth` blocks below this one, that have the rarest of the words. */
export function linesWith(block: Holder, depth: number, words: readonly string[]): ReadonlySet<Entry> {
  block.indexes ??= new Map();
  const index = getOrCreate(block.indexes, depth, () => {
    const created: WordIndex = new Map();
    for (const entry of entriesOf(block).values()) addTo(created, entry, depth);
    return created;
  });
  const sets = ["", ...words].map((word) => index.get(word) ?? new Set<Entry>());
  return sets.reduce((rarest, each) => (each.size < rarest.size ? each : rarest));
}

function addTo(index: WordIndex, entry: Entry | undefined, depth: number): void {
  for (const line of linesFrom(entry, depth)) for (const set of setsOf(index, line)) addLine(set, line);
}

export function sortKeyOf(entry: Entry): string {
  return (entry.sortKey ??= sortKey(entry.chain.map((each) => ownText(each)).join("\n")));
}

/** Of the sets that `lastLine` was asked about. Writes keep it current. */
const lastLines = new WeakMap<ReadonlySet<Entry>, Entry>();

/** In natural order; of equal lines the newest. */
export function lastLine(lines: ReadonlySet<Entry>): Entry | undefined {
  if (lines.size === 0) return undefined;
  const last = lastLines.get(lines) ?? [...lines].reduce(laterOf);
  lastLines.set(lines, last);
  return last;
}

function laterOf(older: Entry, newer: Entry): Entry {
  return sortKeyOf(newer) >= sortKeyOf(older) ? newer : older;
}

function addLine(set: Set<Entry>, line: Entry): void {
  set.add(line);
  const last = lastLines.get(set);
  if (last !== undefined) lastLines.set(set, laterOf(last, line));
}

function removeLine(set: Set<Entry>, line: Entry): void {
  set.delete(line);
  if (lastLines.get(set) === line) lastLines.delete(set);
}

function setsOf(index: WordIndex, line: Entry): readonly Set<Entry>[] {
  const words = ["", ...wordsIn(line).map(({ text }) => text)];
  return words.map((word) => getOrCreate(index, word, () => new Set()));
}

function* linesFrom(entry: Entry | undefined, depth: number): Iterable<Entry> {
  if (entry === undefined) return;
  if (depth === 0) yield entry;
  const below = isGroup(entry) ? depth : depth - 1;
  if (below < 0 || entry.pattern.children.size === 0) return;
  for (const each of entriesOf(entry).values()) yield* linesFrom(each, below);
}

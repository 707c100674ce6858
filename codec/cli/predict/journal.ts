/** The writes of one command, which can be rolled back. */
import { type DataNode, hasChildren, nodeKey } from "../../../model/tree.ts";
import { needsChild } from "../pattern.ts";
import { type CliState, type ConfigLine, configLine, lastOf, pathOf, topOf } from "./state.ts";
import {
  type Chain,
  type Entry,
  type Holder,
  type Version,
  type Write,
  entriesOf,
  findEntry,
  findHolder,
  newEntry,
  presentChildren,
  presentNode,
  write,
} from "./store.ts";

/** A removed block or group is one change. */
export interface LineChange extends ConfigLine {
  readonly action: "set" | "remove";
  /** The node that it overwrites. */
  readonly old?: DataNode | undefined;
  /** The command does not state it. */
  readonly isDerived: boolean;
}

export interface StatedLine extends ConfigLine {
  readonly isAbsent: boolean;
}

export class Journal {
  readonly changes: LineChange[] = [];
  readonly stated: StatedLine[] = [];
  readonly implied: ConfigLine[] = [];
  readonly before: CliState;
  readonly top: Holder;
  readonly #undo: Write[] = [];

  constructor(before: CliState) {
    this.before = before;
    this.top = topOf(before);
  }

  /** Creates the missing blocks and groups around the line. An overwritten block keeps its lines. */
  set(chain: Chain, isDerived: boolean): Entry {
    const above = chain.slice(0, -1);
    const parent = findHolder(this.top, above) ?? this.set(above, isDerived);
    const { pattern, node: own } = lastOf(chain);
    const old = entriesOf(parent).get(nodeKey(own));
    const isLine = ([, child]: readonly [string, DataNode]): boolean => pattern.children.has(child.schema.name);
    const kept = old === undefined ? [] : [...presentChildren(old)].filter(isLine);
    const node = hasChildren(own)
      ? { ...own, children: new Map([...[...own.children].filter((each) => !isLine(each)), ...kept]) }
      : own;
    const entry = newEntry(parent, { pattern, node }, old?.position ?? this.before.writes + this.#undo.length);
    this.#undo.push(write({ parent, key: entry.key, entry }));
    if (!needsChild(pattern))
      this.changes.push({ ...configLine(entry.chain), action: "set", old: old && presentNode(old), isDerived });
    return entry;
  }

  remove(entry: Entry, isDerived: boolean): void {
    if (!isEmptied(entry))
      this.changes.push({ ...configLine(entry.chain), node: presentNode(entry), action: "remove", isDerived });
    this.#undo.push(write({ parent: entry.parent, key: entry.key, entry: undefined }));
  }

  /** The blocks and groups that have lost their last line, including those that do so during the iteration. */
  *emptied(): Iterable<Entry> {
    for (const { parent, entry: old } of this.#undo) {
      const entry = old && findEntry(this.top, parent.chain);
      if (entry !== undefined && isEmptied(entry)) yield entry;
    }
  }

  /** Returns a function that rolls back to this moment. */
  savepoint(): () => void {
    const writes = this.#undo.length;
    const changes = this.changes.length;
    const stated = this.stated.length;
    const implied = this.implied.length;
    return () => {
      for (const each of this.#undo.splice(writes).reverse()) write(each);
      this.changes.length = changes;
      this.stated.length = stated;
      this.implied.length = implied;
    };
  }

  commit(mode: Chain): CliState {
    const state = { ...this.before, mode: pathOf(mode), modeChain: mode };
    if (this.#undo.length === 0) return state;
    const version: Version = { from: undefined };
    this.before.version.from = { neighbour: version, undo: this.#undo };
    return { ...state, version, writes: state.writes + this.#undo.length };
  }
}

function isEmptied(entry: Entry): boolean {
  return needsChild(entry.pattern) && entriesOf(entry).size === 0;
}

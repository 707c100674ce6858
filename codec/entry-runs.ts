/**
 * Lets a reader skip the list entries that a device's previous reply had too, in any encoding.
 *
 * If the previous reply had the runs [e1 e2] [e3 e4] [e5 e6] and e3 has changed, `locate` finds the first and the last run.
 * The reader calls `reuse` when it arrives at them, and parses and `offer`s e3 and e4, of which `pack` makes a new run.
 */
import type { ListSchema, Schema } from "../model/schema.ts";
import { type DataNode, type EntryNode, nodeKey, packedOf } from "../model/tree.ts";
import type { OpenParent } from "./data-parent.ts";
import { NotContentError } from "./json/content-members.ts";
import { MAX_PACKED_CHARACTERS, copyOf, readEntries } from "./json/content-reader.ts";
import { writeEntry } from "./json/content-writer.ts";
import { PackedChildren } from "./json/packed-children.ts";

/** Adjacent entries of one list that were read without any irregularity. No leaf in them matches a secret rule. */
export interface EntryRun {
  /** The start of their text in the reply, by which it is searched. */
  readonly head: string;
  readonly length: number;
  readonly digest: string;
  readonly list: ListSchema;
  /** What else gives the text its meaning: in XML, the namespaces in scope and the dialect in use. */
  readonly context: string;
  readonly json: string;
}

/** The runs of a reply in its order, with their nodes. */
export type ReplyRuns = ReadonlyMap<EntryRun, readonly DataNode[]>;

export interface ReplyMemory {
  /** Of a reply that was read with the same encoding, schema and options, in its order. */
  readonly runs: readonly EntryRun[];
  /** The nodes of those runs, where they are at hand. */
  readonly entries?: ReplyRuns | undefined;
  readonly digestOf: (text: string) => string;
  /** A shorter reply is simply parsed, and a run ends at about this length. */
  readonly runCharacters?: number;
}

/** A parsed entry, with its offsets in the parsed text. */
export interface Candidate {
  readonly node: EntryNode;
  readonly parent: OpenParent;
  readonly context: string;
  readonly start: number;
  readonly end: number;
}

interface OpenRun {
  readonly first: Candidate;
  readonly nodes: DataNode[];
  readonly texts: string[];
  end: number;
}

const HEAD_CHARACTERS = 160;
const RUN_CHARACTERS = 8 * 1024;
/** Runs that are not found may cost this many passes over the text. */
const MAX_SEARCHES = 16;

export function isShortReply(text: string, { runCharacters = RUN_CHARACTERS }: ReplyMemory): boolean {
  return text.length < runCharacters;
}

/** Serves one parse of one reply. */
export class RunCollector {
  readonly #schema: Schema;
  readonly #memory: ReplyMemory;
  readonly #runCharacters: number;
  readonly #candidates: Candidate[] = [];
  readonly #collected: { readonly end: number; readonly run: EntryRun; readonly entries: readonly DataNode[] }[] = [];
  /** The characters that `locate` may still search or hash. */
  #budget = 0;

  constructor(schema: Schema, memory: ReplyMemory) {
    this.#schema = schema;
    this.#memory = memory;
    this.#runCharacters = memory.runCharacters ?? RUN_CHARACTERS;
  }

  get runs(): ReplyRuns {
    return new Map(this.#collected.sort((a, b) => a.end - b.end).map(({ run, entries }) => [run, entries]));
  }

  get count(): number {
    return this.#collected.length;
  }

  /** The remembered runs whose text occurs, by ascending offset. The reader must check that it means the same there. */
  locate(text: string): ReadonlyMap<number, EntryRun> {
    const located = new Map<number, EntryRun>();
    this.#budget = MAX_SEARCHES * text.length;
    let from = 0;
    let expected = 0;
    for (const run of this.#memory.runs) {
      expected += run.length;
      const at = this.#search(text, run, from, expected);
      if (at === undefined) continue;
      located.set(at, run);
      from = at + run.length;
      expected = from;
    }
    return located;
  }

  /** The nodes of a located run, which ends at `end` of the parsed text. */
  reuse(run: EntryRun, end: number): readonly DataNode[] {
    const entries = this.#memory.entries?.get(run) ?? readEntries(this.#schema, run.list, run.json);
    this.#collected.push({ end, run, entries });
    return entries;
  }

  /** Takes an entry that was read without any irregularity, in place of the entries inside it. */
  offer(candidate: Candidate): void {
    const { node, start, end } = candidate;
    if (node.keys.length === 0 || end - start > MAX_PACKED_CHARACTERS) return;
    while ((this.#candidates.at(-1)?.start ?? 0) > start) this.#candidates.pop();
    this.#candidates.push(candidate);
  }

  /** Replaces the offered entries by packed ones in their parents. `separator` matches the text between adjacent entries. */
  pack(text: string, separator: RegExp): void {
    try {
      for (const run of this.#newRuns(text, separator)) this.#packRun(text, run);
    } catch (error) {
      // A key that does not read back leaves the remaining entries as they were parsed.
      if (!(error instanceof NotContentError)) throw error;
    }
  }

  /** Entries whose keys come last may all start alike, so each occurrence of the head up to `expectedEnd` is tried. */
  #search(text: string, run: EntryRun, start: number, expectedEnd: number): number | undefined {
    let from = start;
    while (from < expectedEnd && this.#budget > 0) {
      const searched = from === start ? text : text.slice(0, expectedEnd);
      const at = searched.indexOf(run.head, from);
      this.#budget -= (at < 0 ? searched.length : at + run.length) - from;
      if (at < 0) break;
      if (this.#memory.digestOf(text.slice(at, at + run.length)) === run.digest) return at;
      from = at + 1;
    }
    return undefined;
  }

  *#newRuns(text: string, separator: RegExp): Generator<OpenRun> {
    let run: OpenRun | undefined;
    for (const candidate of this.#candidates) {
      const { node, start, end } = candidate;
      const content = writeEntry(this.#schema, node);
      if (!content.isExact) continue;
      const isAdjacent = run?.first.node.schema === node.schema && separator.test(text.slice(run.end, start));
      if (run === undefined || !isAdjacent || start - run.first.start > this.#runCharacters) {
        if (run !== undefined) yield run;
        run = { first: candidate, end, texts: [], nodes: [] };
      }
      run.end = end;
      run.texts.push(content.text);
      run.nodes.push(node);
    }
    if (run !== undefined) yield run;
  }

  #packRun(text: string, { first, end, texts, nodes }: OpenRun): void {
    const list = first.node.schema;
    const json = ["[", texts.join(), "]"].join("");
    const entries = sharingText(nodes, json) ?? this.#replaceByPacked(first, nodes, json);
    const source = text.slice(first.start, end);
    // A short run is cheap to parse, and likely to be found in another place.
    if (source.length < this.#runCharacters / 16) return;
    const head = copyOf(source.slice(0, HEAD_CHARACTERS));
    const digest = this.#memory.digestOf(source);
    const run = { head, length: source.length, digest, list, context: first.context, json };
    this.#collected.push({ end, entries, run });
  }

  #replaceByPacked({ node, parent }: Candidate, nodes: readonly DataNode[], json: string): readonly DataNode[] {
    const entries = readEntries(this.#schema, node.schema, json);
    const { children } = parent;
    for (const [at, entry] of entries.entries())
      if (children.get(nodeKey(entry)) === nodes[at]) children.set(nodeKey(entry), entry);
    return entries;
  }
}

/** If all entries are packed already, their texts become slices of their array, so that memory holds them once. */
function sharingText(entries: readonly DataNode[], json: string): readonly DataNode[] | undefined {
  const all = entries.map(packedOf);
  if (!all.every((each) => each instanceof PackedChildren)) return undefined;
  let start = "[".length;
  for (const packed of all) {
    packed.text = json.slice(start, start + packed.text.length);
    start += packed.text.length + ",".length;
  }
  return entries;
}

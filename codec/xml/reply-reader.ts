/**
 * Reads a device's XML only where it differs from its previous reply. Runs of list entries that the previous reply had are
 * replaced by a placeholder element before parsing. If a placeholder turns up in another context, the whole text is parsed.
 */
import type { ListSchema, Schema } from "../../model/schema.ts";
import { type DataNode, type EntryNode, nodeKey } from "../../model/tree.ts";
import type { OpenParent } from "../data-parent.ts";
import type { ReadDataOptions } from "../data-reading.ts";
import { MAX_PACKED_CHARACTERS, copyOf, readEntries } from "../json/content-reader.ts";
import { writeEntry } from "../json/content-writer.ts";
import { XmlDataReader } from "./data-from-xml.ts";
import { type XmlElementStart, type XmlHandler, startOfTag } from "./read-xml.ts";
import type { XmlScope } from "./xml-element.ts";
import type { XmlResult } from "./xml-result.ts";
import { NotContentError } from "../json/content-members.ts";

/** Adjacent entries of one list that were read without any irregularity. No leaf in them matches a secret rule. */
export interface EntryRun {
  /** The start of their XML, by which it is searched. */
  readonly head: string;
  readonly length: number;
  readonly digest: string;
  readonly list: ListSchema;
  /** The namespaces in scope and the dialect in use. */
  readonly context: string;
  readonly json: string;
}

export interface ReplyMemory {
  /** Of a reply that was read with the same schema and options, in its order. */
  readonly runs: readonly EntryRun[];
  /** The nodes of those runs, where they are at hand. */
  readonly entries?: ReadonlyMap<EntryRun, readonly DataNode[]> | undefined;
  readonly digestOf: (text: string) => string;
  /** A shorter reply is simply parsed, and a run ends at about this length. */
  readonly runCharacters?: number;
}

interface OpenElement {
  readonly scope: XmlScope;
  readonly tagEnd: number;
  readonly irregularities: number;
}

/** A parsed entry, with its offsets in the parsed text. */
interface Candidate {
  readonly node: EntryNode;
  readonly parent: OpenParent;
  readonly context: string;
  readonly start: number;
  readonly end: number;
}

const PLACEHOLDER = "<_/>";
const HEAD_CHARACTERS = 160;
const RUN_CHARACTERS = 8 * 1024;
/** Runs that are not found may cost this many passes over the text. */
const MAX_SEARCHES = 16;

export class ReplyReader implements XmlHandler {
  /** Replaced for each parse, so take the result from it after `read`. */
  data: XmlDataReader;
  readonly #schema: Schema;
  readonly #options: ReadDataOptions;
  readonly #memory: ReplyMemory;
  readonly #runCharacters: number;
  #text: string | undefined;
  /** Those that were not met yet, by the offset of their end. */
  #placeholders = new Map<number, EntryRun>();
  #open: (OpenElement | "placeholder")[] = [];
  #candidates: Candidate[] = [];
  #found: { readonly end: number; readonly run: EntryRun; readonly entries: readonly DataNode[] }[] = [];
  #context: { readonly scope: XmlScope; readonly irregularities: number; readonly text: string } | undefined;

  constructor(schema: Schema, options: ReadDataOptions, memory: ReplyMemory) {
    this.#schema = schema;
    this.#options = options;
    this.#memory = memory;
    this.#runCharacters = memory.runCharacters ?? RUN_CHARACTERS;
    this.data = new XmlDataReader(schema, options);
  }

  /** The runs of this reply, in its order. */
  get runs(): ReadonlyMap<EntryRun, readonly DataNode[]> {
    return new Map(this.#found.sort((a, b) => a.end - b.end).map(({ run, entries }) => [run, entries]));
  }

  /** `parse` must give this handler the events of the data. It is called once or twice. */
  read<T>(text: string, parse: (text: string) => XmlResult<T>): XmlResult<T> {
    if (text.length < this.#runCharacters) return parse(text);
    let parsed = this.#begin(text, this.#memory.runs);
    let result = parse(parsed);
    if (parsed !== text && (result.kind === "failed" || this.#placeholders.size > 0))
      result = parse((parsed = this.#begin(text, [])));
    try {
      if (result.kind === "ok") this.#packCandidates(parsed);
    } catch (error) {
      // A key that does not read back leaves the remaining entries as they were parsed.
      if (!(error instanceof NotContentError)) throw error;
    }
    return result;
  }

  open(start: XmlElementStart, end: number): void {
    const run = this.#placeholders.get(end);
    if (run !== undefined) {
      this.#open.push("placeholder");
      this.#restore(run, start.scope, end);
      return;
    }
    this.#open.push({ scope: start.scope, tagEnd: end, irregularities: this.#irregularities });
    this.data.open(start, end);
  }

  text(value: string): void {
    this.data.text(value);
  }

  close(end?: number): void {
    const element = this.#open.pop();
    if (typeof element !== "object") return;
    const node = this.data.close();
    if (node?.kind !== "entry" || end === undefined || this.#text === undefined) return;
    const [{ parent }, around] = [this.data, this.#open.at(-1)];
    const isPlain = element.irregularities === this.#irregularities && node.keys.length > 0;
    if (!isPlain || parent === undefined || end - element.tagEnd > MAX_PACKED_CHARACTERS) return;
    const start = startOfTag(this.#text, element.tagEnd);
    while ((this.#candidates.at(-1)?.start ?? 0) > start) this.#candidates.pop();
    // The scope around a top-level entry is not known here.
    if (typeof around === "object")
      this.#candidates.push({ node, parent, context: this.#contextOf(around.scope), start, end });
  }

  /** A placeholder counts as one, because the text around it is not the device's. */
  get #irregularities(): number {
    return this.data.irregularities + this.#found.length;
  }

  /** Returns the text with placeholders. */
  #begin(text: string, runs: readonly EntryRun[]): string {
    this.data = new XmlDataReader(this.#schema, this.#options);
    [this.#open, this.#candidates, this.#found, this.#context] = [[], [], [], undefined];
    this.#placeholders = new Map();
    let [abridged, from, budget] = ["", 0, MAX_SEARCHES * text.length];
    for (const run of runs) {
      if (budget < 0) break;
      const at = text.indexOf(run.head, from);
      budget -= (at < 0 ? text.length : at) - from;
      if (at < 0 || this.#memory.digestOf(text.slice(at, at + run.length)) !== run.digest) continue;
      abridged += text.slice(from, at) + PLACEHOLDER;
      from = at + run.length;
      this.#placeholders.set(abridged.length, run);
    }
    return (this.#text = abridged + text.slice(from));
  }

  #restore(run: EntryRun, scope: XmlScope, end: number): void {
    const { parent } = this.data;
    if (parent === undefined || parent.schema !== run.list.parent || this.#contextOf(scope) !== run.context) return;
    const entries = this.#memory.entries?.get(run) ?? readEntries(this.#schema, run.list, run.json);
    for (const entry of entries) this.data.add(entry, end);
    this.#placeholders.delete(end);
    this.#found.push({ end, run, entries });
  }

  #contextOf(scope: XmlScope): string {
    const { irregularities, dialectUse } = this.data;
    if (this.#context?.scope !== scope || this.#context.irregularities !== irregularities)
      this.#context = { scope, irregularities, text: JSON.stringify([[...scope], dialectUse]) };
    return this.#context.text;
  }

  #packCandidates(text: string): void {
    let run:
      | { readonly first: Candidate; end: number; readonly texts: string[]; readonly nodes: DataNode[] }
      | undefined;
    const flush = (): void => {
      if (run === undefined) return;
      const { first, end, texts, nodes } = run;
      const [list, json, { children }] = [first.node.schema, ["[", texts.join(), "]"].join(""), first.parent];
      const entries = readEntries(this.#schema, list, json);
      for (const [at, entry] of entries.entries())
        if (children.get(nodeKey(entry)) === nodes[at]) children.set(nodeKey(entry), entry);
      const xml = text.slice(first.start, end);
      // A short run is cheap to parse, and likely to be found in another place.
      if (xml.length < this.#runCharacters / 16) return;
      const [head, digest] = [copyOf(xml.slice(0, HEAD_CHARACTERS)), this.#memory.digestOf(xml)];
      this.#found.push({ end, entries, run: { head, length: xml.length, digest, list, context: first.context, json } });
    };
    for (const candidate of this.#candidates) {
      const { node, start, end } = candidate;
      const content = writeEntry(this.#schema, node);
      if (!content.isExact) continue;
      const isAdjacent = run?.first.node.schema === node.schema && !/[^ \t\r\n]/u.test(text.slice(run.end, start));
      if (run === undefined || !isAdjacent || start - run.first.start > this.#runCharacters) {
        flush();
        run = { first: candidate, end, texts: [], nodes: [] };
      }
      run.end = end;
      run.texts.push(content.text);
      run.nodes.push(node);
    }
    flush();
  }
}

/**
 * Reads a device's XML only where it differs from its previous reply. Runs of list entries that the previous reply had are
 * replaced by a placeholder element before parsing. If a placeholder turns up in another context, the whole text is parsed.
 * Of the remaining entries, those with the layout of an earlier one bypass the parser.
 */
import type { Schema } from "../../model/schema.ts";
import type { ReadDataOptions } from "../data-reading.ts";
import {
  type Candidate,
  type EntryRun,
  type ReplyMemory,
  type ReplyRuns,
  RunCollector,
  isShortReply,
} from "../entry-runs.ts";
import { XmlDataReader } from "./data-from-xml.ts";
import { KnownLayouts } from "./known-layouts.ts";
import { type ReadSiblings, type XmlElementStart, type XmlHandler, startOfTag } from "./read-xml.ts";
import type { XmlScope } from "./xml-element.ts";
import type { XmlResult } from "./xml-result.ts";

interface OpenElement {
  readonly scope: XmlScope;
  readonly tagEnd: number;
  readonly irregularities: number;
}

const PLACEHOLDER = "<_/>";
const SEPARATOR = /^[ \t\r\n]*$/u;

export class ReplyReader implements XmlHandler {
  /** Replaced for each parse, so take the result from it after `read`. */
  data: XmlDataReader;
  readonly #schema: Schema;
  readonly #options: ReadDataOptions;
  readonly #memory: ReplyMemory;
  #collector: RunCollector;
  #layouts: KnownLayouts | undefined;
  /** The latest entry that was parsed without any irregularity. */
  #latest: Candidate | undefined;
  #text: string | undefined;
  /** Those that were not met yet, by the offset of their end. */
  #placeholders = new Map<number, EntryRun>();
  #open: (OpenElement | "placeholder")[] = [];
  #context: { readonly scope: XmlScope; readonly irregularities: number; readonly text: string } | undefined;

  constructor(schema: Schema, options: ReadDataOptions, memory: ReplyMemory) {
    this.#schema = schema;
    this.#options = options;
    this.#memory = memory;
    this.#collector = new RunCollector(schema, memory);
    this.data = new XmlDataReader(schema, options);
  }

  get runs(): ReplyRuns {
    return this.#collector.runs;
  }

  /** `parse` must give this handler the events of the data. It is called once or twice. */
  read<T>(text: string, parse: (text: string, readSiblings?: ReadSiblings) => XmlResult<T>): XmlResult<T> {
    if (isShortReply(text, this.#memory)) return parse(text);
    let parsed = this.#begin(text, this.#memory.runs);
    let result = parse(parsed, (start) => this.#readSiblings(start));
    if (result.kind === "failed" || this.#placeholders.size > 0) result = parse((parsed = this.#begin(text, [])));
    if (result.kind === "ok") this.#collector.pack(parsed, SEPARATOR);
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
    if (end !== undefined) this.#layouts?.noteLeaf(end);
    const node = this.data.close();
    if (node?.kind !== "entry" || end === undefined || this.#text === undefined) return;
    const { parent } = this.data;
    const around = this.#open.at(-1);
    // The scope around a top-level entry is not known here.
    if (parent === undefined || typeof around !== "object" || element.irregularities !== this.#irregularities) return;
    const start = startOfTag(this.#text, element.tagEnd);
    this.#latest = { node, parent, context: this.#contextOf(around.scope), start, end };
    this.#collector.offer(this.#latest);
  }

  #readSiblings(start: number): ReturnType<ReadSiblings> {
    const read = { end: start, elements: 0 };
    if (this.#latest?.end !== start || this.#layouts === undefined) return read;
    const { parent, context } = this.#latest;
    for (const { node, start: entryStart, end, elements } of this.#layouts.entriesAfter(this.#latest)) {
      const irregularities = this.#irregularities;
      this.data.add(node, end);
      if (irregularities === this.#irregularities)
        this.#collector.offer({ node, parent, context, start: entryStart, end });
      read.end = end;
      read.elements += elements;
    }
    return read;
  }

  /** A placeholder counts as one, because the text around it is not the device's. */
  get #irregularities(): number {
    return this.data.irregularities + this.#collector.count;
  }

  /** Returns the text with placeholders. */
  #begin(text: string, runs: readonly EntryRun[]): string {
    this.data = new XmlDataReader(this.#schema, this.#options);
    this.#collector = new RunCollector(this.#schema, { ...this.#memory, runs });
    this.#open = [];
    this.#latest = undefined;
    this.#context = undefined;
    this.#placeholders = new Map();
    let abridged = "";
    let from = 0;
    for (const [at, run] of this.#collector.locate(text)) {
      abridged += text.slice(from, at) + PLACEHOLDER;
      from = at + run.length;
      this.#placeholders.set(abridged.length, run);
    }
    this.#text = abridged + text.slice(from);
    this.#layouts = new KnownLayouts(this.#schema, this.#text, this.data);
    return this.#text;
  }

  #restore(run: EntryRun, scope: XmlScope, end: number): void {
    const { parent } = this.data;
    if (parent === undefined || parent.schema !== run.list.parent || this.#contextOf(scope) !== run.context) return;
    for (const entry of this.#collector.reuse(run, end)) this.data.add(entry, end);
    this.#placeholders.delete(end);
  }

  #contextOf(scope: XmlScope): string {
    const { irregularities, dialectUse } = this.data;
    if (this.#context?.scope !== scope || this.#context.irregularities !== irregularities)
      this.#context = { scope, irregularities, text: JSON.stringify([[...scope], dialectUse]) };
    return this.#context.text;
  }
}

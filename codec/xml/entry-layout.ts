/**
 * Reads list entries that differ from a parsed example only in the values of their leafs. The example gives two templates:
 *
 *   XML   <port><name>eth0</name><mtu>1500</mtu></port>   <port><name>(0)</name><mtu>(1)</mtu></port>
 *   JSON  {"mtu":1500,"name":"eth0"}                      {"mtu":(1),"name":(0)}
 *
 * Equal markup in an equal context means the same nodes, so only the values are checked. An entry with a value that needs
 * decoding, is invalid or has another origin is left to the parser.
 */
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { type DataNode, type EntryNode, childrenOf, hasChildren } from "../../model/tree.ts";
import { type Value, plainValue } from "../../model/value.ts";
import { NotContentError } from "../json/content-members.ts";
import { type EntryPacker, packerLike } from "../json/content-reader.ts";
import { writeEntry, writeValue } from "../json/content-writer.ts";

/** A leaf, key or leaf-list entry of the example. */
export interface Slot {
  readonly schema: LeafSchema | LeafListSchema;
  /** The offsets of the content between its tags. */
  readonly start: number;
  readonly end: number;
  /** The value of another content. Undefined if the parser would do anything else with it than with the example's. */
  readonly read: (content: string) => Value | undefined;
}

/** An entry that was parsed without any irregularity. */
export interface Example {
  readonly node: EntryNode;
  readonly start: number;
  readonly end: number;
  /** In the order of the text. */
  readonly slots: readonly Slot[];
}

export interface LaidOutEntry extends Omit<Example, "slots"> {
  /** At least the number of its XML elements. */
  readonly elements: number;
}

const MAX_CHARACTERS = 4096;
/** Content that XML neither forbids nor changes. Without `>`, it cannot contain `]]>`. */
const LITERAL_CONTENT = String.raw`([^<>&\x00-\x1f\ufffe\uffff]*)`;
/** Stands for a slot in the JSON. No value from XML has this character. */
const MARK = /"\\u0000(\d+)"/u;

export class EntryLayout {
  readonly #elements: number;
  readonly #schema: Schema;
  readonly #slots: readonly Slot[];
  readonly #xml: RegExp;
  /** Texts, and indexes of slots. */
  readonly #json: readonly (string | number)[];
  readonly #keySlots: readonly number[];
  readonly #pack: EntryPacker;

  /** Undefined if a list or leaf-list in the example has several entries, because their values decide their order. */
  static of(schema: Schema, text: string, example: Example): EntryLayout | undefined {
    const { node, start, end, slots } = example;
    if (end - start > MAX_CHARACTERS || hasRepeats(node)) return undefined;
    if (node.keys.length === 0 || node.schema.keys.some((key) => slotOf(slots, key) < 0)) return undefined;
    const content = writeEntry(schema, node);
    if (!content.isExact) return undefined;
    const pack = unlessUnreadable(() => packerLike(schema, node.schema, content.text));
    return pack && new EntryLayout(schema, text, example, pack);
  }

  private constructor(schema: Schema, text: string, example: Example, pack: EntryPacker) {
    const { node, start, end, slots } = example;
    const json = writeEntry(schema, marked(node, slots) as EntryNode).text;
    this.#elements = text.slice(start, end).split(/<(?!\/)/u).length - 1;
    this.#schema = schema;
    this.#slots = slots;
    this.#xml = xmlPattern(text, example);
    this.#json = json.split(MARK).map((part, index) => (index % 2 === 0 ? part : Number(part)));
    this.#keySlots = node.schema.keys.map((key) => slotOf(slots, key));
    this.#pack = pack;
  }

  /** The packed entry that starts at this offset, if it has this layout. */
  read(text: string, start: number): LaidOutEntry | undefined {
    this.#xml.lastIndex = start;
    const contents = this.#xml.exec(text);
    if (contents === null || contents[0].length > MAX_CHARACTERS) return undefined;
    const values: string[] = [];
    for (const slot of this.#slots) {
      const value = slot.read(contents[values.length + 1] ?? "");
      const json = value && writeValue(this.#schema, slot.schema, value);
      if (json === undefined) return undefined;
      values.push(json);
    }
    const entry = this.#json.map((part) => (typeof part === "string" ? part : values[part])).join("");
    const keys = this.#keySlots.map((index) => values[index] ?? "");
    const node = unlessUnreadable(() => this.#pack(entry, keys));
    return node && { node, start, end: this.#xml.lastIndex, elements: this.#elements };
  }
}

function slotOf(slots: readonly Slot[], leaf: DataSchemaNode | undefined): number {
  return slots.findIndex(({ schema }) => schema === leaf);
}

function hasRepeats(node: DataNode): boolean {
  if (!hasChildren(node)) return false;
  const children = [...node.children.values()];
  return new Set(children.map(({ schema }) => schema)).size < children.length || children.some(hasRepeats);
}

/** The node with a mark in place of each value that has a slot. */
function marked(node: DataNode, slots: readonly Slot[]): DataNode {
  const mark = (leaf: DataSchemaNode | undefined, value: Value): Value => {
    const index = slotOf(slots, leaf);
    return index < 0 ? value : plainValue("string", `\0${index}`);
  };
  if (node.kind === "anydata") return node;
  if (!hasChildren(node)) return { ...node, value: mark(node.schema, node.value) };
  const children = childrenOf([...node.children.values()].map((child) => marked(child, slots)));
  if (node.kind === "container") return { ...node, children };
  return { ...node, children, keys: node.keys.map((key, index) => mark(node.schema.keys[index], key)) };
}

function xmlPattern(text: string, { start, end, slots }: Example): RegExp {
  const starts = [start, ...slots.map((slot) => slot.end)];
  const markup = starts.map((from, index) => text.slice(from, slots[index]?.start ?? end));
  const escaped = markup.map((each) => each.replaceAll(/[$()*+.?[\\\]^{|}]/gu, "\\$&"));
  return new RegExp(escaped.join(LITERAL_CONTENT), "y");
}

/** Content cannot hold state data, or a key whose canonical form does not fit its type. */
function unlessUnreadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof NotContentError) return undefined;
    throw error;
  }
}

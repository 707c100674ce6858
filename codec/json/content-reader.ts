/**
 * Reads what the content writer wrote. The outermost list entries of moderate size stay packed: only their keys and member
 * names are read now, so an invalid value in one throws when it is unpacked.
 */
import type { DataSchemaNode, ListSchema, Schema } from "../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  type EntryNode,
  NO_CHILDREN,
  childrenIn,
  instancesOf,
  nodeKey,
  packedOf,
} from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import { inCanonicalOrder } from "../../model/values/canonical-order.ts";
import { type Member, type Members, NotContentError, jsonOf, membersOf, valid } from "./content-members.ts";
import { UNKNOWN_ORIGIN } from "./content-writer.ts";
import { type EntryGroup, PackedChildren } from "./packed-children.ts";
import { opaqueFromJson } from "./tenure-form.ts";

/** In a longer entry, the entries of its own lists are packed instead. */
export const MAX_PACKED_CHARACTERS = 16 * 1024;
const GROUP_CHARACTERS = 8 * 1024;

const QUOTE = 0x22;
const COMMA = 0x2c;
const OPEN_ARRAY = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

/** The entries that `similar` has too are shared with it, not read. Undefined if the text has another layout or schema. */
export function readContent(schema: Schema, text: string, similar?: DataTree): DataTree | undefined {
  return readTree(schema, new ContentReader(text, similar === undefined ? "slices" : "copies"), similar);
}

/** The same without packing, for a caller that needs every node. */
export function readWholeContent(schema: Schema, text: string): DataTree | undefined {
  return readTree(schema, new ContentReader(text, "none"));
}

function readTree(schema: Schema, reader: ContentReader, similar?: DataTree): DataTree | undefined {
  try {
    const roots = reader.object(membersOf(schema, undefined), [], similar?.roots);
    return reader.isAtEnd ? { schema, roots } : undefined;
  } catch (error) {
    if (error instanceof NotContentError) return undefined;
    throw error;
  }
}

/** `text` is an array of the list's entries. Throws NotContentError. */
export function readEntries(schema: Schema, list: ListSchema, text: string): readonly DataNode[] {
  const entries = new Map<string, DataNode>();
  new ContentReader(text, "slices").list(list, membersOf(schema, list), entries, NO_CHILDREN);
  return [...entries.values()];
}

/** Takes the JSON of an entry and that of each key. Throws NotContentError. */
export type EntryPacker = (text: string, keys: readonly string[]) => EntryNode;

/** Packs entries that have the same members as the example at every depth, without scanning them. */
export function packerLike(schema: Schema, list: ListSchema, example: string): EntryPacker {
  const members = membersOf(schema, list);
  const group = newGroup(members);
  new ContentReader(example, "slices").skimEntry(list, members, group);
  return (text, keyTexts) => {
    const keys = list.keys.map((leaf, index) => members.value(leaf, keyTexts[index] ?? ""));
    const key = nodeKey({ kind: "entry", schema: list, keys, children: NO_CHILDREN });
    return { kind: "entry", schema: list, keys, children: new PackedChildren(text, keys, key, group) };
  };
}

/** A slice keeps its whole text alive, which a copy does not. */
export function copyOf(slice: string): string {
  return ` ${slice}`.slice(1);
}

function newGroup(members: Members): EntryGroup {
  return {
    schemas: new Set(),
    bareLists: new Set(),
    unpack: (text) => new ContentReader(text, "none").object(members, []),
  };
}

/** How packed entries hold their text. */
type Packing = "slices" | "copies" | "none";

class ContentReader {
  readonly #text: string;
  readonly #packing: Packing;
  #at = 0;

  constructor(text: string, packing: Packing) {
    this.#text = text;
    this.#packing = packing;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#text.length;
  }

  /** Fills `keys` if it is an entry. */
  object(members: Members, keys: Value[], similar: Children = NO_CHILDREN): Children {
    const children = new Map<string, DataNode>();
    let unknown: Set<DataSchemaNode> | undefined;
    for (let member = this.#member(members); member !== undefined; member = this.#member(members, member)) {
      const { schema, below = members } = member;
      if (member.isAnnotation) {
        if (this.#value() !== UNKNOWN_ORIGIN || children.has(schema.id)) this.#fail();
        (unknown ??= new Set()).add(schema);
      } else if (schema.kind === "leaf") {
        const leaf = members.leaf(member, schema, this.#value());
        if (schema.isKey) keys[keyIndex(schema)] = leaf.value;
        else children.set(schema.id, unknown?.has(schema) === true ? { ...leaf, origin: "unknown" } : leaf);
      } else if (schema.kind === "container") {
        const inner = this.object(below, [], childrenIn(similar.get(schema.id)));
        if (inner.size > 0 || schema.presence) children.set(schema.id, { kind: "container", schema, children: inner });
      } else if (schema.kind === "list") this.list(schema, below, children, similar);
      else if (schema.kind === "leaf-list") {
        for (let more = this.#firstItem(); more; more = this.#nextItem()) {
          const node = { kind: "leaf-list-entry", schema, value: members.value(schema, this.#value()) } as const;
          children.set(nodeKey(node), node);
        }
      } else {
        const content = valid(schema, opaqueFromJson(jsonOf(schema, this.#value())));
        children.set(schema.id, { kind: "anydata", schema, ...content });
      }
    }
    return children;
  }

  list(schema: ListSchema, members: Members, into: Map<string, DataNode>, similar: Children): void {
    if (schema.keys.length === 0) this.#fail();
    const known = inCanonicalOrder(schema, instancesOf(similar, schema));
    let [next, groupEnd] = [0, 0];
    let group: EntryGroup | undefined;
    for (let more = this.#firstItem(); more; more = this.#nextItem()) {
      let entry = this.#takeIfSame(known[next]);
      if (entry !== undefined) next += 1;
      else {
        if (this.#packing !== "none" && this.#at > groupEnd)
          [group, groupEnd] = [newGroup(members), this.#at + GROUP_CHARACTERS];
        entry = this.#entry(schema, members, group, similar);
        const before = next < known.length ? similar.get(nodeKey(entry)) : undefined;
        // The search ends for good at an entry that has moved, so that it stays linear.
        if (before !== undefined) next = known.indexOf(before, next) + 1 || known.length;
      }
      into.set(nodeKey(entry), entry);
    }
  }

  #takeIfSame(known: DataNode | undefined): DataNode | undefined {
    const text = known && packedOf(known)?.text;
    if (text === undefined || this.#text.slice(this.#at, this.#at + text.length) !== text) return undefined;
    this.#at += text.length;
    return known;
  }

  #entry(schema: ListSchema, members: Members, group: EntryGroup | undefined, similar: Children): EntryNode {
    const start = this.#at;
    const keys = new Array<Value>(schema.keys.length);
    if (group !== undefined) this.skimEntry(schema, members, group, keys);
    const key = group && nodeKey(this.#withKeys(schema, keys, NO_CHILDREN));
    if (group === undefined || key === undefined || this.#at - start > MAX_PACKED_CHARACTERS) {
      this.#at = start;
      return this.#withKeys(schema, keys, this.object(members, keys, childrenIn(similar.get(key ?? ""))));
    }
    const text = this.#kept(this.#text.slice(start, this.#at));
    return { kind: "entry", schema, keys, children: new PackedChildren(text, keys, key, group) };
  }

  #withKeys(schema: ListSchema, keys: readonly Value[], children: Children): EntryNode {
    for (let at = 0; at < keys.length; at += 1) if (keys[at]?.kind !== "plain") this.#fail();
    return { kind: "entry", schema, keys, children };
  }

  skimEntry(list: ListSchema, members: Members, group: EntryGroup, keys?: Value[]): void {
    if (this.#skim(members, group, keys) === 0) group.bareLists.add(list);
  }

  /** Passes over an object, and notes its keys and the schema nodes in it. Counts its other values outside nested lists. */
  #skim(members: Members, group: EntryGroup, keys?: Value[]): number {
    const { schemas } = group;
    let values = 0;
    for (let member = this.#member(members); member !== undefined; member = this.#member(members, member)) {
      const { schema, below } = member;
      if (member.listedIn !== schemas) member.listedIn = schemas.add(schema);
      if (below === undefined) {
        const isKey = schema.kind === "leaf" && schema.isKey;
        if (!isKey) values += 1;
        if (keys === undefined || !isKey) this.#skipValue();
        else keys[keyIndex(schema)] = members.value(schema, this.#kept(this.#value()));
      } else if (schema.kind === "list") {
        for (let more = this.#firstItem(); more; more = this.#nextItem()) this.skimEntry(schema, below, group);
      } else values += this.#skim(below, group);
    }
    return values;
  }

  #kept(slice: string): string {
    return this.#packing === "copies" ? copyOf(slice) : slice;
  }

  /** Undefined at the end of the object. Without `previous`, the object starts here. */
  #member(members: Members, previous?: Member): Member | undefined {
    if (previous === undefined) this.#expect(OPEN_OBJECT);
    if (this.#take(CLOSE_OBJECT)) return undefined;
    if (previous !== undefined) this.#expect(COMMA);
    let member = previous === undefined ? members.next : previous.next;
    if (member === undefined || !this.#isAt(member.label)) {
      member = members.named(this.#text.slice(this.#at + 1, this.#text.indexOf('"', this.#at + 1)));
      if (!this.#isAt(member.label)) this.#fail();
      (previous ?? members).next = member;
    }
    this.#at += member.label.length;
    return member;
  }

  #isAt(label: string): boolean {
    return this.#text.slice(this.#at, this.#at + label.length) === label;
  }

  #firstItem(): boolean {
    this.#expect(OPEN_ARRAY);
    return !this.#take(CLOSE_ARRAY);
  }

  #nextItem(): boolean {
    if (this.#take(COMMA)) return true;
    this.#expect(CLOSE_ARRAY);
    return false;
  }

  #value(): string {
    const start = this.#at;
    this.#skipValue();
    return this.#text.slice(start, this.#at);
  }

  #skipValue(): void {
    const text = this.#text;
    let depth = 0;
    let isQuoted = false;
    for (let at = this.#at; at < text.length; at += 1) {
      const code = text.charCodeAt(at);
      if (code === QUOTE) isQuoted = !isQuoted;
      else if (isQuoted) at += code === BACKSLASH ? 1 : 0;
      else if (code === OPEN_ARRAY || code === OPEN_OBJECT) depth += 1;
      else if (code === COMMA ? depth === 0 : (code === CLOSE_ARRAY || code === CLOSE_OBJECT) && --depth < 0) {
        this.#at = at;
        return;
      }
    }
    this.#fail();
  }

  #take(code: number): boolean {
    if (this.#text.charCodeAt(this.#at) !== code) return false;
    this.#at += 1;
    return true;
  }

  #expect(code: number): void {
    if (!this.#take(code)) this.#fail();
  }

  #fail(): never {
    throw new NotContentError(`unexpected JSON at offset ${this.#at} of a stored configuration`);
  }
}

function keyIndex(key: DataSchemaNode): number {
  return key.parent?.kind === "list" ? key.parent.keys.findIndex((each) => each === key) : 0;
}

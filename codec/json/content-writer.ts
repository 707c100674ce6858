/**
 * Writes a configuration as a content document, and returns the tree that reading that text would give, so that nobody
 * has to parse it. The text is that of `dataToJson` in our own dialect, with origins and in canonical order and layout.
 */
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, type ParentNode, isUserOrdered } from "../../model/tree.ts";
import type { PlainValue, Value } from "../../model/value.ts";
import { compareSortKeys, sortKeyOf } from "../../model/values/canonical-order.ts";
import { parseValue, simpleTypesOf } from "../../model/values/canonical-value.ts";
import { jsonFormOf } from "./json-form.ts";
import { type JsonValue, formatJson } from "./json-value.ts";
import { opaqueToJson, originToJson, sealedToJson } from "./tenure-form.ts";

export interface Content {
  readonly text: string;
  /** Undefined if a union value would be read back as another member type. */
  readonly tree: DataTree | undefined;
}

interface Written {
  readonly text: string;
  readonly node: DataNode;
}

type Child = readonly [key: string, node: DataNode];

/** A member of a JSON object. */
interface Member {
  readonly name: string;
  readonly text: string;
  /** A key leaf and an annotation have neither a child nor entries. */
  readonly child: Child | undefined;
  readonly entries: readonly Child[] | undefined;
}

/** Entries of shorter lists are written again each time. */
const LONG_LIST = 16;
const UNKNOWN_ORIGIN = canonical(originToJson("unknown"));

/** Trees that share list entries with one that this writer has written or returned cost only their differences. */
export class ContentWriter {
  readonly #schema: Schema;
  readonly #entries = new Map<DataNode, Written>();
  #readsBack = true;

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  write({ schema, roots }: DataTree): Content {
    const { text, children } = this.#object(roots, undefined);
    return { text, tree: this.#readsBack ? { schema, roots: children } : undefined };
  }

  #object(source: Children, parent: ParentNode | undefined): { readonly text: string; readonly children: Children } {
    const members = this.#members(source, parent?.schema.module);
    if (parent?.kind === "entry") {
      for (const [index, key] of parent.schema.keys.entries()) {
        const value = parent.keys[index];
        if (value === undefined) throw new RangeError(`entry of ${parent.schema.schemaPath} lacks key ${key.name}`);
        insert(members, { name: key.name, text: this.#value(value, key), child: undefined, entries: undefined });
      }
    }
    const children = new Map<string, DataNode>();
    let text = "";
    for (const { name, text: value, child, entries } of members) {
      // YANG identifiers need no escapes.
      text += `${text === "" ? '"' : ',"'}${name}":${value}`;
      if (child !== undefined) children.set(child[0], child[1]);
      if (entries !== undefined) for (const [key, node] of entries) children.set(key, node);
    }
    return { text: `{${text}}`, children };
  }

  /** Sorted by name. */
  #members(source: Children, parentModule: string | undefined): Member[] {
    const members: Member[] = [];
    let lists: Map<DataSchemaNode, Child[]> | undefined;
    for (const child of source) {
      const node = child[1];
      const name = nameOf(node.schema, parentModule);
      if (node.kind === "entry" || node.kind === "leaf-list-entry") {
        lists ??= new Map();
        if (lists.get(node.schema)?.push(child) === undefined) lists.set(node.schema, [child]);
      } else if (node.kind !== "leaf") {
        const { text, node: written } = this.#node(node);
        if (node.kind === "anydata" || node.schema.presence || text !== "{}")
          insert(members, { name, text, child: [child[0], written], entries: undefined });
      } else if (node.origin !== "default") {
        insert(members, { name, text: this.#value(node.value, node.schema), child, entries: undefined });
        if (node.origin === "unknown")
          insert(members, { name: `@${name}`, text: UNKNOWN_ORIGIN, child: undefined, entries: undefined });
      }
    }
    if (lists !== undefined)
      for (const [schema, entries] of lists) insert(members, this.#list(nameOf(schema, parentModule), schema, entries));
    return members;
  }

  #list(name: string, schema: DataSchemaNode, source: readonly Child[]): Member {
    const texts: string[] = [];
    const entries = inCanonicalOrder(schema, source).map(([key, node]): Child => {
      const written = source.length < LONG_LIST ? this.#node(node) : this.#remembered(node);
      texts.push(written.text);
      return [key, written.node];
    });
    return { name, text: `[${texts.join(",")}]`, child: undefined, entries };
  }

  #remembered(node: DataNode): Written {
    let written = this.#entries.get(node);
    if (written === undefined) {
      written = this.#node(node);
      this.#entries.set(node, written).set(written.node, written);
    }
    return written;
  }

  #node(node: DataNode): Written {
    switch (node.kind) {
      case "container":
      case "entry": {
        const { text, children } = this.#object(node.children, node);
        return { text, node: { ...node, children } };
      }
      case "leaf":
      case "leaf-list-entry":
        return { text: this.#value(node.value, node.schema), node };
      case "anydata":
        return { text: canonical(opaqueToJson(node)), node };
    }
  }

  #value(value: Value, leaf: LeafSchema | LeafListSchema): string {
    if (value.kind === "sealed")
      return canonical(sealedToJson(value, simpleTypesOf(leaf.type).length === 1 ? "known" : "written"));
    if (leaf.type.kind !== value.type && this.#fitsEarlierMember(value, leaf)) this.#readsBack = false;
    const form = jsonFormOf(value.type);
    return form === "string" ? JSON.stringify(value.text) : form === "empty" ? "[null]" : value.text;
  }

  #fitsEarlierMember({ type, text }: PlainValue, leaf: LeafSchema | LeafListSchema): boolean {
    const rivals = simpleTypesOf(leaf.type).filter(({ kind }) => jsonFormOf(kind) === jsonFormOf(type));
    if (rivals.every(({ kind }) => kind === type)) return false;
    for (const { kind } of rivals) {
      const read = parseValue(leaf.type, text, { schema: this.#schema, form: { kind: "canonical" }, as: kind });
      if (read.kind === "ok") return kind !== type;
    }
    return false;
  }
}

/** Objects have few members, for which this is faster than sorting. */
function insert(members: Member[], member: Member): void {
  let at = members.length;
  for (; at > 0; at -= 1) {
    const before = members[at - 1];
    if (before === undefined || before.name < member.name) break;
    members[at] = before;
  }
  members[at] = member;
}

function nameOf(schema: DataSchemaNode, parentModule: string | undefined): string {
  return schema.module === parentModule ? schema.name : schema.id;
}

function canonical(json: JsonValue): string {
  return formatJson(json, { layout: "canonical" });
}

function inCanonicalOrder(schema: DataSchemaNode, entries: readonly Child[]): readonly Child[] {
  if (entries.length === 1 || isUserOrdered(schema)) return entries;
  const valuesOf = (node: DataNode): readonly Value[] =>
    node.kind === "entry" ? node.keys : node.kind === "leaf-list-entry" ? [node.value] : [];
  return entries
    .map((entry) => ({ entry, keys: valuesOf(entry[1]).map(sortKeyOf) }))
    .sort((a, b) => compareSortKeys(a.keys, b.keys))
    .map(({ entry }) => entry);
}

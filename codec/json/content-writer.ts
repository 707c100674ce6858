/**
 * Writes a configuration as a content document, and returns the tree that reading that text would give, so that nobody
 * has to parse it. The text is that of `dataToJson` in our own dialect, with origins and in canonical order and layout.
 */
import { compareText } from "../../model/compare-text.ts";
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

interface Child {
  readonly key: string;
  readonly node: DataNode;
}

interface Member {
  readonly name: string;
  readonly text: string;
  readonly children: readonly Child[];
}

/** Entries of shorter lists are written again each time. */
const LONG_LIST = 16;
const NONE: readonly Child[] = [];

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
        members.push({ name: key.name, text: this.#value(value, key), children: NONE });
      }
    }
    members.sort((a, b) => compareText(a.name, b.name));
    const children = new Map<string, DataNode>();
    const parts: string[] = [];
    for (const member of members) {
      // YANG identifiers need no escapes.
      parts.push(`"${member.name}":${member.text}`);
      for (const { key, node } of member.children) children.set(key, node);
    }
    return { text: `{${parts.join(",")}}`, children };
  }

  #members(source: Children, parentModule: string | undefined): Member[] {
    const members: Member[] = [];
    let lists: Map<DataSchemaNode, [string, DataNode][]> | undefined;
    for (const each of source) {
      const [key, node] = each;
      if (node.kind === "entry" || node.kind === "leaf-list-entry") {
        lists ??= new Map();
        if (lists.get(node.schema)?.push(each) === undefined) lists.set(node.schema, [each]);
      } else if (node.kind !== "leaf" || node.origin !== "default") {
        const written = this.#node(node);
        if (node.kind === "container" && !node.schema.presence && written.text === "{}") continue;
        const name = nameOf(node.schema, parentModule);
        members.push({ name, text: written.text, children: [{ key, node: written.node }] });
        if (node.kind === "leaf" && node.origin !== "set")
          members.push({ name: `@${name}`, text: canonical(originToJson(node.origin)), children: NONE });
      }
    }
    for (const [schema, entries] of lists ?? []) {
      const texts: string[] = [];
      const children = inCanonicalOrder(schema, entries).map(([key, node]): Child => {
        const written = entries.length < LONG_LIST ? this.#node(node) : this.#remembered(node);
        texts.push(written.text);
        return { key, node: written.node };
      });
      members.push({ name: nameOf(schema, parentModule), text: `[${texts.join(",")}]`, children });
    }
    return members;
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

function nameOf(schema: DataSchemaNode, parentModule: string | undefined): string {
  return schema.module === parentModule ? schema.name : schema.id;
}

function canonical(json: JsonValue): string {
  return formatJson(json, { layout: "canonical" });
}

function inCanonicalOrder(
  schema: DataSchemaNode,
  entries: readonly [string, DataNode][],
): readonly [string, DataNode][] {
  if (entries.length === 1 || isUserOrdered(schema)) return entries;
  const valuesOf = (node: DataNode): readonly Value[] =>
    node.kind === "entry" ? node.keys : node.kind === "leaf-list-entry" ? [node.value] : [];
  return entries
    .map((entry) => ({ entry, keys: valuesOf(entry[1]).map(sortKeyOf) }))
    .sort((a, b) => compareSortKeys(a.keys, b.keys))
    .map(({ entry }) => entry);
}

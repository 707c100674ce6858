/**
 * Writes a configuration as a content document: the text of `dataToJson` in our own dialect, with origins and in canonical
 * order and layout. A packed entry has its text already.
 */
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, type ParentNode, packedOf } from "../../model/tree.ts";
import type { PlainValue, Value } from "../../model/value.ts";
import { inCanonicalOrder } from "../../model/values/canonical-order.ts";
import { parseValue, simpleTypesOf } from "../../model/values/canonical-value.ts";
import { jsonFormOf } from "./json-form.ts";
import { type JsonValue, formatJson } from "./json-value.ts";
import { opaqueToJson, originToJson, sealedToJson } from "./tenure-form.ts";
import { appendTo } from "../../model/grouped.ts";
import { memberName } from "./content-members.ts";

export interface Content {
  readonly text: string;
  /** False if a reported default was left out, or a union value would be read back as another member type. */
  readonly isExact: boolean;
}

interface Member {
  readonly name: string;
  readonly text: string;
}

export const UNKNOWN_ORIGIN: string = canonical(originToJson("unknown"));

export function writeContent({ schema, roots }: DataTree): Content {
  return new ContentWriter(schema).write(roots, undefined);
}

export function writeEntry(schema: Schema, entry: ParentNode): Content {
  const text = packedOf(entry)?.text;
  return text === undefined ? new ContentWriter(schema).write(entry.children, entry) : { text, isExact: true };
}

/** Undefined if it would be read back as another member of its union. */
export function writeValue(schema: Schema, leaf: LeafSchema | LeafListSchema, value: Value): string | undefined {
  return new ContentWriter(schema).exactValue(value, leaf);
}

class ContentWriter {
  readonly #schema: Schema;
  #isExact = true;

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  write(children: Children, parent: ParentNode | undefined): Content {
    return { text: this.#object(children, parent), isExact: this.#isExact };
  }

  exactValue(value: Value, leaf: LeafSchema | LeafListSchema): string | undefined {
    const text = this.#value(value, leaf);
    return this.#isExact ? text : undefined;
  }

  #object(children: Children, parent: ParentNode | undefined): string {
    const members = this.#members(children, parent?.schema.module);
    if (parent?.kind === "entry") {
      for (const [index, key] of parent.schema.keys.entries()) {
        const value = parent.keys[index];
        if (value === undefined) throw new RangeError(`entry of ${parent.schema.schemaPath} lacks key ${key.name}`);
        insert(members, { name: key.name, text: this.#value(value, key) });
      }
    }
    let text = "";
    // YANG identifiers need no escapes.
    for (const { name, text: value } of members) text += `${text === "" ? '"' : ',"'}${name}":${value}`;
    return `{${text}}`;
  }

  /** Sorted by name. */
  #members(children: Children, parentModule: string | undefined): Member[] {
    const members: Member[] = [];
    let lists: Map<DataSchemaNode, DataNode[]> | undefined;
    for (const node of children.values()) {
      if (node.kind === "entry" || node.kind === "leaf-list-entry")
        appendTo((lists ??= new Map<DataSchemaNode, DataNode[]>()), node.schema, node);
      else if (node.kind === "leaf" && node.origin === "default") this.#isExact = false;
      else {
        const [name, text] = [memberName(node.schema, parentModule), this.#node(node)];
        if (node.kind !== "container" || node.schema.presence || text !== "{}") insert(members, { name, text });
        if (node.kind === "leaf" && node.origin === "unknown")
          insert(members, { name: `@${name}`, text: UNKNOWN_ORIGIN });
      }
    }
    for (const [schema, entries] of lists ?? []) {
      const texts = inCanonicalOrder(schema, entries).map((entry) => this.#node(entry));
      insert(members, { name: memberName(schema, parentModule), text: `[${texts.join(",")}]` });
    }
    return members;
  }

  #node(node: DataNode): string {
    switch (node.kind) {
      case "container":
      case "entry":
        return packedOf(node)?.text ?? this.#object(node.children, node);
      case "leaf":
      case "leaf-list-entry":
        return this.#value(node.value, node.schema);
      case "anydata":
        return canonical(opaqueToJson(node));
    }
  }

  #value(value: Value, leaf: LeafSchema | LeafListSchema): string {
    if (value.kind === "sealed")
      return canonical(sealedToJson(value, simpleTypesOf(leaf.type).length === 1 ? "known" : "written"));
    if (leaf.type.kind !== value.type && this.#fitsEarlierMember(value, leaf)) this.#isExact = false;
    const form = jsonFormOf(value.type);
    return form === "string" ? JSON.stringify(value.text) : form === "empty" ? "[null]" : value.text;
  }

  #fitsEarlierMember({ type, text }: PlainValue, leaf: LeafSchema | LeafListSchema): boolean {
    const rivals = simpleTypesOf(leaf.type).filter(({ kind }) => jsonFormOf(kind) === jsonFormOf(type));
    if (rivals.every(({ kind }) => kind === type)) return false;
    const context = { schema: this.#schema, form: { kind: "json", module: leaf.module } } as const;
    const readAs = rivals.find((member) => parseValue(member, text, context).kind === "ok");
    return readAs !== undefined && readAs.kind !== type;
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

function canonical(json: JsonValue): string {
  return formatJson(json, { layout: "canonical" });
}

/** The members that the objects of a content document can have, by name. */
import type { Result } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import {
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type ParentSchemaNode,
  type Schema,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import type { LeafNode } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import { type JsonValue, jsonString } from "./json-value.ts";
import { parseJson } from "./parse-json.ts";
import { builtInTypes, sealedFromJson } from "./tenure-form.ts";
import { JsonValueReader } from "./value-from-json.ts";

/** The text is not what the content writer gives for this schema. */
export class NotContentError extends Error {}

export interface Member {
  /** The name in quotes, and a colon. */
  readonly label: string;
  readonly schema: DataSchemaNode;
  /** It gives the origin of the leaf. */
  readonly isAnnotation: boolean;
  readonly below: Members | undefined;
  /** The member that followed it last time, which is tried first. */
  next: Member | undefined;
  /** The latest set to which its schema node was added. */
  listedIn: Set<DataSchemaNode> | undefined;
  leafs: Map<string, LeafNode> | undefined;
}

/** A longer string would keep the document alive from which it was sliced. */
const SHARED_LEAFS = { count: 16, characters: 12 } as const;

const tables = new WeakMap<Schema | ParentSchemaNode, Members>();

export function membersOf(schema: Schema, parent: ParentSchemaNode | undefined): Members {
  return getOrCreate(tables, parent ?? schema, () => new Members(schema, parent));
}

export class Members {
  /** The first member of the last object. */
  next: Member | undefined;
  readonly #schema: Schema;
  readonly #parent: ParentSchemaNode | undefined;
  readonly #byName = new Map<string, Member>();
  readonly #values: JsonValueReader;

  constructor(schema: Schema, parent: ParentSchemaNode | undefined) {
    this.#schema = schema;
    this.#parent = parent;
    this.#values = new JsonValueReader(schema, []);
  }

  named(name: string): Member {
    const known = this.#byName.get(name);
    if (known !== undefined) return known;
    const module = this.#parent?.module;
    const isAnnotation = name.startsWith("@");
    const given = isAnnotation ? name.slice(1) : name;
    const schema = childSchemas(this.#schema, this.#parent).get(given.includes(":") ? given : `${module}:${given}`);
    const own = schema?.config === true ? `${isAnnotation ? "@" : ""}${memberName(schema, module)}` : undefined;
    if (schema === undefined || own !== name) throw new NotContentError(`unexpected member ${name}`);
    const below = isParentSchema(schema) && !isAnnotation ? membersOf(this.#schema, schema) : undefined;
    const label = ['"', own, '":'].join("");
    const member = { label, schema, isAnnotation, below, next: undefined, listedIn: undefined, leafs: undefined };
    this.#byName.set(own, member);
    return member;
  }

  /** Most leafs have one of a few short values, and share a node. */
  leaf(member: Member, schema: LeafSchema, text: string): LeafNode {
    const shared = text.length <= SHARED_LEAFS.characters ? (member.leafs ??= new Map<string, LeafNode>()) : undefined;
    const leaf = shared?.get(text) ?? { kind: "leaf", schema, value: this.value(schema, text), origin: "set" };
    if (shared !== undefined && shared.size < SHARED_LEAFS.count) shared.set(text, leaf);
    return leaf;
  }

  value(leaf: LeafSchema | LeafListSchema, text: string): Value {
    const json = jsonOf(leaf, text);
    return json.kind === "object"
      ? valid(leaf, sealedFromJson(json, builtInTypes(simpleTypesOf(leaf.type))))
      : valid(leaf, this.#values.read(leaf, json));
  }
}

export function memberName(schema: DataSchemaNode, parentModule: string | undefined): string {
  return schema.module === parentModule ? schema.name : schema.id;
}

export function jsonOf(node: DataSchemaNode, text: string): JsonValue {
  if (text.startsWith('"') && !text.includes("\\")) return jsonString(text.slice(1, -1));
  return /^[1-9]\d*$/u.test(text) ? { kind: "number", text } : valid(node, parseJson(text, { source: "content" }));
}

export function valid<T>({ schemaPath }: DataSchemaNode, result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw new NotContentError(`a stored value of ${schemaPath} is invalid under the device's YANG modules`);
}

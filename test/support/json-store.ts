/**
 * A datastore of plain JSON for the appliers of RESTCONF and gNMI requests in tests. It knows a schema and what RFC 7950 says of data, and
 * shares nothing with compare, renderers and trees of the product, so that a mistake there cannot hide here.
 */
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { Json } from "../verdicts/verdict-case.ts";

/** A step of a path: its keys in the order of the key statement; the value of a leaf-list entry. None: the node as a whole. */
export interface JsonStep {
  readonly schema: DataSchemaNode;
  readonly keys?: readonly string[];
}

/** Where an entry of a user-ordered list goes. */
export type JsonPlace =
  { readonly where: "first" | "last" } | { readonly where: "before" | "after"; readonly keys: readonly string[] };

/** Children by `module:name`: an object for a container, an array for a list or leaf-list, else the value as it stands. */
export type Content = Map<string, Item>;
type Item =
  | { readonly kind: "container"; readonly content: Content }
  | { readonly kind: "list"; readonly entries: Content[] }
  | { readonly kind: "leaf-list"; readonly values: Json[] }
  | { readonly kind: "value"; readonly value: Json };

type Children = ReadonlyMap<string, DataSchemaNode>;

export class JsonStore {
  readonly #schema: Schema;
  readonly #choices: "exclusive" | "unknown";
  readonly #root: Content;

  /** `exclusive`: a node of one case takes those of other cases away (RFC 7950, 7.9). */
  constructor(schema: Schema, data: Json, choices: "exclusive" | "unknown") {
    this.#schema = schema;
    this.#choices = choices;
    this.#root = contentOf(schema.roots, data, undefined);
  }

  /** RFC 7951, every name with its module. */
  toJson(): Json {
    return jsonOf(this.#root);
  }

  /** What `{"module:name": ..}` says, put below the node at a path; containers without presence on the way come by themselves. */
  merge(above: readonly JsonStep[], data: Json): void {
    const schemas = this.#schemasBelow(above);
    this.#mergeInto(this.#children(above), schemas, contentOf(schemas, data, above.at(-1)?.schema.module));
  }

  /** Puts one node in place of what is at its path; an entry that exists keeps its place. */
  replace(path: readonly JsonStep[], data: Json): void {
    const last = lastOf(path);
    const above = path.slice(0, -1);
    const before = this.#memberAt(path);
    if (last.keys === undefined || before === undefined) {
      this.remove(path);
      this.merge(above, data);
      return;
    }
    const fresh = contentOf(this.#schemasBelow(above), data, above.at(-1)?.schema.module).get(last.schema.id);
    if (fresh?.kind === "list" && before.item.kind === "list")
      before.item.entries.splice(before.index, 1, ...fresh.entries);
  }

  exists(path: readonly JsonStep[]): boolean {
    const last = path.at(-1);
    if (last === undefined) return true;
    if (last.keys !== undefined) return this.#memberAt(path) !== undefined;
    return this.#find(path.slice(0, -1))?.has(last.schema.id) ?? false;
  }

  remove(path: readonly JsonStep[]): void {
    const last = lastOf(path);
    const member = this.#memberAt(path);
    if (member !== undefined) membersOf(member.item).splice(member.index, 1);
    else if (last.keys === undefined) this.#find(path.slice(0, -1))?.delete(last.schema.id);
  }

  /** Puts an entry that is there to another place of its list. */
  place(path: readonly JsonStep[], place: JsonPlace): void {
    const member = this.#memberAt(path);
    if (member === undefined) throw new Error("data-missing: nothing to place");
    const members = membersOf(member.item);
    const [moved] = members.splice(member.index, 1);
    let at = place.where === "first" ? 0 : members.length;
    if (place.where === "before" || place.where === "after") {
      const anchor = this.#memberAt([...path.slice(0, -1), { schema: lastOf(path).schema, keys: place.keys }]);
      if (anchor === undefined) throw new Error(`missing-instance: no ${place.keys.join()} to stand beside`);
      at = anchor.index + (place.where === "after" ? 1 : 0);
    }
    members.splice(at, 0, moved as never);
  }

  #schemasBelow(path: readonly JsonStep[]): Children {
    return path.length === 0 ? this.#schema.roots : childrenOf(lastOf(path).schema);
  }

  #find(path: readonly JsonStep[]): Content | undefined {
    let content: Content | undefined = this.#root;
    for (const [depth, step] of path.entries()) {
      if (step.keys !== undefined) {
        const member = this.#memberAt(path.slice(0, depth + 1));
        content = member?.item.kind === "list" ? member.item.entries[member.index] : undefined;
      } else {
        const item: Item | undefined = content.get(step.schema.id);
        content = item?.kind === "container" ? item.content : undefined;
      }
      if (content === undefined) return undefined;
    }
    return content;
  }

  /** As `#find`, but what exists only through its children is made. */
  #children(path: readonly JsonStep[]): Content {
    const found = this.#find(path);
    if (found !== undefined) return found;
    const { schema } = lastOf(path);
    if (schema.kind !== "container" || schema.presence) throw new Error(`data-missing: ${schema.schemaPath}`);
    const content: Content = new Map();
    const above = this.#children(path.slice(0, -1));
    this.#selectCase(above, this.#schemasBelow(path.slice(0, -1)), schema);
    above.set(schema.id, { kind: "container", content });
    return content;
  }

  #memberAt(path: readonly JsonStep[]): { readonly item: Item; readonly index: number } | undefined {
    const { schema, keys } = lastOf(path);
    const item = this.#find(path.slice(0, -1))?.get(schema.id);
    if (item === undefined || keys === undefined) return undefined;
    const wanted = JSON.stringify(keys);
    const index = keysOf(schema, item).findIndex((each) => JSON.stringify(each) === wanted);
    return index < 0 ? undefined : { item, index };
  }

  #mergeInto(into: Content, schemas: Children, from: Content): void {
    for (const [id, item] of from) {
      const schema = schemaOf(schemas, id);
      this.#selectCase(into, schemas, schema);
      const there = into.get(id);
      if (item.kind === "container" && there?.kind === "container") {
        this.#mergeInto(there.content, childrenOf(schema), item.content);
      } else if (item.kind === "list" && there?.kind === "list") {
        const keys = keysOf(schema, there).map((each) => JSON.stringify(each));
        for (const [index, each] of keysOf(schema, item).entries()) {
          const same = there.entries[keys.indexOf(JSON.stringify(each))];
          const entry = item.entries[index] ?? (new Map() as Content);
          if (same === undefined) there.entries.push(entry);
          else this.#mergeInto(same, childrenOf(schema), entry);
        }
      } else if (item.kind === "leaf-list" && there?.kind === "leaf-list") {
        const known = new Set(there.values.map(keyText));
        there.values.push(...item.values.filter((value) => !known.has(keyText(value))));
      } else {
        into.set(id, item);
      }
    }
  }

  #selectCase(content: Content, schemas: Children, schema: DataSchemaNode): void {
    if (this.#choices === "unknown") return;
    const own = new Map(schema.cases.map((each) => [each.choice, each.case]));
    for (const id of content.keys()) {
      const { cases } = schemaOf(schemas, id);
      if (cases.some((each) => own.has(each.choice) && own.get(each.choice) !== each.case)) content.delete(id);
    }
  }
}

/** The text of a value in a path: `[null]` of type empty has none. */
function keyText(value: Json | undefined): string {
  if (value === undefined) throw new Error("missing-element: an entry lacks a key");
  return typeof value === "object" ? "" : String(value);
}

function keysOf(schema: DataSchemaNode, item: Item): readonly (readonly string[])[] {
  if (item.kind === "leaf-list") return item.values.map((value) => [keyText(value)]);
  if (item.kind !== "list" || schema.kind !== "list") return [];
  return item.entries.map((entry) =>
    schema.keys.map(({ id }) => {
      const key = entry.get(id);
      return keyText(key?.kind === "value" ? key.value : undefined);
    }),
  );
}

function membersOf(item: Item): unknown[] {
  if (item.kind === "list") return item.entries;
  if (item.kind === "leaf-list") return item.values;
  throw new Error("not a list");
}

function contentOf(schemas: Children, data: Json, parentModule: string | undefined): Content {
  if (typeof data !== "object" || data === null || Array.isArray(data)) throw new Error("invalid-value: no object");
  return new Map(
    Object.entries(data).map(([name, value]) => {
      const id = name.includes(":") ? name : `${parentModule ?? ""}:${name}`;
      return [id, itemOf(schemaOf(schemas, id), value)];
    }),
  );
}

function itemOf(schema: DataSchemaNode, value: Json): Item {
  switch (schema.kind) {
    case "container":
      return { kind: "container", content: contentOf(schema.children, value, schema.module) };
    case "list":
      return { kind: "list", entries: arrayOf(value).map((each) => contentOf(schema.children, each, schema.module)) };
    case "leaf-list":
      return { kind: "leaf-list", values: [...arrayOf(value)] };
    default:
      return { kind: "value", value };
  }
}

function jsonOf(content: Content): Json {
  const members = [...content].map(([id, item]): [string, Json] => {
    if (item.kind === "container") return [id, jsonOf(item.content)];
    if (item.kind === "list") return [id, item.entries.map(jsonOf)];
    return [id, item.kind === "leaf-list" ? item.values : item.value];
  });
  return Object.fromEntries(members.filter(([, value]) => !Array.isArray(value) || value.length > 0));
}

function arrayOf(value: Json): readonly Json[] {
  if (!Array.isArray(value)) throw new Error("invalid-value: no array");
  return value as readonly Json[];
}

function schemaOf(schemas: Children, id: string): DataSchemaNode {
  const schema = schemas.get(id);
  if (schema === undefined) throw new Error(`unknown-element: ${id}`);
  return schema;
}

export function childrenOf(schema: DataSchemaNode): Children {
  return schema.kind === "container" || schema.kind === "list" ? schema.children : new Map();
}

export function lastOf(path: readonly JsonStep[]): JsonStep {
  const last = path.at(-1);
  if (last === undefined) throw new Error("invalid-value: the datastore itself cannot be edited so");
  return last;
}

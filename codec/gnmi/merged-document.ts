/**
 * Merges gNMI updates of any granularity into one RFC 7951 document. Nodes that the schema lacks and values of the
 * wrong type are kept, so that the data reader reports them as it does for every protocol.
 */
import { localName } from "../../model/path.ts";
import { type JsonMember, type JsonObject, type JsonValue, jsonObject } from "../json/json-value.ts";
import type { GnmiPath, GnmiPathElem } from "../path/gnmi-path-text.ts";
import { type GnmiKeyOptions, unquoted } from "../path/gnmi-path.ts";
import {
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type ListSchema,
  type ParentSchemaNode,
  type Schema,
  isParentSchema,
} from "../../model/schema.ts";
import type { ReadWarning } from "../../model/unmanaged.ts";
import { LeafValues } from "./leaf-values.ts";
import type { NameHints, NodeNames } from "./node-names.ts";
import { MalformedReply } from "./malformed-reply.ts";

/** The children of a container or entry by node id, or the entries of a list by their keys. */
interface Branch {
  readonly kind: "members" | "entries";
  readonly parts: Map<string, Branch | JsonValue>;
  /** Members that one JSON object had twice. */
  repeated?: JsonMember[];
}

interface Source extends NameHints {
  /** JSON_IETF values are not corrected here, so the reader can warn of their deviations. */
  readonly isIetf: boolean;
}

interface MergeOptions extends GnmiKeyOptions {
  /** `config` drops operational state. */
  readonly nodes: "config" | "all";
}

const WARNINGS = {
  "key-mismatch": "the key in the gNMI path differs from the key in the value, which is used (options.keyQuotes)",
  "order-unknown": "a user-ordered list arrived as a JSON object, which may not keep its order (options.encoding)",
};

export class MergedDocument {
  readonly #root: Branch = { kind: "members", parts: new Map() };
  readonly #names: NodeNames;
  readonly #values: LeafValues;
  readonly #options: MergeOptions;
  readonly #warnings = new Map<DataSchemaNode, ReadWarning>();
  #unidentified = 0;

  constructor(schema: Schema, names: NodeNames, options: MergeOptions) {
    this.#names = names;
    this.#values = new LeafValues(schema);
    this.#options = options;
  }

  json(): JsonValue {
    return toJson(this.#root);
  }

  warnings(): readonly ReadWarning[] {
    return [...this.#warnings.values()];
  }

  /** `decode` is not called for a node that is dropped. Throws MalformedReply. */
  update({ elem }: GnmiPath, decode: () => JsonValue, source: Source): void {
    const nodes = this.#names.along({ elem }, source);
    // State must not create the list entries above it.
    if (this.#options.nodes === "config" && nodes.some(({ config }) => !config)) return;
    const unknown = elem[nodes.length];
    if (unknown !== undefined) {
      this.#open(nodes, elem).parts.set(unknown.name, jsonObject([]));
      return;
    }
    const node = nodes.at(-1);
    const json = node === undefined ? this.#unwrapRoot(decode()) : this.#unwrap(node, decode());
    if (node === undefined || node.kind === "container" || (node.kind === "list" && this.#keysIn(node, elem.at(-1)))) {
      this.#mergeMembers(this.#open(nodes, elem), node, soleObject(json, node), source);
    } else {
      this.#mergeNode(this.#open(nodes.slice(0, -1), elem), node, json, source);
    }
  }

  delete({ elem }: GnmiPath, hints: NameHints): void {
    const nodes = this.#names.along({ elem }, hints);
    if (nodes.length < elem.length) return;
    const steps = nodes.flatMap((node, depth) => {
      const keys = node.kind === "list" ? this.#keysIn(node, elem[depth]) : undefined;
      return keys === undefined ? [node.id] : [node.id, this.#identity(keys)];
    });
    const last = steps.pop();
    let part: Branch | JsonValue | undefined = this.#root;
    for (const step of steps) part = isBranch(part) ? part.parts.get(step) : undefined;
    if (last === undefined) this.#root.parts.clear();
    else if (isBranch(part)) part.parts.delete(last);
  }

  /** The container or entry at a path, created with its ancestors and their keys. */
  #open(nodes: readonly DataSchemaNode[], elem: readonly GnmiPathElem[]): Branch {
    return nodes.reduce((parent, node, depth) => {
      if (node.kind !== "list") return branchIn(parent, node.id, "members");
      const keys = this.#keysIn(node, elem[depth]);
      if (keys === undefined) throw new MalformedReply(`the path lacks a key of list ${node.name}`);
      const entry = branchIn(branchIn(parent, node.id, "entries"), this.#identity(keys), "members");
      if (entry.parts.size === 0) for (const [key, value] of keys) entry.parts.set(key.id, value);
      return entry;
    }, this.#root);
  }

  #keysIn(list: ListSchema, elem: GnmiPathElem | undefined): Keys | undefined {
    return allKeys(list, (key) => {
      const text = [...(elem?.key ?? [])].find(([name]) => localName(name) === key.name)?.[1];
      if (text === undefined) return undefined;
      return this.#values.key(key, this.#options.keyQuotes === "surrounding" ? unquoted(text) : text);
    });
  }

  #identity(keys: Keys): string {
    return JSON.stringify(keys.map(([key, value]) => this.#values.canonical(key, value)));
  }

  /** Some servers put the root into `data`, as RESTCONF does. Another wrapper would hide the whole configuration. */
  #unwrapRoot(json: JsonValue): JsonValue {
    const isRoot = ({ name }: JsonMember): boolean => this.#names.candidates(undefined, name).length > 0;
    const only = json.kind === "object" && json.members.length === 1 ? json.members[0] : undefined;
    if (only?.value.kind !== "object" || isRoot(only)) return json;
    if (localName(only.name) === "data") return only.value;
    if (only.value.members.some((member) => member.name.includes(":") && isRoot(member)))
      throw new MalformedReply(`the top-level nodes are inside an unknown member ${only.name}`);
    return json;
  }

  /** Some servers repeat the last path element as the only member of the value. */
  #unwrap(node: DataSchemaNode, json: JsonValue): JsonValue {
    const only = json.kind === "object" && json.members.length === 1 ? json.members[0] : undefined;
    if (only === undefined || localName(only.name) !== node.name) return json;
    if (!isParentSchema(node)) return node.kind === "leaf" || node.kind === "leaf-list" ? only.value : json;
    const [child] = this.#names.candidates(node, only.name);
    const inner = only.value.kind === "array" ? only.value.items[0] : only.value;
    return child === undefined || (child.kind === "leaf" && inner?.kind === "object") ? only.value : json;
  }

  #mergeMembers(branch: Branch, parent: ParentSchemaNode | undefined, json: JsonObject, source: Source): void {
    const seen = new Set<DataSchemaNode | undefined>();
    for (const { name, value } of json.members) {
      const node = this.#names.child(parent, name, source);
      if (node === undefined) branch.parts.set(name, value);
      else if (seen.has(node)) (branch.repeated ??= []).push({ name: node.id, value });
      else if (node.config || this.#options.nodes === "all") this.#mergeNode(branch, node, value, source);
      seen.add(node);
    }
  }

  #mergeNode(parent: Branch, node: DataSchemaNode, json: JsonValue, source: Source): void {
    if (node.kind === "leaf") this.#setLeaf(parent, node, json, source);
    else if (node.kind === "leaf-list") this.#setLeafList(parent, node, json, source);
    else if (node.kind === "container" && json.kind === "object")
      this.#mergeMembers(branchIn(parent, node.id, "members"), node, json, source);
    else if (node.kind === "list" && (json.kind === "array" || json.kind === "object"))
      this.#mergeEntries(
        branchIn(parent, node.id, "entries"),
        node,
        json.kind === "array" ? json.items : this.#entriesIn(node, json),
        source,
      );
    else parent.parts.set(node.id, json);
  }

  #mergeEntries(entries: Branch, list: ListSchema, items: readonly JsonValue[], source: Source): void {
    const seen = new Set<string>();
    for (const item of items) {
      const members = item.kind === "object" ? item.members : [];
      const keys = allKeys(
        list,
        (key) => members.find(({ name }) => this.#names.child(list, name, source) === key)?.value,
      );
      let identity = keys && this.#identity(keys);
      // An entry without keys, or repeated within one value, is kept apart for the reader to report.
      if (identity === undefined || seen.has(identity)) identity = String((this.#unidentified += 1));
      seen.add(identity);
      if (item.kind === "object") this.#mergeMembers(branchIn(entries, identity, "members"), list, item, source);
      else entries.parts.set(identity, item);
    }
  }

  /** A list sent as an object is either one entry or, in ygot's plain JSON, a map from key to entry. */
  #entriesIn(list: ListSchema, json: JsonObject): readonly JsonValue[] {
    const values = json.members.map(({ value }) => value);
    if (values.some(({ kind }) => kind !== "object")) return [json];
    if (list.orderedBy === "user" && values.length > 1) this.#warn(list, "order-unknown");
    return values;
  }

  #warn(node: DataSchemaNode, code: keyof typeof WARNINGS): void {
    const count = (this.#warnings.get(node)?.count ?? 0) + 1;
    this.#warnings.set(node, { code, path: node.schemaPath, message: WARNINGS[code], count });
  }

  #setLeaf(parent: Branch, leaf: LeafSchema, json: JsonValue, { isIetf }: Source): void {
    const value = isIetf ? json : this.#values.value(leaf, json);
    if (value === undefined) {
      parent.parts.delete(leaf.id);
      return;
    }
    const known = leaf.isKey ? parent.parts.get(leaf.id) : undefined;
    if (known !== undefined && this.#values.canonical(leaf, toJson(known)) !== this.#values.canonical(leaf, value))
      this.#warn(leaf, "key-mismatch");
    parent.parts.set(leaf.id, value);
  }

  /** An array is the whole leaf-list. A single value is one entry: some servers send an update for each. */
  #setLeafList(parent: Branch, list: LeafListSchema, json: JsonValue, { isIetf }: Source): void {
    if (json.kind === "array") parent.parts.delete(list.id);
    const { parts } = branchIn(parent, list.id, "entries");
    for (const item of json.kind === "array" ? json.items : [json]) {
      parts.set(String(parts.size), isIetf ? item : (this.#values.value(list, item) ?? item));
    }
  }
}

type Keys = readonly (readonly [LeafSchema, JsonValue])[];

function allKeys(list: ListSchema, valueOf: (key: LeafSchema) => JsonValue | undefined): Keys | undefined {
  const keys = list.keys.flatMap((key) => {
    const value = valueOf(key);
    return value === undefined ? [] : [[key, value] as const];
  });
  return keys.length > 0 && keys.length === list.keys.length ? keys : undefined;
}

/** A list entry may come as an array of one. */
function soleObject(json: JsonValue, node: DataSchemaNode | undefined): JsonObject {
  const value = node?.kind === "list" && json.kind === "array" && json.items.length === 1 ? json.items[0] : json;
  if (value?.kind !== "object") throw new MalformedReply(`expected a JSON object, received ${json.kind}`);
  return value;
}

function isBranch(part: Branch | JsonValue | undefined): part is Branch {
  return part?.kind === "members" || part?.kind === "entries";
}

function branchIn(parent: Branch, name: string, kind: Branch["kind"]): Branch {
  const known = parent.parts.get(name);
  if (isBranch(known)) return known;
  if (known !== undefined) throw new MalformedReply(`${name} has both a value and children`);
  const branch: Branch = { kind, parts: new Map() };
  parent.parts.set(name, branch);
  return branch;
}

function toJson(part: Branch | JsonValue): JsonValue {
  if (!isBranch(part)) return part;
  return part.kind === "entries"
    ? { kind: "array", items: Array.from(part.parts.values(), toJson) }
    : jsonObject(
        Array.from(part.parts, ([name, value]) => ({ name, value: toJson(value) })).concat(part.repeated ?? []),
      );
}

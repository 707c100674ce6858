/** RFC 7951 JSON to a data tree. */
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import { type Result, ok } from "../../model/diagnostic.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema, ListSchema, Schema } from "../../model/schema.ts";
import type { AnydataNode, DataNode, EntryNode, LeafNode, LeafOrigin } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import { type DataPlace, namePlace } from "../data-findings.ts";
import { type Locate, type ReadDataOptions, TreeAssembler } from "../data-reading.ts";
import type { OpenParent } from "../data-parent.ts";
import { type ReadTree, WITHHELD_SECRET } from "../data-scope.ts";
import { type JsonCursor, type JsonTextCursor, JsonValueCursor } from "./json-cursor.ts";
import { type JsonValue, formatJson, memberOf } from "./json-value.ts";
import { type KnownMember, type KnownValue, KnownMembers } from "./known-members.ts";
import { type JsonLimits, readJson } from "./parse-json.ts";
import { builtInTypes, opaqueFromJson, originAnnotation, originFromJson, sealedFromJson } from "./tenure-form.ts";
import { type JsonQuirk, JsonValueReader, describeKind } from "./value-from-json.ts";

export interface DataFromJsonOptions extends ReadDataOptions {
  /** `tenure`: sealed secrets, opaque content and origins as our own documents write them. Else plain RFC 7951. */
  readonly dialect?: "rfc7951" | "tenure";
  readonly quirks?: readonly JsonQuirk[];
}

export interface DataFromJsonTextOptions extends DataFromJsonOptions {
  /** Name of the text: findings point into it too. */
  readonly source: string;
  readonly limits?: Partial<JsonLimits>;
}

/** Spares the reader the list entries that are known from an earlier text. */
export interface EntryShortcut {
  /** Moves the cursor behind the next entries of the list and returns them, if they are known. */
  readonly skipKnown: (list: ListSchema) => readonly DataNode[] | undefined;
  /** Gets each entry that had no problem, secret, state, annotation or skipped entry, with the cursor at its end. */
  readonly offer: (entry: EntryNode, parent: OpenParent, start: number) => void;
  /** Called after the last entry, before unmanaged nodes are removed from the tree. */
  readonly finish: () => void;
}

/**
 * Reads an object whose members are top-level data nodes, all named with their module (section 4). Guarantees of a tree
 * that is returned: as `dataFromXml`. `[]` is a list without entries; null is never data. A name that is qualified
 * without need is accepted. Metadata (RFC 7952) is reported, except `default` of RFC 8040 section 4.8.9, the origin in
 * our own dialect, and what makes a node an edit, which is an error.
 */
export function dataFromJson(schema: Schema, json: JsonValue, options: DataFromJsonOptions): Result<ReadTree> {
  return new JsonDataReader(schema, options, () => undefined).read(new JsonValueCursor(json));
}

/**
 * `dataFromJson` of a text, which is read while it goes by; findings point into it too. What is no JSON gives the errors
 * of `parseJson` alone.
 */
export function dataFromJsonText(
  schema: Schema,
  text: string,
  options: DataFromJsonTextOptions,
  shortcutOf?: (cursor: JsonTextCursor) => EntryShortcut,
): Result<ReadTree> {
  if (text.length > LARGE_TEXT) keepIdleReader(schema, options);
  const tolerant = options.scope?.tolerated.has("invalid-value") === true;
  return readJson(text, { ...options, tolerant }, (cursor, lines) =>
    new JsonDataReader(schema, options, (offset) => lines.positionOf(offset), shortcutOf?.(cursor)).read(cursor),
  );
}

const LARGE_TEXT = 64 * 1024;
const idleReaders = new WeakMap<Schema, readonly unknown[]>();

/**
 * V8 discards optimised code when the last instance of a class that it uses is collected, so a read after a pause would
 * compile the reader again. Instances that hold no data prevent that for as long as the schema is in use.
 */
function keepIdleReader(schema: Schema, options: DataFromJsonTextOptions): void {
  const [root] = schema.roots.values();
  const members = new KnownMembers();
  if (root !== undefined) members.add(root.id, root);
  const cursor = readJson("", options, (idle) => ok(idle));
  idleReaders.set(schema, [new JsonDataReader(schema, options, () => undefined), members, cursor]);
}

/** Metadata in one object, by the id of the node that it is about; the empty text is the object itself. */
type Annotations = Map<string, { readonly json: JsonValue; readonly mark: number }>;

class JsonDataReader {
  readonly #assembler: TreeAssembler;
  readonly #values: JsonValueReader;
  readonly #dialect: "rfc7951" | "tenure";
  readonly #shortcut: EntryShortcut | undefined;
  readonly #isSecret: ((node: DataSchemaNode, text?: string) => boolean) | undefined;
  /** The secrets, annotations and skipped runs of entries so far. */
  #specialParts = 0;

  constructor(schema: Schema, options: DataFromJsonOptions, locate: Locate, shortcut?: EntryShortcut) {
    this.#shortcut = shortcut;
    this.#isSecret = options.scope?.isSecret;
    this.#assembler = new TreeAssembler(schema, options, locate);
    this.#values = new JsonValueReader(schema, options.quirks ?? []);
    this.#dialect = options.dialect ?? "rfc7951";
  }

  read(cursor: JsonCursor): Result<ReadTree> {
    this.#object(cursor, this.#assembler.root, new KnownMembers());
    this.#shortcut?.finish();
    return this.#assembler.result();
  }

  get #irregularities(): number {
    return this.#assembler.irregularities + this.#specialParts;
  }

  #object(cursor: JsonCursor, parent: OpenParent, members: KnownMembers): void {
    if (cursor.kind() !== "object") {
      this.#wrongType(cursor, "an object", parent);
      return;
    }
    let seen: Set<DataSchemaNode> | undefined;
    let annotations: Annotations | undefined;
    cursor.enterObject();
    for (let name = cursor.nextMember(members.likely); name !== undefined; name = cursor.nextMember(members.likely)) {
      const known = members.find(name);
      if (known === undefined && name.startsWith("@")) {
        this.#specialParts += 1;
        annotations ??= new Map();
        this.#annotation(cursor, parent, name, annotations);
        continue;
      }
      const schema = known?.schema ?? this.#schemaOf(cursor, parent, name);
      if (schema === undefined || (known === undefined && this.#assembler.skips(parent, schema, cursor.nameMark()))) {
        this.#leaveOut(cursor.value(), parent, schema, name);
        continue;
      }
      // A leaf that stands twice is found among the children.
      if (schema.kind !== "leaf" && !this.#assembler.tolerates("duplicate")) {
        seen ??= new Set();
        if (seen.has(schema)) {
          this.#assembler.duplicate(namePlace(parent, schema), schema, cursor.nameMark());
          cursor.value();
          continue;
        }
        seen.add(schema);
      }
      this.#member(cursor, known ?? members.add(name, schema, this.#isSecret?.(schema)), parent);
    }
    if (annotations !== undefined) this.#annotate(parent, annotations);
  }

  /** Members are sorted, because a device may send them in any order. */
  #leaveOut(json: JsonValue, parent: OpenParent, schema: DataSchemaNode | undefined, name: string): void {
    if (this.#assembler.isIgnored(parent, name)) return;
    this.#assembler.keeperOf(parent, schema, name)?.(formatJson(json, { layout: "canonical" }));
  }

  #schemaOf(cursor: JsonCursor, parent: OpenParent, name: string): DataSchemaNode | undefined {
    if (this.#assembler.isIgnored(parent, name)) return undefined;
    const colon = name.indexOf(":");
    const module = colon < 0 ? parent.schema?.module : name.slice(0, colon);
    if (module === undefined) {
      const message = `the top-level name ${name} needs a module name`;
      const roots = parent.names.get(name)?.map((each) => each.id) ?? [];
      // The data of a known node must not pass for absent.
      if (roots.length > 0 && this.#assembler.tolerates("unknown-node")) {
        for (const below of roots)
          this.#assembler.error(
            { code: "unqualified-node", message, place: parent, below },
            cursor.nameMark(),
            "unknown-node",
          );
        return undefined;
      }
      const remedy = roots.length === 0 ? undefined : `write ${roots.join(" or ")}`;
      const problem = {
        code: "unqualified-node",
        message,
        place: parent,
        below: name,
        expected: "MODULE:NAME",
        remedy,
      } as const;
      this.#assembler.error(problem, cursor.nameMark(), "unknown-node");
      return undefined;
    }
    const local = colon < 0 ? name : name.slice(colon + 1);
    const found = parent.names.get(local);
    if (found !== undefined) for (const schema of found) if (schema.module === module) return schema;
    const given = { name: local, qualifier: { kind: "module", module: colon < 0 ? undefined : module } } as const;
    this.#assembler.unknown(parent, name, given, cursor.nameMark());
    return undefined;
  }

  #member(cursor: JsonCursor, member: KnownMember, parent: OpenParent): void {
    const { schema } = member;
    const mark = cursor.mark();
    if (member.isSecret) this.#specialParts += 1;
    switch (schema.kind) {
      case "container": {
        const open = this.#assembler.open(parent, schema, mark);
        this.#object(cursor, open, member.below);
        this.#assembler.close(open);
        return;
      }
      case "list":
        if (!this.#enterArray(cursor, schema, parent)) return;
        while (cursor.nextItem()) {
          if (!this.#addsKnownEntries(cursor, schema, parent)) this.#entry(cursor, schema, member.below, parent);
        }
        return;
      case "leaf": {
        const read = member.recall(cursor) ?? this.#value(cursor, schema, parent, member);
        if (read === undefined || schema.isKey) this.#assembler.leaf(parent, schema, read?.value, "set", mark);
        else this.#assembler.add(parent, (read.leaf ??= this.#leaf(schema, read.value)), mark);
        return;
      }
      case "leaf-list":
        if (!this.#enterArray(cursor, schema, parent)) return;
        while (cursor.nextItem()) {
          const at = cursor.mark();
          const read = member.recall(cursor) ?? this.#value(cursor, schema, parent, member);
          if (read !== undefined) this.#assembler.leafListEntry(parent, schema, read.value, at);
        }
        return;
      case "anydata":
      case "anyxml": {
        // RFC 7951 sections 5.5 and 5.6: nodes stand in an anydata, any JSON in an anyxml.
        if (schema.kind === "anydata" && this.#dialect === "rfc7951" && cursor.kind() !== "object") {
          this.#wrongType(cursor, "an object", namePlace(parent, schema));
          return;
        }
        const content = this.#assembler.valueOf(this.#opaque(cursor.value()), () => namePlace(parent, schema), mark);
        if (content !== undefined) this.#assembler.opaque(parent, schema, content, mark);
      }
    }
  }

  #addsKnownEntries(cursor: JsonCursor, list: ListSchema, parent: OpenParent): boolean {
    const entries = this.#shortcut?.skipKnown(list);
    if (entries === undefined) return false;
    this.#specialParts += 1;
    for (const entry of entries) this.#assembler.add(parent, entry, cursor.mark());
    return true;
  }

  #entry(cursor: JsonCursor, list: ListSchema, members: KnownMembers, parent: OpenParent): void {
    const before = this.#irregularities;
    const open = this.#assembler.open(parent, list, cursor.mark());
    const isEntry = cursor.kind() === "object";
    this.#object(cursor, open, members);
    const node = isEntry ? this.#assembler.close(open) : undefined;
    if (node?.kind === "entry" && this.#irregularities === before) this.#shortcut?.offer(node, parent, open.mark);
  }

  #enterArray(cursor: JsonCursor, schema: DataSchemaNode, parent: OpenParent): boolean {
    if (cursor.kind() !== "array") {
      this.#wrongType(cursor, "an array", namePlace(parent, schema));
      return false;
    }
    cursor.enterArray();
    return true;
  }

  #opaque(json: JsonValue): Result<Pick<AnydataNode, "encoding" | "content">> {
    if (this.#dialect === "tenure") return opaqueFromJson(json);
    return ok({ encoding: "json", content: formatJson(json, { layout: "compact" }) });
  }

  #value(
    cursor: JsonCursor,
    schema: LeafSchema | LeafListSchema,
    parent: OpenParent,
    member: KnownMember,
  ): KnownValue | undefined {
    const mark = cursor.mark();
    const kind = cursor.kind();
    const json = kind === "object" || kind === "array" ? cursor.value() : cursor.scalar();
    const result: Result<Value> =
      json.kind === "object" && this.#dialect === "tenure" && !(schema.kind === "leaf" && schema.isKey)
        ? sealedFromJson(json, builtInTypes(simpleTypesOf(schema.type)))
        : this.#values.read(schema, json);
    const isSecretValue =
      !member.isSecret && json.kind === "string" && this.#isSecret?.(schema, scalarText(json)) === true;
    if (isSecretValue) this.#specialParts += 1;
    const isWithheld = member.isSecret && scalarText(json) === WITHHELD_SECRET;
    if (result.kind === "ok" && result.warnings.length === 0 && !isWithheld && !isSecretValue) {
      const known = { mark, value: result.value, leaf: undefined };
      member.remember(known);
      return known;
    }
    const value = this.#assembler.leafValue(parent, schema, { result, text: scalarText(json) }, mark);
    return value && { mark, value, leaf: undefined };
  }

  #leaf(schema: LeafSchema, value: Value): LeafNode {
    return { kind: "leaf", schema, value, origin: this.#assembler.originOf(schema, value, "none") };
  }

  /** RFC 7952 section 5.2: `@` is about the object itself, `@name` about its member, wherever the two stand. */
  #annotation(cursor: JsonCursor, parent: OpenParent, name: string, annotations: Annotations): void {
    const mark = cursor.nameMark();
    const at = { place: parent, below: name };
    const json = cursor.value();
    if (!isMetadata(json) || (name === "@" && json.kind === "array")) {
      const message = `${describeKind(json.kind)} is not valid metadata`;
      const expected = name === "@" ? "an object" : "an object, or an array of objects and null";
      this.#assembler.error({ code: "wrong-json-type", message, expected, ...at }, mark);
    }
    for (const each of json.kind === "array" ? json.items : [json]) {
      const edit = each.kind === "object" ? each.members.find((member) => editAnnotation.test(member.name)) : undefined;
      if (edit === undefined) continue;
      const message = `${name} contains ${edit.name}, which is valid only in an edit`;
      this.#assembler.error({ code: "edit-attribute", message, ...at }, mark);
    }
    // The name of a node with its module and without are one name.
    const about =
      name === "@" || name.includes(":") ? name.slice(1) : `${parent.schema?.module ?? ""}:${name.slice(1)}`;
    if (annotations.has(about)) {
      const message = `the metadata ${name} occurs twice`;
      this.#assembler.error({ code: "duplicate-node", message, ...at }, mark);
    }
    annotations.set(about, { json, mark });
  }

  #annotate(parent: OpenParent, annotations: Annotations): void {
    for (const [about, { json, mark }] of annotations) {
      const schema = parent.names.get(about.slice(about.indexOf(":") + 1))?.find((each) => each.id === about);
      if (about === "") this.#report(parent, json, mark);
      else if (schema !== undefined) this.#reportMember(parent, schema, json, mark);
      if (schema?.kind === "leaf") {
        const origin = this.#assembler.valueOf(this.#originIn(json), () => namePlace(parent, schema), mark);
        if (origin !== undefined) this.#assembler.setOrigin(parent, schema, origin);
      } else if (schema?.kind === "leaf-list" && schema.config && json.kind === "array") {
        // The configuration does not hold a default of a leaf-list.
        const { items } = json;
        this.#assembler.dropEntries(parent, schema, (index) => isTaggedDefault(items[index]));
      }
    }
  }

  #reportMember(parent: OpenParent, schema: DataSchemaNode, json: JsonValue, mark: number): void {
    const whole = schema.kind === "leaf" && schema.isKey ? parent : namePlace(parent, schema);
    if (json.kind !== "array") {
      this.#report(whole, json, mark);
      return;
    }
    const entries = [...parent.children.values()].filter((node) => node.schema === schema);
    for (const [index, item] of json.items.entries()) {
      // Positions are reliable only if every entry was read.
      const entry = entries.length === json.items.length ? entries[index] : undefined;
      this.#report(entry === undefined ? whole : this.#assembler.placeOf(parent, entry), item, mark);
    }
  }

  /** Passes on the annotations that this reader does not interpret. */
  #report(place: DataPlace, json: JsonValue, mark: number): void {
    if (json.kind !== "object") return;
    for (const { name, value } of json.members) {
      if (editAnnotation.test(name) || name === defaultAnnotation || name === originAnnotation) continue;
      this.#assembler.annotation(place, name.slice(name.indexOf(":") + 1), scalarText(value), mark);
    }
  }

  #originIn(json: JsonValue): Result<LeafOrigin | undefined> {
    const told = this.#dialect === "tenure" ? originFromJson(json) : ok(undefined);
    if (told.kind === "error" || told.value !== undefined) return told;
    return ok(isTaggedDefault(json) ? "default" : undefined);
  }

  #wrongType(cursor: JsonCursor, expected: string, place: DataPlace): void {
    const message = `${describeKind(cursor.kind())} is not allowed here`;
    this.#assembler.error({ code: "wrong-json-type", message, place, expected }, cursor.mark());
    cursor.value();
  }
}

const defaultAnnotation = "ietf-netconf-with-defaults:default";

function scalarText(json: JsonValue): string {
  if (json.kind === "string") return json.value;
  return json.kind === "object" || json.kind === "array" ? "?" : formatJson(json, { layout: "compact" });
}

/** What libyang and others name the attributes of RFC 6241 section 7.2 and RFC 7950 section 7.8.6 in JSON. */
const editAnnotation = /^(?:ietf-netconf|yang):/;

/** RFC 7952 section 5.2: an object, or for a leaf-list one for each entry or null. */
function isMetadata(json: JsonValue): boolean {
  const isOne = (each: JsonValue): boolean => each.kind === "object" || each.kind === "null";
  return json.kind === "object" || (json.kind === "array" && json.items.every(isOne));
}

/** RFC 8040 section 4.8.9: the annotation `default` of module ietf-netconf-with-defaults. */
function isTaggedDefault(annotations: JsonValue | undefined): boolean {
  const tag = annotations?.kind === "object" ? memberOf(annotations, defaultAnnotation) : undefined;
  return tag?.kind === "boolean" && tag.value;
}

/** NETCONF and RESTCONF XML to a data tree (RFC 7950, the "XML Encoding Rules" of sections 7.5 to 7.11 and 9). */
import { type ValueContext, parseValue } from "../../model/values/canonical-value.ts";
import type { Result, SourcePosition } from "../../model/diagnostic.ts";
import type { AnydataSchema, DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { type Value, plainValue } from "../../model/value.ts";
import { type DataPlace, namePlace } from "../data-findings.ts";
import type { OpenParent } from "../data-parent.ts";
import { type ReadTree, WITHHELD_SECRET } from "../data-scope.ts";
import { UNREADABLE } from "../decode-text.ts";
import { type DialectUse, type XmlDialect, isDialectNamespace, keywordKeysOf } from "./xml-dialect.ts";
import { type ReadDataOptions, TreeAssembler } from "../data-reading.ts";
import { formatOpaqueXml } from "./data-opaque.ts";
import { type XmlElementStart, type XmlHandler, XmlTreeBuilder } from "./read-xml.ts";
import type { XmlAttribute, XmlElement, XmlScope } from "./xml-element.ts";
import type { DataNode } from "../../model/tree.ts";

/** Namespace of the attribute `default` (RFC 6243 section 6). */
export const withDefaultsNamespace = "urn:ietf:params:xml:ns:netconf:default:1.0";

/** Namespaces of attributes that make an element an edit (RFC 6241 section 7.2, RFC 7950 section 7.8.6). */
const editNamespaces: ReadonlySet<string> = new Set([
  "urn:ietf:params:xml:ns:netconf:base:1.0",
  "urn:ietf:params:xml:ns:yang:1",
]);

/**
 * Reads the children of a `<data>` or `<config>` element. Guarantees of a tree that is returned: every node is in the
 * schema, every value canonical, every entry has all its keys and none stands twice; keys may stand in any order in the
 * entry and entries of different lists may be interleaved. Identities and instance-identifiers are resolved by the
 * namespaces in scope of their own element. Text of strings is kept exactly; blanks around other values and between
 * elements are ignored. With `nodes: "all"`, entries of lists without keys and repeated values of state data stand in
 * the order of the text, each with its position.
 *
 * Any finding of severity error, all reported with instance paths, means no tree: a partial reading is never returned,
 * except with a `scope`, which lists every node that it leaves out.
 * anydata and anyxml are kept as self-contained XML. Attributes are metadata (RFC 7952) and ignored, except the `default`
 * of RFC 6243 and those of an edit, which are an error, be it without its namespace: `operation="delete"` must never be
 * read as data. A deactivation mark is an error too; other attributes give one warning for each name. An entry of a
 * configured leaf-list that is tagged as default is left out, since it is not part of the configuration.
 * Whether the data is valid as a whole (mandatory, must, choices, ...) is not decided here.
 */
export function dataFromXml(
  schema: Schema,
  elements: readonly XmlElement[],
  options: ReadDataOptions,
): Result<ReadTree> {
  const reader = new XmlDataReader(schema, options);
  for (const element of elements) replay(element, reader);
  return reader.result();
}

/** An element as the events that it was made of. */
function replay(element: XmlElement, handler: XmlHandler): void {
  handler.open(element, 0);
  for (const child of element.children) {
    if (child.kind === "element") replay(child, handler);
    else handler.text(child.value);
  }
  handler.close();
}

export interface XmlDataReaderOptions extends ReadDataOptions {
  /** Where the start tag stands whose end has that offset; without it findings have instance paths alone. */
  readonly locate?: (end: number) => SourcePosition;
}

/** A leaf or leaf-list entry that has started. */
export interface OpenLeaf {
  readonly schema: LeafSchema | LeafListSchema;
  readonly start: XmlElementStart;
  readonly end: number;
  text: string;
  refused: boolean;
}

/** An element that is taken whole: anydata, or an unmanaged node. */
interface OpenOpaque {
  readonly builder: XmlTreeBuilder;
  readonly take: (element: XmlElement) => void;
}

/**
 * `dataFromXml` for a text that is read while it goes by: takes the events below `<data>`, and holds nothing of the
 * text but the tree. After an error of the XML itself the reader must be thrown away.
 */
export class XmlDataReader implements XmlHandler {
  readonly dialectUse: DialectUse = {};
  readonly #dialect: XmlDialect | undefined;
  readonly #schema: Schema;
  readonly #assembler: TreeAssembler;
  #parent: OpenParent;
  /** Parents whose text was found wrong already. */
  #wrongText: OpenParent | undefined;
  #leaf: OpenLeaf | undefined;
  #opaque: OpenOpaque | undefined;
  /** Depth within an element that is passed over. */
  #passedOver = 0;
  #specialLeafs = 0;
  readonly #isSecret: ((node: DataSchemaNode, text?: string) => boolean) | undefined;
  #namespace: string | undefined;
  #module: string | undefined;
  #scope: XmlScope | undefined;
  #context: ValueContext | undefined;

  constructor(schema: Schema, options: XmlDataReaderOptions) {
    const { locate } = options;
    this.#schema = schema;
    this.#isSecret = options.scope?.isSecret;
    this.#dialect = options.encoding?.xmlDialect;
    this.#assembler = new TreeAssembler(schema, options, (end) => locate?.(end));
    this.#parent = this.#assembler.root;
  }

  /** Is nothing open? */
  get isAtTop(): boolean {
    return this.parent === this.#assembler.root;
  }

  /** The parent of the next element. Undefined within a leaf, anydata or an element that is skipped. */
  get parent(): OpenParent | undefined {
    return this.#leaf === undefined && this.#opaque === undefined && this.#passedOver === 0 ? this.#parent : undefined;
  }

  get leaf(): OpenLeaf | undefined {
    return this.#leaf;
  }

  /** Reads other content for a leaf that was read. It gives no value that has a finding, or may be a reported default. */
  readerLike({ schema, start }: OpenLeaf): (content: string) => Value | undefined {
    const context = this.#contextOf(start.scope);
    return (content) => {
      const result = parseValue(schema.type, content, context);
      if (result.kind === "error" || result.warnings.length > 0) return undefined;
      const isSet = schema.kind !== "leaf" || this.#assembler.originOf(schema, result.value, "none") === "set";
      return isSet ? result.value : undefined;
    };
  }

  /** Grows with each problem, state node, secret, tagged default and first use of a dialect. */
  get irregularities(): number {
    const { namespace, keywordKeys } = this.dialectUse;
    return (
      this.#assembler.irregularities +
      this.#specialLeafs +
      Number(namespace !== undefined) +
      Number(keywordKeys !== undefined)
    );
  }

  /** Adds a node as if its element had been read. */
  add(node: DataNode, end: number): void {
    this.#assembler.add(this.#parent, node, end);
  }

  /** Needs every element closed. */
  result(): Result<ReadTree> {
    return this.#assembler.result();
  }

  open(start: XmlElementStart, end: number): void {
    if (this.#passedOver > 0) {
      this.#passedOver += 1;
    } else if (this.#opaque !== undefined) {
      this.#opaque.builder.open(start);
    } else if (this.#leaf !== undefined) {
      this.#refuseElement(this.#leaf);
      this.#passedOver = 1;
    } else if (!this.#openKeyword(start, end)) {
      const schema = this.#schemaOf(start);
      const isIgnored = schema === undefined && this.#assembler.isIgnored(this.#parent, start.name);
      if (schema === undefined && !isIgnored) {
        const { name, namespace } = start;
        const given = { name, qualifier: { kind: "namespace", uri: namespace } } as const;
        this.#assembler.unknown(this.#parent, this.#nameOf(start), given, end);
      }
      if (start.attributes.length > 0 && !this.#assembler.tolerates("invalid-value")) {
        this.#refuseEdit(start, { place: this.#parent, below: this.#nameOf(start) }, end);
      }
      if (isIgnored) this.#passedOver = 1;
      else if (schema === undefined || this.#assembler.skips(this.#parent, schema, end)) this.#leaveOut(schema, start);
      else this.#openNode(schema, start, end);
    }
  }

  #leaveOut(schema: DataSchemaNode | undefined, start: XmlElementStart): void {
    const keep = this.#assembler.keeperOf(this.#parent, schema, this.#nameOf(start));
    if (keep === undefined) {
      this.#passedOver = 1;
      return;
    }
    this.#openOpaque(start, (element) => {
      const text = formatOpaqueXml(element);
      keep(text.kind === "ok" ? text.value : JSON.stringify(element));
    });
  }

  #openOpaque(start: XmlElementStart, take: OpenOpaque["take"]): void {
    this.#opaque = { builder: new XmlTreeBuilder(), take };
    this.#opaque.builder.open(start);
  }

  text(value: string): void {
    if (this.#passedOver > 0) return;
    if (this.#opaque !== undefined) {
      this.#opaque.builder.text(value);
    } else if (this.#leaf !== undefined) {
      this.#leaf.text = this.#leaf.text === "" ? value : this.#leaf.text + value;
    } else if (this.#wrongText !== this.#parent && !isBlank(value)) {
      const parent = this.#parent;
      this.#wrongText = parent;
      const what = parent.schema === undefined ? "the root" : `${parent.schema.kind} ${parent.schema.name}`;
      const message = `${what} contains text; only elements are allowed`;
      const below = this.#assembler.tolerates("invalid-value") && parent.schema !== undefined ? "text()" : undefined;
      this.#assembler.error({ code: "unexpected-text", message, place: parent, below }, parent.mark);
    }
  }

  /** Returns the node if a list entry ends. */
  close(): DataNode | undefined {
    if (this.#passedOver > 0) {
      this.#passedOver -= 1;
    } else if (this.#opaque !== undefined) {
      const { builder, take } = this.#opaque;
      builder.close();
      if (builder.root === undefined) return undefined;
      this.#opaque = undefined;
      take(builder.root);
    } else if (this.#leaf !== undefined) {
      this.#closeLeaf(this.#leaf);
    } else {
      const closed = this.#parent;
      this.#parent = closed.parent ?? closed;
      return this.#assembler.close(closed);
    }
    return undefined;
  }

  #schemaOf({ name, namespace }: XmlElementStart): DataSchemaNode | undefined {
    const named = this.#parent.names.get(name);
    if (named === undefined) return undefined;
    const module = this.#moduleOf(namespace);
    for (const schema of named) if (schema.module === module) return schema;
    if (!isDialectNamespace(this.#dialect, namespace)) return undefined;
    this.dialectUse.namespace ??= namespace;
    return named.length === 1 ? named[0] : named.find((each) => each.module === this.#parent.schema?.module);
  }

  /** Opens an element that encodes two keys of the current entry; false if it is not one. */
  #openKeyword(start: XmlElementStart, end: number): boolean {
    if (this.#dialect?.keywordKeys === undefined) return false;
    const parent = this.#parent;
    const keys = keywordKeysOf(this.#dialect, parent.schema, start.name);
    if (keys === undefined || parent.names.has(start.name)) return false;
    this.dialectUse.keywordKeys = this.#dialect.keywordKeys;
    this.#assembler.leaf(parent, keys.keyword, plainValue("enumeration", start.name), "set", end);
    this.#openNode(keys.value, start, end);
    return true;
  }

  /** Elements that stand together are mostly of one namespace. */
  #moduleOf(namespace: string): string | undefined {
    if (namespace !== this.#namespace) {
      this.#namespace = namespace;
      this.#module = this.#schema.namespaces.get(namespace);
    }
    return this.#module;
  }

  #nameOf({ name, namespace }: XmlElementStart): string {
    if (isDialectNamespace(this.#dialect, namespace)) return name;
    const module = this.#moduleOf(namespace);
    return module === undefined ? `{${namespace}}${name}` : `${module}:${name}`;
  }

  #openNode(schema: DataSchemaNode, start: XmlElementStart, end: number): void {
    switch (schema.kind) {
      case "container":
      case "list":
        this.#parent = this.#assembler.open(this.#parent, schema, end);
        this.#annotate(start, this.#parent, end);
        return;
      case "leaf":
      case "leaf-list":
        this.#leaf = { schema, start, end, text: "", refused: false };
        return;
      case "anydata":
      case "anyxml":
        this.#annotate(start, namePlace(this.#parent, schema), end);
        this.#openOpaque(start, (element) => {
          this.#addOpaque(schema, element, end);
        });
    }
  }

  #closeLeaf({ schema, start, end, text, refused }: OpenLeaf): void {
    this.#leaf = undefined;
    const parent = this.#parent;
    let value;
    if (!refused) {
      const result = parseValue(schema.type, text, this.#contextOf(start.scope));
      const isSpecial = text === WITHHELD_SECRET || this.#assembler.isSecretKey(schema, text);
      value =
        result.kind === "ok" && result.warnings.length === 0 && !isSpecial
          ? result.value
          : this.#assembler.leafValue(parent, schema, { result, text }, end);
    }
    if (start.attributes.length > 0) this.#annotate(start, this.#leafPlace(schema, value), end);
    const tag = start.attributes.length > 0 && isTaggedDefault(start) ? "default" : "none";
    if (tag === "default" || this.#isSecret?.(schema, text) === true) this.#specialLeafs += 1;
    if (schema.kind === "leaf") {
      this.#assembler.leaf(parent, schema, value, this.#assembler.originOf(schema, value, tag), end);
    } else if (value !== undefined && !(tag === "default" && schema.config)) {
      this.#assembler.leafListEntry(parent, schema, value, end);
    }
  }

  #addOpaque(schema: AnydataSchema, element: XmlElement, end: number): void {
    const parent = this.#parent;
    if (schema.kind === "anydata" && element.children.some((child) => child.kind === "text" && !isBlank(child.value))) {
      // RFC 7950 section 7.10: what stands in an anydata is nodes; an anyxml may hold anything.
      const message = `anydata ${schema.name} contains text; only elements are allowed`;
      this.#assembler.error({ code: "unexpected-text", message, place: namePlace(parent, schema) }, end);
      return;
    }
    const content = this.#assembler.valueOf(formatOpaqueXml(element), () => namePlace(parent, schema), end);
    if (content?.includes(UNREADABLE) === true) {
      const message = `${schema.name} contains a control character or a byte that is not UTF-8`;
      this.#assembler.error({ code: "opaque-content", message, place: namePlace(parent, schema) }, end);
    } else if (content !== undefined) {
      this.#assembler.opaque(parent, schema, { encoding: "xml", content }, end);
    }
  }

  /** Elements share their scopes, and so do the values in them. */
  #contextOf(scope: XmlScope): ValueContext {
    if (this.#context === undefined || this.#scope !== scope) {
      const schema = this.#schema;
      const moduleOf = (prefix: string): string | undefined => schema.namespaces.get(scope.get(prefix) ?? "");
      this.#scope = scope;
      this.#context = { schema, form: { kind: "xml", moduleOf } };
    }
    return this.#context;
  }

  #refuseElement(leaf: OpenLeaf): void {
    if (leaf.refused) return;
    leaf.refused = true;
    const { schema, end } = leaf;
    const message = `${schema.kind} ${schema.name} contains elements; only a value is allowed`;
    const place = namePlace(this.#parent, schema);
    this.#assembler.error({ code: "unexpected-element", message, place }, end);
  }

  /** An annotation on a key applies to its entry. */
  #leafPlace(schema: LeafSchema | LeafListSchema, value: Value | undefined): DataPlace {
    if (schema.kind === "leaf" && schema.isKey) return this.#parent;
    if (schema.kind === "leaf" || value === undefined) return namePlace(this.#parent, schema);
    return this.#assembler.placeOf(this.#parent, { kind: "leaf-list-entry", schema, value });
  }

  #annotate(start: XmlElementStart, place: DataPlace, end: number): void {
    if (start.attributes.length === 0) return;
    if (this.#assembler.tolerates("invalid-value")) this.#refuseEdit(start, { place }, end);
    for (const attribute of start.attributes) {
      if (isEditAttribute(attribute) || attribute.namespace === withDefaultsNamespace) continue;
      this.#assembler.annotation(place, attribute.name, attribute.value, end);
    }
  }

  #refuseEdit(start: XmlElementStart, at: { readonly place: DataPlace; readonly below?: string }, end: number): void {
    for (const { name } of start.attributes.filter(isEditAttribute)) {
      const message = `${start.name} has the attribute ${name}, which is valid only in an edit`;
      this.#assembler.error({ code: "edit-attribute", message, ...at }, end);
    }
  }
}

function isEditAttribute({ namespace, name }: XmlAttribute): boolean {
  return editNamespaces.has(namespace) || (namespace === "" && name === "operation");
}

function isBlank(text: string): boolean {
  return !/[^ \t\n\r]/.test(text);
}

function isTaggedDefault({ attributes }: XmlElementStart): boolean {
  return attributes.some(
    ({ namespace, name, value }) =>
      namespace === withDefaultsNamespace && name === "default" && (value === "true" || value === "1"),
  );
}

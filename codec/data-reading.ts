/**
 * What the readers of data trees share, whatever the encoding: options, and the rules by which nodes that arrive one
 * after another become the children of their parents.
 */
import { whyAbsent, whyAbsentByName } from "../model/absence.ts";
import type { Result, SourcePosition } from "../model/diagnostic.ts";
import {
  type AnydataSchema,
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type ParentSchemaNode,
  type Schema,
  childSchemas,
} from "../model/schema.ts";
import { type AnydataNode, type DataNode, type LeafOrigin, nodeKey, segmentOf } from "../model/tree.ts";
import type { UnmanagedReason } from "../model/unmanaged.ts";
import { type Value, valuesEqual } from "../model/value.ts";
import { describeType } from "../model/values/canonical-value.ts";
import { type AnnotationRules, classifyAnnotation } from "./data-annotations.ts";
import { mergeDuplicate } from "./data-duplicates.ts";
import { OpenParent, REFUSED, type TextMark, isComplete } from "./data-parent.ts";
import { type ReadScope, type ReadTree, ScopeLog, WITHHELD_SECRET } from "./data-scope.ts";
import { UNREADABLE } from "./decode-text.ts";
import type { XmlDialect } from "./xml/xml-dialect.ts";
import { DataFindings, type DataPlace, type Problem, namePlace } from "./data-findings.ts";
import { type GivenName, unknownNode } from "./unknown-node.ts";
import { nodesText } from "./unmanaged-content.ts";

/**
 * How the answer treats defaults (RFC 6243), which decides the origin of its leafs. A leaf that is tagged as default
 * has origin `default` in every mode; one without tag is
 * - `set` under `explicit` and `report-all-tagged` (the server's basic mode being `explicit` or `trim`);
 * - `unknown` under `report-all` and `trim` where it equals its default, and `set` elsewhere: only a default hides
 *   whether somebody wrote it.
 */
export type DefaultsMode = "explicit" | "trim" | "report-all" | "report-all-tagged";

export interface ReadDataOptions {
  /** What to do with a node that the schema does not have: an error, or a warning and the node is left out. */
  readonly unknown: "error" | "warn";
  /** `config` leaves `config false` nodes out without looking into them. */
  readonly nodes: "config" | "all";
  readonly defaultsMode: DefaultsMode;
  /** Present for data from a device: faulty nodes become unmanaged. */
  readonly scope?: ReadScope;
  readonly encoding?: EncodingRules;
  /** For a text that a person wrote, whose unmanaged nodes become errors later. */
  readonly keepsPositions?: true;
}

/** How one device family encodes its data. */
export interface EncodingRules extends AnnotationRules {
  /** Names of top-level elements or members that are not configuration. */
  readonly ignoredNodes?: readonly string[];
  readonly xmlDialect?: XmlDialect;
}

/** A value as it was read, with its original text. */
export interface ParsedValue {
  readonly result: Result<Value>;
  readonly text: string;
}

export type Locate = (mark: TextMark) => SourcePosition | undefined;

const MAX_EXPLAINED = 100;
const MAX_SHOWN_KEY = 200;

/**
 * Builds a tree from nodes in the order in which a text has them. Guarantees of the tree: every entry has all its keys,
 * in whatever order they came; no two nodes of one identity, except that state data may repeat values and entries
 * without keys, which are told apart by position; no empty non-presence container.
 */
export class TreeAssembler {
  readonly root: OpenParent;
  readonly #findings = new DataFindings();
  /** Top-level nodes whose name occurred in another namespace. */
  readonly #namesakes = new Set<DataSchemaNode>();
  readonly #log = new ScopeLog();
  readonly #warnedAnnotations = new Set<string>();
  readonly #schema: Schema;
  readonly #options: ReadDataOptions;
  readonly #locate: Locate;
  /** Marks only locate a duplicate that is an error. */
  readonly #keepsMarks: boolean;
  /** How many more findings get words that cost a look at all that stands beside: a hostile text could hold millions. */
  #explained = MAX_EXPLAINED;
  #skippedState = 0;

  constructor(schema: Schema, options: ReadDataOptions, locate: Locate) {
    this.#schema = schema;
    this.#options = options;
    this.#locate = locate;
    this.#keepsMarks = !this.tolerates("duplicate");
    this.root = new OpenParent(undefined, undefined, schema, 0);
  }

  /** The findings, warnings and unmanaged nodes so far, and the state nodes that were skipped, which may hold secrets. */
  get irregularities(): number {
    return this.#findings.count + this.#log.count + this.#skippedState;
  }

  result(): Result<ReadTree> {
    // If nothing else was read, the device probably sent its configuration in a namespace of its own.
    for (const root of this.root.children.size === 0 ? this.#namesakes : []) {
      const message = "returned in a different namespace from its module's (xmlDialect)";
      this.#log.unmanaged("unknown-node", { message, place: namePlace(this.root, root) });
    }
    const tree = { schema: this.#schema, roots: this.root.children };
    const hasState = this.#skippedState > 0;
    return this.#findings.result(this.#options.scope === undefined ? tree : this.#log.finish(tree, { hasState }));
  }

  /** An error, or an unmanaged node where the scope tolerates the reason. The message must not quote a value. */
  error(problem: Problem, mark: TextMark, reason: UnmanagedReason = "invalid-value"): void {
    const isWholeTree = problem.place === this.root && problem.below === undefined;
    if (this.tolerates(reason) && !isWholeTree) this.#log.unmanaged(reason, problem);
    else this.#findings.error({ ...problem, source: this.#locate(mark) });
    this.#keepPosition(problem, mark);
  }

  #keepPosition(node: Pick<Problem, "place" | "below" | "message">, mark: TextMark): void {
    const source = this.#options.keepsPositions && this.#locate(mark);
    if (source !== undefined) this.#log.position(node, source);
  }

  tolerates(reason: UnmanagedReason): boolean {
    return this.#options.scope?.tolerated.has(reason) === true;
  }

  /** The value, or undefined after noting why there is none. */
  valueOf<T>(result: Result<T>, place: () => DataPlace | undefined, mark: TextMark): T | undefined {
    if (result.kind === "ok" && this.#options.scope !== undefined) {
      for (const { code, message } of result.warnings) this.#log.warn(code, { message, place: place() });
      return result.value;
    }
    if (!this.tolerates("invalid-value")) {
      return this.#findings.valueOf(result, () => ({ place: place(), source: this.#locate(mark) }));
    }
    this.#log.unmanaged("invalid-value", { message: "unreadable content", place: place() });
    return undefined;
  }

  /** Whether its value makes this key a secret, as a URL with a password does. */
  isSecretKey(schema: LeafSchema | LeafListSchema, text: string): boolean {
    return schema.kind === "leaf" && schema.isKey && this.#options.scope?.isSecret(schema, text) === true;
  }

  /** `valueOf` for a leaf or leaf-list entry. An invalid key makes its whole entry unmanaged. */
  leafValue(
    parent: OpenParent,
    schema: LeafSchema | LeafListSchema,
    parsed: ParsedValue,
    mark: TextMark,
  ): Value | undefined {
    const { result, text } = parsed;
    const { scope } = this.#options;
    let place = namePlace(parent, schema);
    if (text === WITHHELD_SECRET && scope?.isSecret(schema) === true) {
      this.#log.unmanaged("invalid-value", { message: "the account may not read secrets", place });
      return undefined;
    }
    if (this.isSecretKey(schema, text)) {
      // A key is part of every path below it, and cannot be encrypted.
      (parent.invalidKeys ??= new Map()).set(schema.name, "?");
      this.#log.unmanaged("invalid-value", { message: `the list key ${schema.name} holds a secret`, place: parent });
      this.#log.keep({ place: parent }, text);
      return undefined;
    }
    if (result.kind === "ok" || scope === undefined) return this.valueOf(result, () => place, mark);
    const [first] = result.diagnostics;
    const message = text.includes(UNREADABLE)
      ? `${schema.name} contains a control character or a byte that is not UTF-8`
      : `invalid value of ${schema.name}; expected ${first?.expected ?? describeType(schema.type)}`;
    if (!this.tolerates("invalid-value")) {
      const redacted = { ...result, diagnostics: result.diagnostics.map((each) => ({ ...each, message })) };
      return this.valueOf<Value>(
        scope.isSecret(schema, text) || text.includes(UNREADABLE) ? redacted : result,
        () => place,
        mark,
      );
    }
    const value = scope.isSecret(schema, text) ? "?" : text.slice(0, MAX_SHOWN_KEY);
    if (schema.kind === "leaf-list") {
      place = { parent, segment: { kind: "leaf-list-entry", module: schema.module, name: schema.name, value } };
    } else if (schema.isKey) {
      (parent.invalidKeys ??= new Map()).set(schema.name, value);
      place = parent;
    }
    this.#log.unmanaged("invalid-value", { message, place });
    this.#log.keep({ place }, text);
    return undefined;
  }

  /**
   * For a node that is unknown or skipped: takes its text, if that is kept. `shown` is the name of an unknown node as
   * findings write it.
   */
  keeperOf(
    parent: OpenParent,
    schema: DataSchemaNode | undefined,
    shown: string,
  ): ((text: string) => void) | undefined {
    const isKept =
      schema === undefined
        ? this.tolerates("unknown-node")
        : schema.config && this.#options.scope?.exclusionOf(schema)?.reason === "secret-key";
    if (!isKept) return undefined;
    const at = schema === undefined ? { place: parent, below: shown } : { place: namePlace(parent, schema) };
    return (text) => {
      this.#log.keep(at, text, schema === undefined);
    };
  }

  /** Is the node left out unread? One that the scope excludes is recorded as unmanaged. */
  skips(parent: DataPlace | undefined, schema: DataSchemaNode, mark: TextMark): boolean {
    if (!schema.config) {
      if (this.#options.nodes === "all") return false;
      this.#skippedState += 1;
      return true;
    }
    const exclusion = this.#options.scope?.exclusionOf(schema);
    if (exclusion === undefined) return false;
    const node = { message: exclusion.message, place: namePlace(parent, schema) };
    this.#log.unmanaged(exclusion.reason, node);
    this.#keepPosition(node, mark);
    return true;
  }

  isIgnored(parent: OpenParent, name: string): boolean {
    return parent === this.root && this.#options.encoding?.ignoredNodes?.includes(name) === true;
  }

  /** An annotation that the tree cannot hold, on the node at `place`. Each name is reported once. */
  annotation(place: DataPlace, name: string, value: string, mark: TextMark): void {
    const kind = classifyAnnotation(this.#options.encoding ?? {}, { name, value });
    if (kind === "deactivates") {
      const remedy = "activate or delete the node; desired configuration cannot contain deactivated nodes";
      this.error(
        { code: "deactivated-node", message: `deactivated (${name}="${value}")`, place, remedy },
        mark,
        "deactivated",
      );
    } else if (kind === "harmless") {
      if (place.parent === this.root) this.#log.remark(name, value);
    } else {
      const problem = { code: "attribute-ignored", message: `annotation ${name} is ignored`, place } as const;
      if (/\b(?:operation|insert|tags|delete|replace|rename)$/u.test(name)) this.#log.ignoredEdit(problem);
      this.#keepPosition(problem, mark);
      if (this.#options.scope !== undefined) this.#log.warn(problem.code, problem);
      else if (!this.#warnedAnnotations.has(name)) this.#findings.warn({ ...problem, source: this.#locate(mark) });
      this.#warnedAnnotations.add(name);
    }
  }

  /** A node that the schema does not have; `shown` is the name as findings write it. */
  unknown(parent: OpenParent, shown: string, given: GivenName, mark: TextMark): void {
    const { name, qualifier } = given;
    const scope = qualifier.kind === "module" ? { module: qualifier.module } : { namespace: qualifier.uri };
    const absence =
      qualifier.kind === "module" && qualifier.module === undefined
        ? whyAbsentByName(this.#schema, parent.schema, name)
        : whyAbsent(this.#schema, parent.schema, { name, ...scope });
    if (this.tolerates("unknown-node")) {
      if (parent === this.root && absence === undefined)
        for (const root of parent.names.get(name) ?? []) this.#namesakes.add(root);
      this.#log.unmanaged("unknown-node", {
        message: absence?.reason ?? "not in the device's YANG modules",
        place: parent,
        below: shown,
      });
      return;
    }
    const problem = {
      code: "unknown-node",
      message: `no node ${shown} in the schema${absence === undefined ? "" : `: ${absence.reason}`}`,
      place: parent,
      below: shown,
      source: this.#locate(mark),
      remedy: absence?.remedy,
      ...(absence === undefined && this.#mayExplain()
        ? unknownNode(this.#schema, childSchemas(this.#schema, parent.schema), given)
        : {}),
    } as const;
    if (this.#options.unknown === "error") this.#findings.error(problem);
    else this.#findings.warn(problem);
  }

  /** Starts a container or an entry; `close` ends it. */
  open(parent: OpenParent, schema: ParentSchemaNode, mark: TextMark): OpenParent {
    return new OpenParent(parent, schema, this.#schema, mark);
  }

  /** Returns the node of a complete entry. */
  close(open: OpenParent): DataNode | undefined {
    const { parent, schema, children, keys, position, mark } = open;
    if (parent === undefined || schema === undefined) throw new RangeError("the top of the tree is not closed");
    if (schema.kind === "container") {
      if (children.size > 0 || schema.presence) this.add(parent, { kind: "container", schema, children }, mark);
    } else if (isComplete(keys)) {
      const entry = { kind: "entry", schema, keys, children } as const;
      this.add(parent, position === undefined ? entry : { ...entry, position }, mark);
      return entry;
    } else if (this.tolerates("invalid-value")) {
      this.#log.keep({ place: open }, nodesText(children.values()));
      if (open.invalidKeys !== undefined) return undefined;
      open.invalidKeys = new Map();
      this.#log.unmanaged("invalid-value", { message: "the entry lacks a readable key", place: open });
    } else {
      for (const [index, key] of keys.entries()) {
        if (key !== undefined) continue;
        this.#findings.error({
          code: "missing-key",
          message: `an entry of list ${schema.name} lacks its key ${schema.keys[index]?.name ?? ""}`,
          place: open,
          source: this.#locate(mark),
        });
      }
    }
    return undefined;
  }

  /** `value` is undefined when there is none that could be read. */
  leaf(parent: OpenParent, schema: LeafSchema, value: Value | undefined, origin: LeafOrigin, mark: TextMark): void {
    if (schema.isKey && parent.schema?.kind === "list") {
      const index = parent.schema.keys.indexOf(schema);
      const known = parent.keys[index];
      if (known !== undefined && this.tolerates("duplicate")) {
        if (known !== REFUSED && value !== undefined && valuesEqual(known, value)) this.#repeated(parent);
        else this.#conflicting(parent);
        return;
      }
      if (known !== undefined) this.duplicate(namePlace(parent, schema), schema, mark);
      parent.keys[index] = value ?? REFUSED;
    } else if (value !== undefined) {
      this.add(parent, { kind: "leaf", schema, value, origin }, mark);
    }
  }

  leafListEntry(parent: OpenParent, schema: LeafListSchema, value: Value, mark: TextMark): void {
    const node: DataNode = { kind: "leaf-list-entry", schema, value };
    if (schema.config) {
      this.add(parent, node, mark);
      return;
    }
    // RFC 7950 section 7.7: state data may hold one value several times.
    const position = parent.count(nodeKey(node));
    this.add(parent, position === 1 ? node : { ...node, position }, mark);
  }

  opaque(
    parent: OpenParent,
    schema: AnydataSchema,
    content: Pick<AnydataNode, "encoding" | "content">,
    mark: TextMark,
  ): void {
    this.add(parent, { kind: "anydata", schema, encoding: content.encoding, content: content.content }, mark);
  }

  /** For an origin that is told apart from the leaf. */
  setOrigin(parent: OpenParent, schema: LeafSchema, origin: LeafOrigin): void {
    const node = parent.children.get(schema.id);
    if (node?.kind === "leaf") parent.children.set(schema.id, { ...node, origin });
  }

  /** Takes entries out again, by their places in the leaf-list, from 0. */
  dropEntries(parent: OpenParent, schema: LeafListSchema, isDropped: (index: number) => boolean): void {
    let index = 0;
    for (const [key, node] of parent.children) {
      if (node.schema !== schema) continue;
      if (isDropped(index)) parent.children.delete(key);
      index += 1;
    }
  }

  originOf(leaf: LeafSchema, value: Value | undefined, tag: "default" | "none"): LeafOrigin {
    if (tag === "default") return "default";
    const mode = this.#options.defaultsMode;
    if (mode === "explicit" || mode === "report-all-tagged") return "set";
    return value?.kind === "plain" && value.text === leaf.defaultText ? "unknown" : "set";
  }

  /** Adds a finished node that is not a key. */
  add(parent: OpenParent, node: DataNode, mark: TextMark): void {
    const key = nodeKey(node);
    const known = parent.children.get(key);
    if (known !== undefined && this.tolerates("duplicate")) {
      const { merged, conflicts } = mergeDuplicate(known, node, parent);
      parent.children.set(key, merged);
      for (const each of conflicts) this.#conflicting(this.placeOf(each.parent, each.node));
      if (conflicts.length === 0) this.#repeated(namePlace(parent, node.schema));
      for (const each of conflicts)
        this.#log.keep({ place: this.placeOf(each.parent, each.node) }, nodesText([each.node]));
    } else if (known !== undefined) {
      const first = this.#mayExplain() ? parent.marks?.[[...parent.children.keys()].indexOf(key)] : undefined;
      this.duplicate(this.placeOf(parent, node), node.schema, mark, first);
    } else {
      parent.children.set(key, node);
      if (this.#keepsMarks) (parent.marks ??= []).push(mark);
    }
  }

  /** The place of a node. A secret leaf-list entry is named by its leaf-list, since its path would show the value. */
  placeOf(parent: DataPlace, node: DataNode): DataPlace {
    if (this.#options.scope?.isSecret(node.schema) === true) return namePlace(parent, node.schema);
    return { parent, segment: segmentOf(node) };
  }

  #repeated(place: DataPlace): void {
    this.#log.warn("duplicate-node", { message: "a repeated node was merged", place });
  }

  #conflicting(place: DataPlace): void {
    this.#log.unmanaged("duplicate", { message: "occurs more than once with different content", place });
  }

  #mayExplain(): boolean {
    this.#explained -= 1;
    return this.#explained >= 0;
  }

  /** `first` is where the other one stands, if that is known. */
  duplicate(place: DataPlace, schema: DataSchemaNode, mark: TextMark, first?: TextMark): void {
    const what =
      schema.kind === "list"
        ? `list ${schema.name} has a duplicate entry with these keys`
        : schema.kind === "leaf-list"
          ? `leaf-list ${schema.name} has a duplicate value`
          : `${schema.kind} ${schema.name} occurs more than once`;
    this.#findings.error({
      code: "duplicate-node",
      message: what,
      place,
      source: this.#locate(mark),
      other: first === undefined ? undefined : this.#locate(first),
    });
  }
}

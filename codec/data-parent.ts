/** A container or list entry while its children are being read. */
import type { PathSegment } from "../model/path.ts";
import { type DataSchemaNode, type ParentSchemaNode, type Schema, childSchemas } from "../model/schema.ts";
import { type DataNode, pathText, segmentOf } from "../model/tree.ts";
import type { Value } from "../model/value.ts";
import type { DataPlace } from "./data-findings.ts";
import { getOrCreate, grouped } from "../model/grouped.ts";

/**
 * Where a node stands: the reader's own measure of the text, such as an offset, put into line and column only when
 * something is wrong there.
 */
export type TextMark = number;

/** A key that was there and could not be read has its finding already. */
export const REFUSED = "refused";
type ReadKey = Value | typeof REFUSED | undefined;

/** A parent whose children are being read. */
export class OpenParent implements DataPlace {
  readonly parent: OpenParent | undefined;
  /** Undefined for the top of the tree. */
  readonly schema: ParentSchemaNode | undefined;
  readonly children = new Map<string, DataNode>();
  /** Of a list entry, by the order of the key statement. */
  readonly keys: ReadKey[];
  /** Of an entry of a list without keys. */
  readonly position: number | undefined;
  readonly mark: TextMark;
  /** Of the children, in their order: two of one identity are told with both places. */
  marks: TextMark[] | undefined;
  /** Tolerant reading: the text of invalid keys by name, which identifies the entry in reports. */
  invalidKeys: Map<string, string> | undefined;
  readonly #model: Schema;
  #names: NameIndex | undefined;
  /** How many came so far, by what cannot tell them apart: keyless lists by schema node, repeated values by key. */
  #counts: Map<string, number> | undefined;

  constructor(parent: OpenParent | undefined, schema: ParentSchemaNode | undefined, model: Schema, mark: TextMark) {
    this.parent = parent;
    this.schema = schema;
    this.#model = model;
    this.mark = mark;
    this.keys = schema?.kind === "list" ? schema.keys.map(() => undefined) : NO_KEYS;
    this.position = schema?.kind === "list" && schema.keys.length === 0 ? parent?.count(schema.id) : undefined;
  }

  get names(): NameIndex {
    return (this.#names ??= namesBelow(this.#model, this.schema));
  }

  /** The name alone as long as a key is missing. */
  get segment(): PathSegment | undefined {
    const { schema, keys, children, position } = this;
    if (schema === undefined) return undefined;
    if (schema.kind === "list" && isComplete(keys)) {
      return segmentOf({ kind: "entry", schema, keys, children, ...(position === undefined ? {} : { position }) });
    }
    if (schema.kind === "list" && this.invalidKeys !== undefined) {
      const shown = schema.keys.map(({ name }, index) => {
        const key = keys[index];
        return { name, value: typeof key === "object" ? pathText(key) : (this.invalidKeys?.get(name) ?? "?") };
      });
      return { kind: "entry", module: schema.module, name: schema.name, keys: shown };
    }
    return { kind: "node", module: schema.module, name: schema.name };
  }

  count(what: string): number {
    this.#counts ??= new Map();
    const count = (this.#counts.get(what) ?? 0) + 1;
    this.#counts.set(what, count);
    return count;
  }
}

const NO_KEYS: ReadKey[] = [];

export function isComplete(keys: readonly ReadKey[]): keys is readonly Value[] {
  return keys.every((key) => key !== undefined && key !== REFUSED);
}

/** Children of one parent by local name; modules may share names. */
export type NameIndex = ReadonlyMap<string, readonly DataSchemaNode[]>;

const indexes = new WeakMap<Schema | ParentSchemaNode, NameIndex>();

/** Built once for each parent: a text names nodes in its own way, and joining names to an id costs more than a look. */
function namesBelow(schema: Schema, parent: ParentSchemaNode | undefined): NameIndex {
  return getOrCreate(indexes, parent ?? schema, () =>
    grouped(childSchemas(schema, parent).values(), ({ name }) => name),
  );
}

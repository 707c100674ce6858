import type { DataSchemaNode, ListSchema } from "../../model/schema.ts";
import type { Children, DataNode, PackedEntry } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";

/** What neighbouring entries of one list share. */
export interface EntryGroup {
  readonly schemas: Set<DataSchemaNode>;
  readonly bareLists: Set<ListSchema>;
  readonly unpack: (text: string) => Children;
}

/** The children of a list entry, which are parsed from its text on first use. */
export class PackedChildren implements Children, PackedEntry {
  text: string;
  readonly keyValues: readonly Value[];
  readonly key: string;
  readonly #group: EntryGroup;
  #unpacked: Children | undefined;

  constructor(text: string, keys: readonly Value[], key: string, group: EntryGroup) {
    this.text = text;
    this.keyValues = keys;
    this.key = key;
    this.#group = group;
  }

  get packed(): PackedEntry {
    return this;
  }

  get schemas(): ReadonlySet<DataSchemaNode> {
    return this.#group.schemas;
  }

  get bareLists(): ReadonlySet<ListSchema> {
    return this.#group.bareLists;
  }

  get isUnpacked(): boolean {
    return this.#unpacked !== undefined;
  }

  repack(): void {
    this.#unpacked = undefined;
  }

  get #nodes(): Children {
    return (this.#unpacked ??= this.#group.unpack(this.text));
  }

  get size(): number {
    return this.#nodes.size;
  }

  get(key: string): DataNode | undefined {
    return this.#nodes.get(key);
  }

  has(key: string): boolean {
    return this.#nodes.has(key);
  }

  keys(): MapIterator<string> {
    return this.#nodes.keys();
  }

  values(): MapIterator<DataNode> {
    return this.#nodes.values();
  }

  entries(): MapIterator<[string, DataNode]> {
    return this.#nodes.entries();
  }

  [Symbol.iterator](): MapIterator<[string, DataNode]> {
    return this.entries();
  }

  forEach(visit: (node: DataNode, key: string, children: Children) => void): void {
    for (const [key, node] of this) visit(node, key, this);
  }
}

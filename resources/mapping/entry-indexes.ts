/**
 * Finds the entries of a list by a computed key, so that mapping one object does not read all others.
 *
 * An index notes the nodes from which it computed the keys of each entry. When a put writes one, only that entry is
 * computed again. For example, the MAC-VRF blue has the key 10 because its member ethernet-1/1.10 has that tag:
 *
 *     read                                      a write that makes blue outdated
 *     the children of blue                      a further member
 *     the tag of ethernet-1/1.10                a first or another tag
 *
 * Earlier keys are not deleted, so an index gives candidates, and its caller checks them.
 */
import { getOrCreate } from "../../model/grouped.ts";
import { parentPathText, schemaPathOf } from "../../model/path.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type Location, ROOT, type Scalar, locationBelow } from "./location.ts";
import { type ConfigView, type EntrySearch, type Mapping, newMapping } from "./mapping.ts";

/** A way to find the entries of a list. Make it a constant, because it identifies the index. */
export interface KeyedList<Node> {
  /** From the root, through all entries of the lists above it. */
  readonly list: string;
  /** It may read any values and entries, but neither their owners nor `bridgeIds`. */
  readonly keysOf: (entry: Node, root: Node) => readonly (Scalar | undefined)[];
}

/** For a view without indexes, and for the order of entries. A view does not change during one mapping. */
const ownIndexes = new WeakMap<Mapping, EntryIndexes>();

/** In their order. */
export function entriesWithKey<Node>(
  mapping: Mapping,
  { index, list, key }: Pick<EntrySearch, "list" | "key"> & { readonly index: KeyedList<Node> },
  nodeAt: (mapping: Mapping, at: Location) => Node,
): readonly Location[] {
  const { schema, desired } = mapping;
  const keysOf: EntrySearch["keysOf"] = (entry, view) => {
    const reading = newMapping({ schema, desired: view }, true);
    const keys = index.keysOf(nodeAt(reading, entry), nodeAt(reading, ROOT));
    return keys.filter((each) => each !== undefined).map(String);
  };
  const search = { id: index, list, keysOf, key };
  const own = (): EntryIndexes => getOrCreate(ownIndexes, mapping, () => new EntryIndexes(desired));
  const candidates = desired.candidates?.(search) ?? own().candidates(search);
  const found = candidates.filter((entry) => keysOf(entry, desired).includes(key));
  return found.length > 1 ? own().inOrder(found, search) : found;
}

interface Index {
  readonly byKey: Map<string, Set<Location>>;
  /** By the path of a node that they read. For its children, the path has a final slash. */
  readonly readers: Map<string, Set<Location>>;
  readonly outdated: Set<Location>;
  /** The path of the list, without keys. */
  readonly list: string;
}

export class EntryIndexes {
  readonly #view: ConfigView;
  readonly #indexes = new Map<EntrySearch["id"], Index>();
  /** By the path of the list, then of the entry. */
  readonly #positions = new Map<string, ReadonlyMap<string, number>>();

  constructor(view: ConfigView) {
    this.#view = view;
  }

  /** Also the entries that would change if the `assumed` nodes were created. */
  candidates(search: EntrySearch, assumed: readonly Location[] = []): readonly Location[] {
    const index = getOrCreate(this.#indexes, search.id, () => this.#newIndex(search));
    for (const entry of index.outdated) this.#enter(entry, index, search);
    if (index.outdated.size > 0) index.outdated.clear();
    const known = [...(index.byKey.get(search.key) ?? [])];
    if (assumed.length === 0) return known;
    const reads = assumed.flatMap(({ text }) => [text, childrenOf(parentPathText(text))]);
    const affected = reads.flatMap((read) => [...(index.readers.get(read) ?? [])]);
    return [...new Set([...known, ...affected])];
  }

  /** Only for a view that does not change. */
  inOrder(entries: readonly Location[], { list }: EntrySearch): readonly Location[] {
    const numbered = (): ReadonlyMap<string, number> =>
      new Map(allEntries(this.#view, list.schema).map(({ text }, position) => [text, position]));
    const positions = getOrCreate(this.#positions, list.text, numbered);
    return [...entries].sort((a, b) => (positions.get(a.text) ?? 0) - (positions.get(b.text) ?? 0));
  }

  /** The view has a new value at this path. */
  noteValue(path: string): void {
    for (const { readers, outdated } of this.#indexes.values())
      for (const entry of readers.get(path) ?? []) outdated.add(entry);
  }

  /** The view has a new node at this path. */
  noteNode(path: string, locate: (path: string) => Location | undefined): void {
    if (this.#indexes.size === 0) return;
    this.noteValue(path);
    this.noteValue(childrenOf(parentPathText(path)));
    const place = path.endsWith("]") ? schemaPathOf(path) : undefined;
    for (const { list, outdated } of this.#indexes.values()) {
      const entry = list === place ? locate(path) : undefined;
      if (entry !== undefined) outdated.add(entry);
    }
  }

  #newIndex({ list }: EntrySearch): Index {
    return {
      byKey: new Map(),
      readers: new Map(),
      outdated: new Set(allEntries(this.#view, list.schema)),
      list: list.text,
    };
  }

  #enter(entry: Location, { byKey, readers }: Index, { keysOf }: EntrySearch): void {
    const view = this.#view;
    const noting = <T>(read: string, answer: T): T => {
      getOrCreate(readers, read, () => new Set()).add(entry);
      return answer;
    };
    const watched: ConfigView = {
      get: (at) => noting(at.text, view.get(at)),
      has: (at) => noting(at.text, view.has(at)),
      children: (parent, only) => noting(childrenOf(parent.text || "/"), view.children(parent, only)),
    };
    for (const key of keysOf(entry, watched)) getOrCreate(byKey, key, () => new Set()).add(entry);
  }
}

function childrenOf(path: string): string {
  return `${path}/`;
}

/** The instances of a schema node, in all entries of the lists above it and in their order. */
export function allEntries(view: ConfigView, node: DataSchemaNode | undefined): readonly Location[] {
  if (node === undefined) return [ROOT];
  const isList = node.kind === "list" || node.kind === "leaf-list";
  return allEntries(view, node.parent).flatMap((parent) =>
    isList ? view.children(parent, node) : locationBelow(parent, node),
  );
}

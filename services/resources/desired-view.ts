/** A device's desired configuration as families see it while a submission is compiled. */
import { getOrCreate } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import { formatSegment, parentPathText, segmentKey } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import { EntryIndexes } from "../../resources/mapping/entry-indexes.ts";
import type { Location } from "../../resources/mapping/location.ts";
import { isUserOrdered, pathText } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import type { ConfigView, EntrySearch, PresentNode } from "../../resources/mapping/mapping.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice, DesiredItem } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import { GrowingPaths, SortedPaths } from "../ownership/sorted-paths.ts";

export class SubmissionView implements ConfigView {
  readonly #schema: Schema;
  readonly #items: DesiredDevice["items"];
  #owned: ReadonlySet<string>;
  readonly #links: DesiredDevice["links"];
  readonly #hidden: ReadonlySet<string>;
  /** The search for stored content passes over every hidden node below the path. */
  readonly #hasContent = new Map<string, boolean>();
  readonly #orders = new Map<string, readonly string[]>();
  readonly #deleted = new Set<string>();
  readonly #yielded = new Map<string, Value | undefined>();
  /** The yielded nodes and their ancestors that are not stored. */
  readonly #yieldedPaths = new GrowingPaths();
  /** By parent, then by list. Every resource of a kind may look through the same list. */
  readonly #children = new Map<string, Map<string, readonly Location[]>>();
  /** By the start of their paths, hidden ones included. */
  #storedChildren = new Map<string, readonly Location[]>();
  /** Each new entry of a list has the list's children found again, and parsing their paths is most of that work. */
  #parsed = new Map<string, Location | []>();
  readonly #indexes = new EntryIndexes(this);

  constructor(
    schema: Schema,
    { items, links }: Pick<DesiredDevice, "items" | "links">,
    /** The stored nodes that the submission takes away. */
    hidden: ReadonlySet<string> = new Set(),
  ) {
    this.#schema = schema;
    this.#items = items;
    this.#hidden = hidden;
    this.#links = links;
    this.#owned = new Set(links.flatMap(({ path, relation }) => (relation === "owns" ? path : [])));
  }

  /** The stored configuration again, without these nodes. */
  without(hidden: Iterable<string>): SubmissionView {
    const view = new SubmissionView(this.#schema, { items: this.#items, links: [] }, new Set(hidden));
    view.#owned = this.#owned;
    view.#storedChildren = this.#storedChildren;
    view.#parsed = this.#parsed;
    return view;
  }

  add(all: readonly Pick<Yield, "text" | "value" | "relation" | "absent" | "exclusive" | "implied">[]): void {
    for (const { text, value, relation, absent, exclusive, implied } of all) {
      if (relation !== "owns" || exclusive !== undefined || implied === true) continue;
      if (absent === true) this.#deleted.add(text);
      else this.#set(text, value);
    }
  }

  write(item: Item): void {
    if (item.kind === "order") this.#orders.set(item.path, item.order);
    else this.#set(item.path, itemValue(item));
  }

  #set(text: string, value: Value | undefined): void {
    this.#yielded.set(text, value);
    this.#indexes.noteValue(text);
    for (let path = text; path !== "/" && !this.#isStored(path); path = parentPathText(path)) {
      if (this.#yieldedPaths.has(path)) break;
      this.#yieldedPaths.add(path);
      this.#children.delete(parentPathText(path));
      this.#indexes.noteNode(path, (entry) => [this.#locate(entry)].flat()[0]);
    }
  }

  get({ text }: Location): PresentNode | undefined {
    if (this.#yielded.has(text)) return { value: textOf(this.#yielded.get(text)), isDefault: false, isUnowned: false };
    const stored = this.#stored(text);
    if (stored === undefined) return undefined;
    const { item, retained } = stored;
    const isDefault = item.kind === "leaf" && item.origin === "default";
    return { value: textOf(itemValue(item)), isDefault, isUnowned: !retained && !this.#owned.has(text) };
  }

  isOverridden(at: Location): boolean {
    const owners = this.#links.filter(({ path, relation }) => path === at.text && relation === "owns");
    return owners.some(({ value }) => textOf(value) !== this.get(at)?.value);
  }

  isDeleted({ text }: Location): boolean {
    return this.#deleted.has(text);
  }

  has(at: Location): boolean {
    if (this.#yieldedPaths.has(at.text) || this.#isStored(at.text)) return true;
    return at.text === "" && this.#yielded.size > 0;
  }

  children(parent: Location, only?: DataSchemaNode): readonly Location[] {
    if (!this.has(parent)) return [];
    const lists = getOrCreate(this.#children, parent.text || "/", () => new Map<string, readonly Location[]>());
    return getOrCreate(lists, only?.id ?? "", () => this.#findChildren(parent, only));
  }

  candidates(search: EntrySearch, assumed?: readonly Location[]): readonly Location[] {
    return this.#indexes.candidates(search, assumed);
  }

  #locate(text: string): Location | [] {
    return getOrCreate(this.#parsed, text, () => locate(this.#schema, text));
  }

  #findChildren(parent: Location, only: DataSchemaNode | undefined): readonly Location[] {
    const list = only && formatSegment({ kind: "node", module: only.module, name: only.name }, parent.schema?.module);
    const prefix = `${parent.text}/${list === undefined ? "" : `${list}[`}`;
    const below = (paths: readonly string[]): readonly Location[] =>
      childrenAmong(parent, paths).flatMap((text) => this.#locate(text));
    const stored = getOrCreate(this.#storedChildren, prefix, () =>
      below(
        SortedPaths.of(this.#items)
          .startingWith(prefix)
          .filter((path) => this.#items.get(path)?.item.kind !== "order"),
      ),
    ).filter(({ text }) => this.#hidden.size === 0 || this.#isStored(text));
    const added = below(this.#yieldedPaths.startingWith(prefix)).filter(({ text }) => !this.#isStored(text));
    const found = [...stored, ...added];
    return only && isUserOrdered(only) ? this.#ordered(found, prefix.slice(0, -1)) : found;
  }

  /** Entries that the submission adds come last. */
  #ordered(entries: Location[], list: string): Location[] {
    const stored = this.#items.get(list)?.item;
    const order = this.#orders.get(list) ?? (stored?.kind === "order" ? stored.order : []);
    const ranks = new Map(order.map((key, index) => [key, index]));
    const rank = ({ path }: Location): number => ranks.get(path.slice(-1).map(segmentKey).join()) ?? ranks.size;
    return entries.sort((a, b) => rank(a) - rank(b));
  }

  /** The node or something below it. */
  #isStored(path: string): boolean {
    const exists = (each: string): boolean => this.#stored(each) !== undefined;
    return (
      exists(path) || getOrCreate(this.#hasContent, path, () => SortedPaths.of(this.#items).some(`${path}/`, exists))
    );
  }

  #stored(path: string): DesiredItem | undefined {
    const stored = this.#items.get(path);
    return stored?.item.kind === "order" || this.#hidden.has(path) ? undefined : stored;
  }
}

/** `paths` are sorted, and lie below the parent. */
function childrenAmong(parent: Location, paths: readonly string[]): readonly string[] {
  const texts = new Set<string>();
  let last = "\0";
  for (let path of paths) {
    if (path.startsWith(last)) continue;
    while (parentPathText(path) !== (parent.text || "/")) path = parentPathText(path);
    texts.add(path);
    last = `${path}/`;
  }
  return [...texts];
}

function locate(schema: Schema, text: string): Location | [] {
  const parsed = parseInstancePath(schema, text);
  if (parsed.kind === "error") return [];
  return { path: parsed.value.path, text, schema: schemaAlong(schema, parsed.value.path).at(-1) };
}

export function textOf(value: Value | undefined): string | undefined {
  return value && pathText(value);
}

/**
 * A device's desired state with the changes of a submission so far. The ownership rules read and write it, and it
 * reports the differences at the end.
 */
import { byKey, compareText } from "../../../model/compare-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type Item, itemsEqual } from "../../../model/item.ts";
import { type InstancePath, formatInstancePath, segmentKey } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { type Value, valuesEqual } from "../../../model/value.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import type {
  DesiredDevice,
  DesiredItem,
  DesiredState,
  DeviceId,
  DeviceWrites,
  LinkKey,
  ServiceLink,
  Setter,
  Placement,
} from "../../desired-state.ts";
import { LinkIndex, linkText } from "../link-index.ts";
import { GrowingPaths, SortedPaths, prefixBelow } from "../sorted-paths.ts";
import { type WatchedReference, watchText } from "../checks/watched-references.ts";
import { exclusionsEqual } from "../../../model/exclusive-list.ts";

export { linkText } from "../link-index.ts";

/** Revision number of the items in this write set. */
const UNNUMBERED = 0;

interface OrderEdit {
  /** Segment keys, first to last. */
  readonly keys: Set<string>;
  setBy: Setter;
}

export class DeviceDraft {
  readonly base: DesiredDevice;
  readonly schema: Schema;
  /** Services whose links changed without a put of their own. */
  readonly relinked = new Set<string>();
  /** undefined marks a removed item. */
  readonly #items = new Map<string, DesiredItem | undefined>();
  /** Undefined: an item changed since `touched` was last asked. */
  #touched: readonly string[] | undefined;
  /** Undefined: an item or a link changed since `writes` was last asked. */
  #writes: DeviceWrites | undefined;
  /** Paths that are not in the base and have been put since. */
  readonly #added = new GrowingPaths();
  readonly #links: LinkIndex;
  /** The links of the base, indexed on first use. */
  #before: LinkIndex | undefined;
  /** Changed orders by list path. They are written as items on demand, not after every entry. */
  readonly #orders = new Map<string, OrderEdit>();
  readonly #chosenCases = new Set<string>();
  readonly #readSet = new Set<string>();
  readonly #watched = new Map<string, WatchedReference>();

  constructor(base: DesiredDevice, schema: Schema) {
    this.base = base;
    this.schema = schema;
    this.#links = new LinkIndex(base.links);
  }

  /** A draft with the same items and links, on which a change can be tried. */
  fork(): DeviceDraft {
    const copy = new DeviceDraft({ ...this.base, links: [...this.links()] }, this.schema);
    for (const path of this.touched()) {
      if (!this.base.items.has(path)) copy.#added.add(path);
      copy.#set(path, this.item(path));
    }
    return copy;
  }

  item(path: string): DesiredItem | undefined {
    if (this.#orders.has(path)) this.#settleOrder(path);
    return this.#items.has(path) ? this.#items.get(path) : this.base.items.get(path);
  }

  /** Whether this submission creates or recreates the item. */
  isNew(path: string): boolean {
    return !this.base.items.has(path) || this.item(path) === undefined;
  }

  put(item: Item, setBy: Setter): void {
    const before = this.item(item.path);
    const sameValue = before !== undefined && itemsEqual(before.item, item);
    if (sameValue && !before.retained) return;
    if (!this.base.items.has(item.path)) this.#added.add(item.path);
    this.#set(
      item.path,
      sameValue ? { ...before, retained: false } : { item, setBy, since: UNNUMBERED, retained: false },
    );
  }

  #set(path: string, item: DesiredItem | undefined): void {
    this.#items.set(path, item);
    this.#touched = undefined;
    this.#writes = undefined;
  }

  /** Marks an item as kept after its last owner was removed. */
  retain(path: string): void {
    const before = this.item(path);
    if (before !== undefined && !before.retained) this.#set(path, { ...before, retained: true });
  }

  remove(path: string): void {
    if (this.item(path) !== undefined) this.#set(path, undefined);
  }

  /** Sorted paths of the current items strictly below. */
  below(path: string): readonly string[] {
    return this.startingWith(prefixBelow(path));
  }

  /** Paths of the items at or below a path, which may name a whole list. Parents come first. */
  subtree(path: string): readonly string[] {
    return [...(this.item(path) === undefined ? [] : [path]), ...this.below(path), ...this.startingWith(`${path}[`)];
  }

  /** Segment keys of the entries of a user-ordered list. */
  order(list: string): readonly string[] {
    const item = this.item(list)?.item;
    return item?.kind === "order" ? item.order : [];
  }

  /** Sorted paths of the current items that start with this text. */
  startingWith(prefix: string): readonly string[] {
    const paths = [...SortedPaths.of(this.base.items).startingWith(prefix), ...this.#added.startingWith(prefix)];
    return paths.filter((path) => this.item(path) !== undefined).sort();
  }

  /** Paths of the currently retained items, children first. */
  retained(): readonly string[] {
    const found: string[] = [];
    for (const [path, item] of this.base.items) if (item.retained && !this.#items.has(path)) found.push(path);
    for (const [path, item] of this.#items) if (item?.retained === true) found.push(path);
    return found.sort().reverse();
  }

  links(): IterableIterator<ServiceLink> {
    return this.#links.all();
  }

  /** Without links that require absence: these keep nothing. */
  linksAtOrBelow(path: string): readonly ServiceLink[] {
    return this.#links.atOrBelow(path).filter((link) => link.absent !== true);
  }

  /** The same for all entries of a list. */
  linksInEntries(list: string): readonly ServiceLink[] {
    return this.#links.inEntries(list).filter((link) => link.absent !== true);
  }

  linksAt(path: string): readonly ServiceLink[] {
    return this.#links.at(path);
  }

  /** The item's owners before the submission, including those that lose it. */
  ownersBefore(path: string): readonly ServiceLink[] {
    this.#before ??= new LinkIndex(this.base.links);
    return this.#before.at(path).filter((link) => link.relation === "owns");
  }

  linksOf(service: string): readonly ServiceLink[] {
    return this.#links.of(service);
  }

  putLink(link: ServiceLink): void {
    this.#links.put(link);
    this.#writes = undefined;
  }

  removeLink(link: LinkKey): void {
    this.#links.remove(link);
    this.#writes = undefined;
  }

  /** Records a path that a rule's decision depends on, even if it is not written. */
  addToReadSet(path: string): void {
    this.#readSet.add(path);
  }

  get readSet(): Iterable<string> {
    return this.#readSet;
  }

  /** Records a reference whose absence allowed a deletion. */
  watch(reference: WatchedReference): void {
    this.#watched.set(watchText(reference), reference);
  }

  get watched(): readonly WatchedReference[] {
    return [...this.#watched.values()];
  }

  /** Records that this submission selects a case of the choice. True the first time. */
  chooseCase(choice: string): boolean {
    if (this.#chosenCases.has(choice)) return false;
    this.#chosenCases.add(choice);
    return true;
  }

  /**
   * Appends a new entry to the order of its user-ordered list, or takes a removed one out. Positions are in placement.ts.
   */
  reorder(path: InstancePath, change: "append" | "take-out", setBy: Setter): void {
    const last = path.at(-1);
    if (last === undefined || last.kind === "node") return;
    const schema = schemaAlong(this.schema, path).at(-1);
    if (schema === undefined || (schema.kind !== "list" && schema.kind !== "leaf-list") || schema.orderedBy !== "user")
      return;
    const listPath = formatInstancePath([...path.slice(0, -1), { kind: "node", module: last.module, name: last.name }]);
    const edit = this.#orderEdit(listPath, setBy);
    const size = edit.keys.size;
    if (change === "append") edit.keys.add(segmentKey(last));
    else edit.keys.delete(segmentKey(last));
    if (edit.keys.size !== size) edit.setBy = setBy;
  }

  #orderEdit(listPath: string, setBy: Setter): OrderEdit {
    return getOrCreate(this.#orders, listPath, () => {
      const present = this.item(listPath)?.item;
      return { keys: new Set(present?.kind === "order" ? present.order : []), setBy };
    });
  }

  #settleOrder(listPath: string): void {
    const edit = this.#orders.get(listPath);
    if (edit === undefined) return;
    this.#orders.delete(listPath);
    if (edit.keys.size === 0) this.remove(listPath);
    else this.put({ kind: "order", path: listPath, order: [...edit.keys] }, edit.setBy);
  }

  /** Paths whose item differs from the base now. */
  touched(): readonly string[] {
    for (const listPath of [...this.#orders.keys()]) this.#settleOrder(listPath);
    this.#touched ??= [...this.#items.keys()]
      .filter((path) => differs(this.base.items.get(path), this.#items.get(path)))
      .sort();
    return this.#touched;
  }

  writes(): DeviceWrites {
    const touched = this.touched();
    this.#writes ??= this.#writesAt(touched);
    return this.#writes;
  }

  #writesAt(touched: readonly string[]): DeviceWrites {
    const put = [];
    const remove = [];
    for (const path of touched) {
      const after = this.#items.get(path);
      if (after === undefined) remove.push(path);
      else put.push({ item: after.item, setBy: after.setBy, retained: after.retained });
    }
    const before = new Map(this.base.links.map((link) => [linkText(link), link]));
    const after = new Map([...this.links()].map((link) => [linkText(link), link]));
    const putLinks = [...after].filter(([key, link]) => !linksEqual(before.get(key), link));
    const removeLinks = [...before].filter(([key]) => !after.has(key));
    return {
      device: this.base.device,
      moduleSet: undefined,
      put,
      remove,
      putLinks: putLinks.sort(byKey).map(([, link]) => link),
      removeLinks: removeLinks
        .sort(byKey)
        .map(([, link]) => ({ service: link.service, path: link.path, relation: link.relation })),
    };
  }
}

/** A draft of every device of a state, by id. Needs a schema for each. */
export function draftsOf(
  state: Pick<DesiredState, "devices">,
  schemas: ReadonlyMap<DeviceId, Schema>,
): Map<DeviceId, DeviceDraft> {
  const drafts = new Map<DeviceId, DeviceDraft>();
  for (const [id, device] of [...state.devices].sort(([a], [b]) => compareText(a, b))) {
    const schema = schemas.get(id);
    if (schema === undefined) throw new RangeError(`no schema of device ${id}`);
    drafts.set(id, new DeviceDraft(device, schema));
  }
  return drafts;
}

/** Paths of the items and links that differ from the base. */
export function writtenPaths(draft: DeviceDraft): readonly string[] {
  const { putLinks, removeLinks } = draft.writes();
  return [...draft.touched(), ...putLinks.map((link) => link.path), ...removeLinks.map((link) => link.path)];
}

function differs(before: DesiredItem | undefined, after: DesiredItem | undefined): boolean {
  if (before === undefined || after === undefined) return before !== after;
  return before.retained !== after.retained || !itemsEqual(before.item, after.item);
}

/** Compares links of one key. Stored links order their members differently and omit undefined ones. */
export function linksEqual(a: ServiceLink | undefined, b: ServiceLink): boolean {
  return (
    a !== undefined &&
    a.scope === b.scope &&
    a.onRemove === b.onRemove &&
    a.kept === b.kept &&
    a.replaces === b.replaces &&
    a.chain?.join() === b.chain?.join() &&
    erasedText(a) === erasedText(b) &&
    a.implied === b.implied &&
    a.absent === b.absent &&
    exclusionsEqual(a.exclusive, b.exclusive) &&
    placementsEqual(a.insert, b.insert) &&
    a.existedBefore?.since === b.existedBefore?.since &&
    optionalValuesEqual(a.existedBefore?.value, b.existedBefore?.value) &&
    optionalValuesEqual(a.rest, b.rest) &&
    optionalValuesEqual(a.value, b.value)
  );
}

function erasedText({ erased }: ServiceLink): string | undefined {
  return erased?.flatMap(({ text }) => text).join("\n");
}

export function placementsEqual(a: Placement | undefined, b: Placement | undefined): boolean {
  return a?.where === b?.where && a?.anchor === b?.anchor && a?.count === b?.count;
}

/** Two values that may both be absent. */
export function optionalValuesEqual(a: Value | undefined, b: Value | undefined): boolean {
  return a === undefined || b === undefined ? a === b : valuesEqual(a, b);
}

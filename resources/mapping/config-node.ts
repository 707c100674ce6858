import { formatInstancePath, segmentKey } from "../../model/path.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import {
  type Location,
  type Problem,
  ROOT,
  type Scalar,
  descendant,
  parentOf,
  typedValue,
  unsupported,
} from "./location.ts";
import type { BridgeIds, ConfigView, FieldMeaning, Mapping, ResourceItem } from "./mapping.ts";
import { type KeyedList, entriesWithKey } from "./entry-indexes.ts";
import type { ResourceError } from "./errors.ts";
import type { EntryFilter } from "../../model/exclusive-list.ts";
import { entryFilter } from "./exclusive.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { mayContain } from "../../model/packed-entries.ts";
import { firstKey } from "./tree-view.ts";
import { otherCases } from "../../model/other-cases.ts";

/** `encoding` is the word before the secret in a CLI line, such as `sha512`. */
type LeafValue = Scalar | { readonly secretRef: string; readonly encoding?: string };

/** A secret reference that keeps the device's present secret. */
export const EXISTING_SECRET = { secretRef: "existing" } as const;

export type EntryKeys = KeyedList<ConfigNode>;

type Position = Location | (Problem & { readonly field?: string });

/**
 * A position in a device's configuration, through which a family reads desired state and yields data nodes.
 * Navigation never fails: writing to a node that the device's modules lack reports an error on the current field.
 */
export class ConfigNode {
  readonly #mapping: Mapping;
  readonly #at: Position;
  readonly #field: string;

  constructor(mapping: Mapping, at: Position = ROOT, field = "") {
    this.#mapping = mapping;
    this.#at = at;
    this.#field = field;
  }

  /** A descendant. `keys` belong to the last step; the empty path is this node. */
  at(path: string, ...keys: readonly Scalar[]): ConfigNode {
    return new ConfigNode(this.#mapping, this.#below(path, keys), this.#field);
  }

  /** The entry of this leaf-list with that value. An invalid value is reported when it is written. */
  member(value: Scalar): ConfigNode {
    const item = this.#item(value);
    return "text" in item ? this.#node(item) : this;
  }

  /** The first of these descendants that the device's modules have. */
  firstOf(newest: string, ...older: readonly string[]): ConfigNode {
    return this.at([newest, ...older].find((path) => this.supports(path)) ?? newest);
  }

  /** The same node; errors at or below it are reported on this field of the spec. */
  for(field: string): ConfigNode {
    return new ConfigNode(this.#mapping, this.#at, field);
  }

  /** The same position in the configuration that `other` belongs to. */
  sameIn(other: ConfigNode): ConfigNode {
    return new ConfigNode(other.#mapping, this.#at, this.#field);
  }

  supports(path: string, value?: Scalar): boolean {
    const node = this.at(path);
    return !("reason" in (value === undefined ? node.#at : node.#item(value)));
  }

  /** The device has a module of such a name. */
  hasModule(name: RegExp): boolean {
    return [...this.#mapping.schema.modules.keys()].some((each) => name.test(each));
  }

  /** The IDs that the device's documents state. */
  get bridgeIds(): BridgeIds {
    return this.#mapping.bridgeIds ?? new Map();
  }

  get path(): Location["path"] {
    return "reason" in this.#at ? [] : this.#at.path;
  }

  /** The root is its own parent. */
  get parent(): ConfigNode {
    return "reason" in this.#at ? this : this.#node(parentOf(this.#at));
  }

  /** The field of the spec on which its errors are reported. */
  get field(): string {
    return this.#field;
  }

  /** Undefined at the root, and if the device's modules lack the node. */
  get schema(): Location["schema"] {
    return "reason" in this.#at ? undefined : this.#at.schema;
  }

  /** The device reported it as a default in effect. */
  get isDefault(): boolean {
    return "text" in this.#at && this.#mapping.desired.get(this.#at)?.isDefault === true;
  }

  /** The path as text. */
  get text(): string {
    return "text" in this.#at ? this.#at.text : "";
  }

  /** The first key of a list entry, or the value of a leaf-list entry. */
  get key(): string {
    const last = this.path.at(-1);
    if (last?.kind === "leaf-list-entry") return last.value;
    return last?.kind === "entry" ? (last.keys[0]?.value ?? "") : "";
  }

  /** All keys of a list entry. */
  get keys(): readonly string[] {
    const last = this.path.at(-1);
    return last?.kind === "entry" ? last.keys.map(({ value }) => value) : [];
  }

  /** It is one of several alternatives in the device's modules. */
  get isInChoice(): boolean {
    return "schema" in this.#at && (this.#at.schema?.cases.length ?? 0) > 0;
  }

  /** Paths of the nodes and lists that writing this node deletes. */
  otherCases(): readonly string[] {
    return otherCases(this.#mapping.schema, this.path).flatMap(({ others }) => others());
  }

  /** The local name of the node. */
  get name(): string {
    return this.path.at(-1)?.name ?? "";
  }

  /** An earlier resource of the submission deletes it, though it still `exists`. */
  get isDeleted(): boolean {
    return "text" in this.#at && this.#mapping.desired.isDeleted?.(this.#at) === true;
  }

  /** It exists, and no service owns it. */
  get isUnowned(): boolean {
    return "text" in this.#at && this.#mapping.desired.get(this.#at)?.isUnowned === true;
  }

  /** It `exists` only in the document's notation, and is not written unless the mapping yields it. */
  get isNotation(): boolean {
    return "text" in this.#at && this.#mapping.desired.get(this.#at)?.inNotation === "only";
  }

  /** It has the value that the document's notation gives it. */
  get isAsNoted(): boolean {
    return "text" in this.#at && this.#mapping.desired.get(this.#at)?.inNotation !== undefined;
  }

  /** The document's notation omits it. Ask only where the object would then depend on a node elsewhere. */
  get isOmitted(): boolean {
    return "text" in this.#at && this.#mapping.desired.isOmitted?.(this.#at) === true;
  }

  /** A later decision replaced the value that a service gave it. */
  get isOverridden(): boolean {
    return "text" in this.#at && this.#mapping.desired.isOverridden?.(this.#at) === true;
  }

  exists(path = ""): boolean {
    const at = this.#below(path);
    return "text" in at && this.#mapping.desired.has(at);
  }

  value(path: string): string | undefined {
    const at = this.#below(path);
    return "text" in at ? this.#mapping.desired.get(at)?.value : undefined;
  }

  /** It has this value, in any notation of its type. */
  equals(value: Scalar): boolean {
    const item = this.#item(value);
    return "text" in item && this.value("") === item.value?.text;
  }

  /** The leaf's value, else its default in the device's modules. An identity comes without its module. */
  effective(path: string): string | undefined {
    const at = this.#below(path);
    if ("reason" in at || at.schema?.kind !== "leaf") return undefined;
    const text = this.value(path) ?? at.schema.defaultText;
    return at.schema.type.kind === "identityref" ? text?.replace(/^.*:/u, "") : text;
  }

  /** The leaf's default in the device's modules. */
  defaultOf(path: string): string | undefined {
    const at = this.#below(path);
    return "schema" in at && at.schema?.kind === "leaf" ? at.schema.defaultText : undefined;
  }

  /** The leaf's value, if it is set and is a number. */
  number(path: string): number | undefined {
    const text = this.value(path);
    return text !== undefined && /^\d+(?:\.0+)?$/u.test(text) ? Number(text) : undefined;
  }

  /** The same for a leaf that also takes names for its numbers, as an enumeration. */
  numeric(path: string): number | undefined {
    const at = this.#below(path);
    const types = "schema" in at && at.schema?.kind === "leaf" ? simpleTypesOf(at.schema.type) : [];
    const names = types.flatMap((type) => (type.kind === "enumeration" ? type.enums : []));
    const text = this.value(path);
    return this.number(path) ?? names.find(({ name }) => name === text)?.value;
  }

  /** What `read` gives for a secret leaf. */
  secret(path: string): typeof EXISTING_SECRET | undefined {
    return this.exists(path) ? EXISTING_SECRET : undefined;
  }

  /** The entries of a list or leaf-list in their order, or those of all lists directly in a container. */
  entries(path: string): ConfigNode[] {
    const at = this.#below(path);
    if ("reason" in at || at.schema === undefined) return [];
    const { desired } = this.#mapping;
    const found = at.schema.kind === "container" ? desired.children(at) : desired.children(parentOf(at), at.schema);
    return found.filter(({ text }) => text.endsWith("]")).map((each) => this.#node(each));
  }

  /** The entries of a list that have this descendant, or one of these keys. It is faster than filtering `entries`. */
  entriesWith(list: string, descendant: string, orKeys: ReadonlySet<string> = new Set()): ConfigNode[] {
    const at = this.#below(list);
    if ("reason" in at) return [];
    const sought = this.at(list).at(descendant).schema;
    const mayHave = mayContain((schema) => schema === sought);
    return this.#mapping.desired
      .children(parentOf(at), at.schema, (entry) => mayHave(entry) || orKeys.has(firstKey(entry)))
      .filter(({ text }) => text.endsWith("]"))
      .map((each) => this.#node(each))
      .filter((entry) => entry.exists(descendant) || orKeys.has(entry.key));
  }

  /** The entries that have this key, in their order. Its cost does not grow with the list. Call it on the root. */
  entriesBy(index: EntryKeys, key: Scalar): ConfigNode[] {
    const list = this.#below(index.list);
    if ("reason" in list) return [];
    const nodeAt = (mapping: Mapping, at: Location): ConfigNode => new ConfigNode(mapping, at);
    return entriesWithKey(this.#mapping, { index, list, key: String(key) }, nodeAt).map((each) => this.#node(each));
  }

  /** The values of a leaf-list, the first keys of a list, or the value of a leaf. */
  values(path = ""): string[] {
    const value = this.value(path);
    return value === undefined ? this.entries(path).map(({ key }) => key) : [value];
  }

  /** Every node that exists directly below this one. */
  children(): ConfigNode[] {
    return "reason" in this.#at ? [] : this.#mapping.desired.children(this.#at).map((each) => this.#node(each));
  }

  /** The leaf's present text if that means the same as `value`, so that the device's notation stays. Else `value`. */
  spelled<Given extends Scalar>(path: string, value: Given, meaning: (text: string) => unknown): Given | string {
    const present = this.value(path);
    return present !== undefined && sameMeaning(meaning, present, value) ? present : value;
  }

  /** The same for the key of a list entry or the value of a leaf-list entry. */
  spelledKey<Given extends Scalar>(list: string, key: Given, meaning: (text: string) => unknown): Given | string {
    return this.entries(list).find((entry) => sameMeaning(meaning, entry.key, key))?.key ?? key;
  }

  /** Owns a leaf, or one entry of a leaf-list. Does nothing without a value. */
  set(path: string, value: LeafValue | undefined, field = this.#field): void {
    const node = this.for(field).at(path);
    if (value === undefined) return;
    if (typeof value !== "object" || value.secretRef !== EXISTING_SECRET.secretRef) node.#own(node.#item(value));
    else if (node.exists()) node.keepPresent("");
    else node.refuse("InvalidArgument", field, "the device has no secret to keep; give a reference such as env:NAME");
  }

  /** Owns a leaf that a field needs without giving its value, such as a BFD interval. A native setting may replace it. */
  choose(path: string, value: Scalar | undefined): void {
    if (value === undefined) return;
    const item = this.at(path).#item(value);
    this.#own("text" in item ? { ...item, chosen: true } : item);
  }

  /** Owns the first entry of a leaf-list in the user's order. */
  setFirst(path: string, value: Scalar): void {
    const item = this.at(path).#item(value);
    this.#yield("text" in item ? { ...item, insert: { where: "first" } } : item);
  }

  /** Makes these the only values of this leaf or leaf-list, in this order. */
  setAll(values: readonly Scalar[]): void {
    const { schema } = this.only();
    if (schema?.kind === "leaf" && values.length > 1)
      this.refuse("UnsupportedField", this.#field, `the device takes one ${this.name}`);
    let anchor: string | undefined;
    for (const item of values.map((value) => this.#item(value))) {
      this.#own("text" in item && anchor !== undefined ? { ...item, insert: { where: "after", anchor } } : item);
      if ("text" in item && isUserOrdered(item.schema)) anchor = item.path.slice(-1).map(segmentKey).join();
    }
  }

  /** Owns an entry of this leaf-list, and places it before the entry `next`. */
  setBefore(value: Scalar, next: ConfigNode): void {
    const [item, anchor] = [this.#item(value), next.path.slice(-1).map(segmentKey).join()];
    this.#yield("text" in item ? { ...item, insert: { where: "before", anchor } } : item);
  }

  /** Owns a leaf that also holds items of others. It gets the value `rest` when the service gives it up. */
  setPart(value: Scalar, rest: Scalar): void {
    const [item, other] = [this.#item(value), this.#item(rest)];
    this.#yield("text" in item && "text" in other && other.value ? { ...item, rest: other.value } : item);
  }

  /** Writes a leaf even with its default value, for a default that the device does not apply. */
  setExplicitly(path: string, value: Scalar): void {
    this.#yield(this.at(path).#item(value));
  }

  /** Deletes a node if it exists, and requires it to stay absent. */
  remove(path = ""): void {
    const node = this.at(path);
    if ("text" in node.#at) this.#yield({ ...node.#item(undefined), absent: true });
  }

  /** Deletes everything at and below this node, or in this list, that the resource does not yield. */
  only(): this {
    const at = this.#at;
    if ("reason" in at) return this;
    const isList = at.path.at(-1)?.kind === "node" && /list$/u.test(at.schema?.kind ?? "");
    const present = isList ? this.#mapping.desired.children(parentOf(at), at.schema) : this.exists() ? [at] : [];
    for (const each of present) this.#mapping.exclusive.push({ at: each, field: this.#field });
    return this;
  }

  /**
   * Allows only the service's entries in these lists, now and later. `where` limits that to the entries with one of the
   * values in a leaf or key, `""` meaning none. Lists and a leaf that the device's modules lack are ignored.
   */
  exclusive(lists: readonly string[], where?: EntryFilter): void {
    for (const list of lists.map((path) => this.at(path))) {
      const item = list.#item(undefined);
      if ("reason" in item || (item.schema.kind !== "list" && item.schema.kind !== "leaf-list")) continue;
      const at = where && list.at(where.leaf).#at;
      const filter = where && at && "text" in at ? { where: entryFilter(this.#mapping.schema, item, at, where) } : {};
      this.#yield({ ...item, absent: true, exclusive: filter });
    }
  }

  /**
   * Like `only`, and a node that is added here later makes the service inconsistent. The claim is a dependency, because
   * the service may also own the node itself, and has one link for each path and relation.
   */
  claimSubtree(): void {
    const item = this.only().#item(undefined);
    if ("text" in item && item.schema.kind !== "leaf")
      this.#yield({ ...item, relation: "depends", absent: true, exclusive: {} });
  }

  /** Owns this list entry or presence container. */
  create(scope?: "subtree"): this {
    this.#yield({ ...this.#item(undefined), ...(scope && { scope }) });
    return this;
  }

  /**
   * Marks this node as an item of one of the document's lists, or as belonging to one. It is deleted with all its content
   * when the item leaves the document. `value` selects an entry of a leaf-list.
   */
  item(path = "", value?: Scalar): this {
    const item = this.at(path).#item(value);
    if ("text" in item) this.#mapping.listItems.set(item.text, this.#field);
    return this;
  }

  /** Exempts this entry from the order of the document, unless the service creates it or owns it whole. */
  keepPosition(): void {
    this.#mapping.unordered.add(this.text);
  }

  /** Deletes a node with its content in this put, unless another service needs it. It may return later. */
  drop(path = ""): void {
    const at = this.#below(path);
    if ("reason" in at || !this.#mapping.desired.has(at)) return;
    this.#mapping.drops.push(at.text);
    // A container without presence exists only through its content.
    if (at.schema?.kind === "container" && !at.schema.presence)
      for (const child of this.at(path).children()) child.drop();
  }

  /** Writes a node that the document does not state, and leaves it unowned. Without a value: an entry or a container. */
  carry(path = "", value?: Scalar): this {
    const item = this.at(path).#item(value);
    this.#yield("text" in item ? { ...item, once: true } : item);
    return this;
  }

  /** Runs `write`. If the previous document asked for the same, the nodes that it carries would undo an override. */
  carryFor(isRepeated: boolean, write: () => void): void {
    const { items } = this.#mapping;
    const start = items.length;
    write();
    if (isRepeated) items.push(...items.splice(start).map((item) => ({ ...item, repeated: true as const })));
  }

  /** Leaves a subtree as it is, also the nodes that an earlier put owned. It must not contain secrets. */
  disown(): void {
    if ("reason" in this.#at) return;
    const present = this.#mapping.desired.get(this.#at);
    if (present?.isUnowned === false) this.carry("", this.#at.schema?.kind === "leaf" ? present.value : undefined);
    for (const child of this.children()) child.disown();
  }

  /** This new entry takes the place of `earlier`, and gets those of its unowned settings that the put does not state. */
  succeeds(earlier: ConfigNode | undefined): this {
    if (earlier !== undefined && !this.exists()) this.#mapping.successors.push({ from: earlier.text, to: this.text });
    return this;
  }

  /**
   * For a node that other configuration may need too. Owns it, unless it is already so and no service owns it:
   * then removing the resource must leave it in place.
   */
  share(path = "", value?: Scalar): this {
    const item = this.at(path).#item(value);
    const present = "text" in item ? this.#mapping.desired.get(item) : undefined;
    const isGiven = "text" in item && present?.isUnowned === true && present.value === item.value?.text;
    this.#own(isGiven ? { ...item, relation: "depends" } : item);
    return this;
  }

  /**
   * For a number that other resources may need higher. `value` is the present one if that suffices. A leaf that exists
   * without an owner gets none, and is raised only to `minimum`.
   */
  shareAtLeast(minimum: number, value: number): void {
    const item = this.#item(value);
    const least = this.#item(minimum);
    const isGiven = this.isUnowned && !this.isNotation;
    if (isGiven && this.number("") === value) this.dependOn("");
    else if ("reason" in item || "reason" in least || least.value === undefined) this.#yield(item);
    else this.#yield({ ...item, minimum: least.value, ...(isGiven && { once: true }) });
  }

  /** Requires an empty leaf or a presence container to be present or absent. Undefined leaves it alone. */
  toggle(path: string, isPresent: boolean | undefined, field: string): void {
    if (isPresent === undefined) return;
    const node = this.for(field).at(path);
    const at = node.#at;
    if (isPresent) this.#yield(node.#item("schema" in at && at.schema?.kind === "leaf" ? true : undefined));
    else node.remove();
  }

  /** Depends on this node, or waits for it. Also depends on those `essentials` below it that exist, to keep it valid. */
  require(label: string, ...essentials: readonly string[]): this {
    if (this.exists()) this.dependOn("", ...essentials);
    else this.waitFor(label);
    return this;
  }

  dependOn(...paths: readonly string[]): void {
    for (const path of paths)
      if (this.exists(path)) this.#yield({ ...this.at(path).#item(undefined), relation: "depends" });
  }

  dependOnValue(path: string, value: Scalar): void {
    this.#yield({ ...this.at(path).#item(value), relation: "depends" });
  }

  /** Depends on a leaf as it is, and keeps it even if the service created it. */
  keepPresent(path: string): void {
    if (this.exists(path)) this.#yield({ ...this.at(path).#item(undefined), relation: "depends", keeps: true });
  }

  /** Reports that something at or below this node has to be configured first. */
  waitFor(label: string): void {
    const at = this.#at;
    const error =
      "reason" in at ? at : ({ reason: "FailedPrecondition", message: `${label} is not configured` } as const);
    this.#yield({ field: this.#field, ...error });
  }

  refuse(reason: "InvalidArgument" | "UnsupportedField", field: string, message: string): void {
    this.#yield({ reason, field, message });
  }

  /** The plan shows it as a warning. See `ResourceNote` for `remedy`. */
  warn(field: string, message: string, remedy?: string): void {
    this.#mapping.warnings.push({ field, message, ...(remedy !== undefined && { remedy }) });
  }

  /** The plan warns if the value has another effect on another target. */
  means(meaning: FieldMeaning): void {
    this.#mapping.meanings.push(meaning);
  }

  /** The field, or with `""` the object, will not read back as it is written. A message is shown as a warning. */
  deviates(field: string, message?: string): void {
    this.#mapping.deviations.push(field);
    if (message !== undefined) this.warn(field, message);
  }

  #below(path: string, keys: readonly Scalar[] = NO_KEYS): Position {
    if (path === "" || "reason" in this.#at) return this.#at;
    const at = descendant(this.#mapping.schema, this.#at, path, keys);
    // One bad step is one error, however many fields are written below it.
    return "reason" in at ? { reason: at.reason, message: at.message, field: this.#field } : at;
  }

  #node(at: Location): ConfigNode {
    return new ConfigNode(this.#mapping, at, this.#field);
  }

  /** In an existing object, a default that is already in effect is required but not written. */
  #own(item: ResourceItem | ResourceError): void {
    const isInEffect = "text" in item && this.#mapping.isExisting && isDefaultInEffect(this.#mapping.desired, item);
    this.#yield(isInEffect ? { ...item, relation: "depends" } : item);
  }

  #item(given: LeafValue | undefined): ResourceItem | ResourceError {
    const field = this.#field;
    if ("reason" in this.#at) return { field, ...this.#at };
    const { path, text, schema } = this.#at;
    if (schema === undefined) throw new RangeError("a resource cannot own the whole device");
    const item = { path, text, schema, field, relation: "owns" } as const;
    if (given === undefined) return item;
    if (!("type" in schema)) return { field, ...unsupported(`leaf ${text}`) };
    if (typeof given === "object") {
      const { secretRef, encoding } = given;
      return { ...item, secretRef, ...(encoding !== undefined && { secretWords: [encoding, { secretRef }] }) };
    }
    const value = typedValue(this.#mapping.schema, schema, given);
    if ("reason" in value) return { field, ...value };
    if (schema.kind === "leaf") return { path, text, schema, field, relation: "owns", value };
    const entry = [
      ...path.slice(0, -1),
      { kind: "leaf-list-entry", module: schema.module, name: schema.name, value: value.text } as const,
    ];
    return { path: entry, text: formatInstancePath(entry), schema, field, relation: "owns", value };
  }

  #yield(result: ResourceItem | ResourceError): void {
    if ("reason" in result) this.#mapping.errors.push(result);
    else this.#mapping.items.push(result);
  }
}

const NO_KEYS: readonly Scalar[] = [];

function sameMeaning(meaning: (text: string) => unknown, present: string, given: Scalar): boolean {
  const meant = meaning(String(given));
  return meant !== undefined && JSON.stringify(meaning(present)) === JSON.stringify(meant);
}

/** A default under an absent entry, presence container, `when` or case does not count. */
function isDefaultInEffect(desired: ConfigView, item: ResourceItem): boolean {
  const { schema, value } = item;
  if (schema.kind !== "leaf" || value === undefined || value.text !== schema.defaultText) return false;
  const present = desired.get(item);
  if (present !== undefined) return present.isDefault;
  for (let at: Location = item; at.schema !== undefined && !desired.has(at); at = parentOf(at)) {
    const { schema: node } = at;
    const isImplicit = node.kind === "leaf" || (node.kind === "container" && !node.presence);
    if (!isImplicit || node.whens.length > 0 || node.cases.length > 0) return false;
  }
  return true;
}

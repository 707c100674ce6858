import { formatInstancePath, parentPathText } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import { type Location, type Problem, ROOT, type Scalar, childLocation, typedValue, unsupported } from "./location.ts";
import type { Mapping, ResourceError, ResourceItem } from "./mapping.ts";

type LeafValue = Scalar | { readonly secretRef: string };

/**
 * A position in a device's configuration, through which a family reads desired state and yields data nodes.
 * Navigation never fails: writing to a node that the device's modules lack reports an error on the current field.
 */
export class ConfigNode {
  readonly #mapping: Mapping;
  readonly #at: Location | (Problem & { readonly field?: string });
  readonly #field: string;

  constructor(mapping: Mapping, at: Location | (Problem & { readonly field?: string }) = ROOT, field = "") {
    this.#mapping = mapping;
    this.#at = at;
    this.#field = field;
  }

  /** A descendant. `keys` belong to the last step; the empty path is this node. */
  at(path: string, ...keys: readonly Scalar[]): ConfigNode {
    const steps = path === "" ? [] : path.split("/");
    let at = this.#at;
    for (const [index, step] of steps.entries()) {
      if ("reason" in at) break;
      at = childLocation(this.#mapping.schema, at, step, index === steps.length - 1 ? keys : []);
      // One bad step is one error, however many fields are written below it.
      if ("reason" in at) at = { ...at, field: this.#field };
    }
    return new ConfigNode(this.#mapping, at, this.#field);
  }

  /** The first of these descendants that the device's modules have. */
  firstOf(newest: string, ...older: readonly string[]): ConfigNode {
    return this.at([newest, ...older].find((path) => this.supports(path)) ?? newest);
  }

  /** The same node; errors at or below it are reported on this field of the spec. */
  for(field: string): ConfigNode {
    return new ConfigNode(this.#mapping, this.#at, field);
  }

  supports(path: string, value?: Scalar): boolean {
    const node = this.at(path);
    return !("reason" in (value === undefined ? node.#at : node.#item(value)));
  }

  get path(): Location["path"] {
    return "reason" in this.#at ? [] : this.#at.path;
  }

  /** The first key of a list entry, or the value of a leaf-list entry. */
  get key(): string {
    const last = this.path.at(-1);
    if (last?.kind === "leaf-list-entry") return last.value;
    return last?.kind === "entry" ? (last.keys[0]?.value ?? "") : "";
  }

  exists(path = ""): boolean {
    const at = this.at(path).#at;
    const { desired } = this.#mapping;
    return "text" in at && (desired.get(at.text) !== undefined || desired.startingWith(`${at.text}/`).length > 0);
  }

  value(path: string): string | undefined {
    const at = this.at(path).#at;
    return "text" in at ? this.#mapping.desired.get(at.text)?.value : undefined;
  }

  /** The desired entries of a list or leaf-list, or of all lists directly in a container. */
  entries(path: string): ConfigNode[] {
    const at = this.at(path).#at;
    if ("reason" in at) return [];
    const { schema, desired } = this.#mapping;
    const [prefix, parent] =
      at.schema?.kind === "container" ? [`${at.text}/`, at.text] : [`${at.text}[`, parentPathText(at.text)];
    return desired
      .startingWith(prefix)
      .filter((text) => text.endsWith("]") && parentPathText(text) === parent)
      .flatMap((text) => {
        const parsed = parseInstancePath(schema, text);
        return parsed.kind === "ok" ? [new ConfigNode(this.#mapping, { ...parsed.value, text }, this.#field)] : [];
      });
  }

  /** Owns a leaf, or one entry of a leaf-list. Does nothing without a value. */
  set(path: string, value: LeafValue | undefined, field = this.#field): void {
    if (value !== undefined) this.#yield(this.for(field).at(path).#item(value));
  }

  /** Owns this list entry or presence container. */
  create(scope?: "subtree"): this {
    this.#yield({ ...this.#item(undefined), ...(scope && { scope }) });
    return this;
  }

  /**
   * For a node that other configuration may need too. Owns it, unless it is already so and no service owns it:
   * then removing the resource must leave it in place.
   */
  share(path = "", value?: Scalar): this {
    const item = this.at(path).#item(value);
    const present = "text" in item ? this.#mapping.desired.get(item.text) : undefined;
    const isGiven = "text" in item && present?.isUnowned === true && present.value === item.value?.text;
    this.#yield(isGiven ? { ...item, relation: "depends" } : item);
    return this;
  }

  /** Requires an empty leaf or a presence container to be present or absent. */
  toggle(path: string, isPresent: boolean, field: string): void {
    const node = this.for(field).at(path);
    const at = node.#at;
    if (isPresent) this.#yield(node.#item("schema" in at && at.schema?.kind === "leaf" ? true : undefined));
    else if ("text" in at) this.#yield({ ...node.#item(undefined), absent: true });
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

  #item(given: LeafValue | undefined): ResourceItem | ResourceError {
    const field = this.#field;
    if ("reason" in this.#at) return { field, ...this.#at };
    const { path, text, schema } = this.#at;
    if (schema === undefined) throw new RangeError("a resource cannot own the whole device");
    const item = { path, text, schema, field, relation: "owns" } as const;
    if (given === undefined) return item;
    if (!("type" in schema)) return { field, ...unsupported(`leaf ${text}`) };
    if (typeof given === "object") return { ...item, secretRef: given.secretRef };
    const value = typedValue(this.#mapping.schema, schema, given);
    if ("reason" in value) return { field, ...value };
    if (schema.kind === "leaf") return { ...item, value };
    const entry = [
      ...path.slice(0, -1),
      { kind: "leaf-list-entry", module: schema.module, name: schema.name, value: value.text } as const,
    ];
    return { ...item, path: entry, text: formatInstancePath(entry), value };
  }

  #yield(result: ResourceItem | ResourceError): void {
    if ("reason" in result) this.#mapping.errors.push(result);
    else this.#mapping.items.push(result);
  }
}

/**
 * Finds the leafrefs to an item (rule 4) by schema target and value, without evaluating the XPath. Parent steps and
 * predicates on a sibling leaf narrow the match. Other predicates do not, so an error can only keep an item.
 */
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { type InstancePath, type PathSegment, formatInstancePath, isAtOrBelow } from "../../../model/path.ts";
import {
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type Schema,
  type TypeSchema,
  isParentSchema,
} from "../../../model/schema.ts";
import { hasReference } from "../../../model/subtree-summary.ts";
import type { Value } from "../../../model/value.ts";
import { parseLeafrefPath } from "../../../model/yang/types/leafref-path.ts";
import { itemValue } from "../draft/assert-yields.ts";
import type { DeviceDraft } from "../draft/device-draft.ts";
import type { WatchedReference } from "./watched-references.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";

type LeafLike = LeafSchema | LeafListSchema;

interface Target {
  readonly schema: LeafLike;
  /** Levels from the referring leaf up to the common ancestor with the target. Undefined: anywhere. */
  readonly up: number | undefined;
  /** The predicates `LIST[KEY = current()/../SIBLING]`. */
  readonly guides: readonly { readonly list: string; readonly key: string; readonly sibling: string }[];
}

interface Referring {
  readonly leafs: ReadonlyMap<LeafLike, readonly Target[]>;
  /** The referring leafs by target. */
  readonly targets: ReadonlyMap<LeafLike, readonly LeafLike[]>;
}

const referringOf = new WeakMap<Schema, Referring>();

/** Every leaf and leaf-list of leafref type (through unions too) with what it points at. Computed once a schema. */
function referringNodes(schema: Schema): Referring {
  const known = referringOf.get(schema);
  if (known !== undefined) return known;
  const found = new Map<LeafLike, readonly Target[]>();
  const visit = (node: DataSchemaNode): void => {
    if (!hasReference(node)) return;
    if (node.kind === "leaf" || node.kind === "leaf-list") {
      const targets = leafrefTargets(node.type);
      if (targets.length > 0) found.set(node, targets);
    } else if (isParentSchema(node)) for (const child of node.children.values()) visit(child);
  };
  for (const root of schema.roots.values()) visit(root);
  const targets = new Map<LeafLike, LeafLike[]>();
  for (const [leaf, each] of found) {
    for (const { schema: target } of each) targets.set(target, [...(targets.get(target) ?? []), leaf]);
  }
  const referring = { leafs: found, targets };
  referringOf.set(schema, referring);
  return referring;
}

function leafrefTargets(type: TypeSchema): readonly Target[] {
  if (type.kind === "union") return type.members.flatMap(leafrefTargets);
  if (type.kind !== "leafref" || !type.requireInstance) return [];
  const upwards = /^(?:\.\.\/)+/.exec(type.path.text.replaceAll(/\s/g, ""))?.[0];
  const up = upwards === undefined ? undefined : upwards.length / 3;
  return [{ schema: type.target(), up, guides: guidesOf(type.path.text) }];
}

function guidesOf(text: string): Target["guides"] {
  const parsed = text.includes("[") ? parseLeafrefPath(text) : undefined;
  if (parsed?.kind !== "path") return [];
  return parsed.path.steps.flatMap(({ name: list, predicates }) =>
    predicates.flatMap(({ key, up, steps: [step, ...deeper] }) =>
      up === 1 && step !== undefined && deeper.length === 0 ? [{ list, key: key.name, sibling: step.name }] : [],
    ),
  );
}

interface Reference {
  readonly from: string;
  /** The target is at or below this path. */
  readonly within: string;
  /** The target is in the entries with these keys. */
  readonly keys: readonly { readonly list: string; readonly key: string; readonly value: string }[];
}

/** A list that the path does not pass counts as a match. */
function hasKeys(path: InstancePath, keys: Reference["keys"]): boolean {
  return keys.every(({ list, key, value }) => {
    const found = path.flatMap((step) =>
      step.kind === "entry" && step.name === list ? step.keys.filter(({ name }) => name === key) : [],
    );
    return found.length === 0 || found.some((each) => each.value === value);
  });
}

/**
 * The references in a draft at the time of the first query. Nothing may be added to the draft afterwards. Referrers
 * removed since are still reported, so that their removal can be noticed.
 */
export class Referrers {
  readonly #draft: DeviceDraft;
  /** By target schema path and value. */
  #references: ReadonlyMap<string, readonly Reference[]> | undefined;

  readonly #known = new Map<string, readonly string[]>();

  constructor(draft: DeviceDraft) {
    this.#draft = draft;
  }

  /** Paths of the items that point at `path`: at a leaf's value, or at a key of an entry. */
  of(path: string): readonly string[] {
    return getOrCreate(this.#known, path, () => this.#find(path));
  }

  /** The reference that would point at `path` if it existed: a leaf or leaf-list and its value. */
  readonly to = (path: string): readonly WatchedReference[] => {
    const referring = referringNodes(this.#draft.schema);
    return this.#targetsAt(path, referring).flatMap(({ schema, text }) =>
      (referring.targets.get(schema) ?? []).map((leaf) => ({ leaf: dataPathOf(leaf), value: text })),
    );
  };

  #find(path: string): readonly string[] {
    const referring = referringNodes(this.#draft.schema);
    const found = this.#targetsAt(path, referring)
      .flatMap((leaf) =>
        (this.#index(referring).get(referenceKey(leaf.schema, leaf.text)) ?? []).filter(({ keys }) =>
          hasKeys(leaf.path, keys),
        ),
      )
      .filter((reference) => isAtOrBelow(path, reference.within))
      .map((reference) => reference.from);
    return [...new Set(found)].sort();
  }

  /** The leafs of an item that a leafref may target. */
  #targetsAt(path: string, referring: Referring): readonly LeafInstance[] {
    if (referring.leafs.size === 0) return [];
    const parsed = parseCanonicalPath(this.#draft.schema, path);
    if (parsed.kind === "error" || parsed.value.schema === undefined) return [];
    const item = this.#draft.item(path)?.item;
    const value = item === undefined ? undefined : itemValue(item);
    return leafsOf(parsed.value.schema, parsed.value.path, value).filter((leaf) => referring.targets.has(leaf.schema));
  }

  #index({ leafs }: Referring): ReadonlyMap<string, readonly Reference[]> {
    if (this.#references !== undefined) return this.#references;
    const references = new Map<string, Reference[]>();
    // Most items point nowhere: their paths need not be read.
    const names = new RegExp(
      `[/:[](?:${[...new Set([...leafs.keys()].map((leaf) => leaf.name))].join("|")})(?:$|=|\\[)`,
    );
    for (const path of this.#draft.below("/")) {
      if (!names.test(path)) continue;
      const parsed = parseCanonicalPath(this.#draft.schema, path);
      if (parsed.kind === "error" || parsed.value.schema === undefined) continue;
      const item = this.#draft.item(path)?.item;
      for (const leaf of leafsOf(
        parsed.value.schema,
        parsed.value.path,
        item === undefined ? undefined : itemValue(item),
      )) {
        for (const target of leafs.get(leaf.schema) ?? []) {
          const key = referenceKey(target.schema, leaf.text);
          const within = target.up === undefined ? "/" : formatInstancePath(leaf.path.slice(0, -target.up));
          appendTo(references, key, { from: path, within, keys: this.#keysFor(leaf, target) });
        }
      }
    }
    this.#references = references;
    return references;
  }

  /** A sibling without a plain value narrows nothing. */
  #keysFor({ schema: { module }, path }: LeafInstance, { guides }: Target): Reference["keys"] {
    const parent = path.at(-2);
    return guides.flatMap(({ list, key, sibling }) => {
      const ownKey = parent?.kind === "entry" ? parent.keys.find(({ name }) => name === sibling) : undefined;
      if (ownKey !== undefined) return [{ list, key, value: ownKey.value }];
      const item = this.#draft.item(
        formatInstancePath([...path.slice(0, -1), { kind: "node", module, name: sibling }]),
      )?.item;
      const value = item === undefined ? undefined : itemValue(item);
      return value?.kind === "plain" ? [{ list, key, value: value.text }] : [];
    });
  }
}

/** Without the keys of the entries above. */
function dataPathOf(leaf: LeafLike): string {
  const path: PathSegment[] = [];
  for (let node: DataSchemaNode | undefined = leaf; node !== undefined; node = node.parent)
    path.unshift({ kind: "node", module: node.module, name: node.name });
  return formatInstancePath(path);
}

function referenceKey(schema: LeafLike, text: string): string {
  return `${schema.schemaPath}\n${text}`;
}

interface LeafInstance {
  readonly schema: LeafLike;
  readonly path: InstancePath;
  readonly text: string;
}

/** The leafs of an item: itself, or the keys of an entry. */
function leafsOf(schema: DataSchemaNode, path: InstancePath, value: Value | undefined): readonly LeafInstance[] {
  const last = path.at(-1);
  if (schema.kind === "list" && last?.kind === "entry") {
    return schema.keys.map((key, index) => ({
      schema: key,
      path: [...path, { kind: "node", module: key.module, name: key.name }],
      text: last.keys[index]?.value ?? "",
    }));
  }
  return (schema.kind === "leaf" || schema.kind === "leaf-list") && value?.kind === "plain"
    ? [{ schema, path, text: value.text }]
    : [];
}

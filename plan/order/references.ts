/**
 * Which operations are about the same thing under two names: a leafref and the leaf it points at (RFC 7950, 9.9), an instance-identifier and
 * the node it names (9.13), and plain strings that a profile declares to be references although the schema does not say so.
 */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath, isWithin } from "../../model/path.ts";
import { type DataNode, type DataTree, type ParentNode, NO_CHILDREN, hasChildren, pathText } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import { nodeAtSchemaPath } from "../../model/yang/tree/schema-path.ts";
import { type LeafInstance, leafInstances } from "./leaf-instances.ts";
import { type Operation, impliedDeletes, operationPath } from "../operation.ts";
import { schemaAlong } from "../schema-along.ts";
import { SchemaReferences, type SoftReference, type ValueSchema } from "./schema-references.ts";
import { activeCases, isInEffect } from "../compare/set-content.ts";

/**
 * What one operation makes, takes away, points at and stops pointing at. Each element names a referable thing: a value of a leaf that
 * references can point to, or an instance path. Equal strings are the same thing. A leafref's predicates are not looked at, so two things with
 * one name may count as the same: that orders more than needed, never less.
 */
export interface OperationReferences {
  readonly makes: ReadonlySet<string>;
  readonly removes: ReadonlySet<string>;
  readonly pointsAt: ReadonlySet<string>;
  readonly releases: ReadonlySet<string>;
  /** References elsewhere that look where a leaf of this operation says: `[name = current()/../interface]`. */
  readonly guides: ReadonlySet<string>;
  /** References that it brings or takes away, and that look where a leaf elsewhere says. */
  readonly guidedAfter: ReadonlySet<string>;
  readonly guidedBefore: ReadonlySet<string>;
}

/** Reads what operations refer to. Only references whose target must exist count: the others may stand in any order. */
export class ReferenceReader {
  readonly #observed: DataTree;
  readonly #references: SchemaReferences;
  /** By schema path of the target. */
  readonly #pointedAt = new Map<string, ReadonlySet<string>>();
  readonly #holders = new Map<string, ReadonlyMap<string, readonly LeafInstance[]>>();

  /** Needs the tree that the operations are made for: what they do not touch refers to things as well. */
  constructor(observed: DataTree, softReferences?: readonly SoftReference[]) {
    this.#observed = observed;
    this.#references = SchemaReferences.of(observed.schema, softReferences);
  }

  /** What no operation has to do with. */
  readonly nothing: OperationReferences = referencesOf(new Side(), new Side());

  read(operation: Operation): OperationReferences {
    const after = new Side();
    const before = new Side();
    const { path } = operation;
    switch (operation.op) {
      case "create":
        after.here.add(operationPath(operation));
        this.#subtree(operation.after, path, after);
        this.#default(path, operation.defaultBefore, before);
        break;
      case "replace":
        this.#subtree(operation.before, path, before);
        this.#subtree(operation.after, path, after);
        break;
      case "delete":
        before.here.add(operationPath(operation));
        this.#subtree(operation.before, path, before);
        this.#default(path, operation.defaultAfter, after);
        break;
      case "move":
        break;
    }
    for (const gone of impliedDeletes(operation)) {
      before.here.add(formatInstancePath(gone.path));
      this.#subtree(gone.before, gone.path, before);
    }
    return referencesOf(before, after);
  }

  /** Does anything in the observed tree point at it? */
  isPointedAt(thing: string): boolean {
    const target = thing.slice(0, thing.indexOf(" "));
    const found = getOrCreate(this.#pointedAt, target, () => {
      const needing = this.#references.to(target).filter(({ targets }) => targets.get(target) === "needed");
      return new Set(
        needing.flatMap(({ leaf }) => [...leafInstances(this.#observed, leaf)].map(({ text }) => nameOf(target, text))),
      );
    });
    return found.has(thing);
  }

  /**
   * Whether the thing exists throughout these operations, as a name that several entries share and one of them keeps.
   * False for the target of a leafref, whose predicates may select one of those entries.
   */
  outlasts(thing: string, removers: readonly Operation[]): boolean {
    const target = thing.slice(0, thing.indexOf(" "));
    const leaf = nodeAtSchemaPath(this.#observed.schema, target);
    if (leaf?.kind !== "leaf" || removers.some(({ op }) => op !== "delete")) return false;
    if (this.#references.to(target).some(({ soft }) => !soft.includes(target))) return false;
    const holders = getOrCreate(this.#holders, target, () =>
      grouped([...leafInstances(this.#observed, leaf)], ({ text }) => nameOf(target, text)),
    );
    const deleted = new Set(removers.map(operationPath));
    return holders.get(thing)?.some(({ path }) => !isWithin(formatInstancePath(path), deleted)) === true;
  }

  #default(path: InstancePath, value: Value | undefined, side: Side): void {
    const leaf = schemaAlong(this.#observed.schema, path).at(-1);
    if (value !== undefined && leaf?.kind === "leaf") this.#value(leaf, pathText(value), path, side);
  }

  /** `path` is that of the operation's node: of what lies below, only what leads out of it matters. */
  #subtree(node: DataNode, path: InstancePath, side: Side): void {
    if (node.kind === "leaf" || node.kind === "leaf-list-entry")
      this.#value(node.schema, pathText(node.value), path, side);
    if (node.kind === "entry") {
      for (const [index, key] of node.schema.keys.entries()) {
        const value = node.keys[index];
        if (value !== undefined) this.#value(key, pathText(value), path, side);
      }
    }
    if (!hasChildren(node)) return;
    for (const child of node.children.values()) this.#subtree(child, path, side);
    this.#defaultsIn(node, path, side);
  }

  /** Absent leafs whose default is in use refer, and are referred to, like any other (RFC 7950, 7.6.1). */
  #defaultsIn(node: ParentNode, path: InstancePath, side: Side): void {
    for (const schema of this.#references.defaultsBelow(node.schema)) {
      if (node.children.has(schema.id)) continue;
      if (!isInEffect(schema, activeCases(node.children), node.schema.choices)) continue;
      if (schema.kind === "container")
        this.#defaultsIn({ kind: "container", schema, children: NO_CHILDREN }, path, side);
      else if (schema.kind === "leaf") this.#value(schema, schema.defaultText ?? "", path, side);
    }
  }

  #value(leaf: ValueSchema, text: string, path: InstancePath, side: Side): void {
    if (this.#references.to(leaf.schemaPath).length > 0) side.here.add(nameOf(leaf.schemaPath, text));
    this.#pointers(leaf, text, side);
    for (const { leaf: guide, shared } of this.#references.guidesOf(leaf))
      if (shared < path.length) side.guided.add(bondOf(path, shared, leaf, guide));
    for (const { leaf: guided, shared } of this.#references.guidedBy(leaf)) {
      if (shared >= path.length) continue;
      side.guides.add(bondOf(path, shared, guided, leaf));
      // The same value names another thing from now on.
      for (const instance of leafInstances(this.#observed, guided, path.slice(0, shared)))
        this.#pointers(guided, instance.text, side);
    }
  }

  #pointers(leaf: ValueSchema, text: string, side: Side): void {
    const references = this.#references.from(leaf);
    if (references === undefined) return;
    for (const [target, strength] of references.targets)
      if (strength === "needed") side.there.add(nameOf(target, text));
    if (references.instances !== "needed" || !text.startsWith("/")) return;
    // The node named, or an entry above it that comes or goes with it.
    for (let end = text.length; end > 0; end = text.lastIndexOf("/", end - 1)) side.there.add(text.slice(0, end));
  }
}

class Side {
  readonly here = new Set<string>();
  readonly there = new Set<string>();
  readonly guides = new Set<string>();
  readonly guided = new Set<string>();
}

function referencesOf(before: Side, after: Side): OperationReferences {
  return {
    makes: after.here,
    removes: before.here,
    pointsAt: after.there,
    releases: before.there,
    guides: new Set([...before.guides, ...after.guides]),
    guidedAfter: after.guided,
    guidedBefore: before.guided,
  };
}

function nameOf(schemaPath: string, text: string): string {
  return `${schemaPath} = ${text}`;
}

function bondOf(path: InstancePath, shared: number, guided: ValueSchema, guide: ValueSchema): string {
  return `${formatInstancePath(path.slice(0, shared))} ${guided.schemaPath} ${guide.schemaPath}`;
}

/**
 * The children of one data node on both sides. Most levels hold the same on both, and then nothing but the two sides is looked at: the path,
 * the selected cases and the defaults in use are found where a difference asks for them.
 */
import type { InstancePath } from "../../model/path.ts";
import type { DataSchemaNode, ParentSchemaNode } from "../../model/schema.ts";
import { type Children, type DataNode, type ParentNode, childrenIn, segmentOf } from "../../model/tree.ts";
import { resultCases } from "./result-cases.ts";
import { type ActiveCases, activeCases, isInEffect, replacingChoice } from "./set-content.ts";

/** `result`: the device after the operations, as long as no default is sent that desired state only writes out. */
export type Side = "desired" | "observed" | "result";

/** What may stand at a level. */
type LevelSchema = Pick<ParentSchemaNode, "children" | "choices">;

interface Sides<T> {
  readonly desired: T;
  readonly observed: T;
}

export class Level {
  readonly schema: LevelSchema;
  readonly desired: Children;
  readonly observed: Children;
  /** The node whose children these are, and the level that it stands in. */
  readonly #parent: { readonly node: ParentNode; readonly level: Level } | undefined;
  #path: InstancePath | undefined;
  #cases: Partial<Record<Side, ActiveCases>> | undefined;

  constructor(
    schema: LevelSchema,
    { desired, observed }: Sides<Children>,
    parent?: { readonly node: ParentNode; readonly level: Level },
  ) {
    this.schema = schema;
    this.desired = desired;
    this.observed = observed;
    this.#parent = parent;
  }

  /** Below a container or entry of both sides, or a non-presence container that one of them has. */
  below(node: ParentNode, { desired, observed }: Sides<DataNode | undefined>): Level {
    const sides = { desired: childrenIn(desired), observed: childrenIn(observed) };
    return new Level(node.schema, sides, { node, level: this });
  }

  /** Of the node whose children these are. */
  get path(): InstancePath {
    this.#path ??= this.#parent === undefined ? [] : this.#parent.level.pathTo(this.#parent.node);
    return this.#path;
  }

  pathTo(node: DataNode): InstancePath {
    return [...this.path, segmentOf(node)];
  }

  /** Of all instances of a schema node: a leaf, or a leaf-list as a whole. */
  pathToAll({ module, name }: DataSchemaNode): InstancePath {
    return [...this.path, { kind: "node", module, name }];
  }

  /** The choice in which desired state selects another case than the one of this node. */
  replacingChoice(schema: DataSchemaNode): string | undefined {
    return schema.cases.length === 0 ? undefined : replacingChoice(schema, this.#casesOf("desired"));
  }

  /** Does the path lead through a node of this level that stands in the choice? */
  isInChoice(path: InstancePath, choice: string): boolean {
    const segment = path[this.path.length];
    const schema = segment && this.schema.children.get(`${segment.module}:${segment.name}`);
    return schema?.cases.some((each) => each.choice === choice) === true;
  }

  /** Would the default of a node be in use on that side if the node were absent (RFC 7950, 7.6.1)? */
  isDefaultInUse(side: Side, schema: DataSchemaNode): boolean {
    if (schema.cases.length > 0 && !isInEffect(schema, this.#casesOf(side), this.schema.choices)) return false;
    const parent = this.#parent;
    // A non-presence container exists as far as its own case does.
    if (parent?.node.kind !== "container" || parent.node.schema.presence) return true;
    return parent.level.isDefaultInUse(side, parent.node.schema);
  }

  #casesOf(side: Side): ActiveCases {
    this.#cases ??= {};
    this.#cases[side] ??= side === "result" ? resultCases(this) : activeCases(this[side]);
    return this.#cases[side];
  }
}

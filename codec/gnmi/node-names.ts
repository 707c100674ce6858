/** Resolves the names in paths and JSON members. Servers qualify them by module, by YANG prefix or not at all. */
import type { GnmiPath } from "../path/gnmi-path-text.ts";
import {
  type DataSchemaNode,
  type ParentSchemaNode,
  type Schema,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import { MalformedReply } from "./malformed-reply.ts";

/** Hints for an unqualified name that several modules define. */
export interface NameHints {
  readonly origin: string;
  /** The node that the request asked for. */
  readonly requested?: DataSchemaNode | undefined;
}

export class NodeNames {
  readonly #schema: Schema;
  readonly #managed: ReadonlySet<DataSchemaNode>;
  readonly #indexes = new Map<ParentSchemaNode | undefined, Map<string, DataSchemaNode[]>>();

  constructor(schema: Schema, managedRoots: readonly DataSchemaNode[]) {
    this.#schema = schema;
    this.#managed = new Set(managedRoots);
  }

  candidates(parent: ParentSchemaNode | undefined, name: string): readonly DataSchemaNode[] {
    return this.#indexOf(parent).get(name) ?? [];
  }

  /** Undefined if the schema has no such node. Throws MalformedReply if the name stays ambiguous. */
  child(
    parent: ParentSchemaNode | undefined,
    name: string,
    { origin, requested }: NameHints,
  ): DataSchemaNode | undefined {
    let candidates = this.candidates(parent, name);
    if (candidates.length <= 1) return candidates[0];
    const isOpenConfig = ({ module }: DataSchemaNode): boolean => module.startsWith("openconfig-");
    const preferences: readonly ((node: DataSchemaNode) => boolean)[] = [
      (node) => node.id === name,
      (node) => `${requested?.schemaPath ?? ""}/`.startsWith(`${node.schemaPath}/`),
      (node) => node.module === (parent?.module ?? origin),
      (node) => origin === "openconfig" && isOpenConfig(node),
      (node) => this.#managed.has(node),
      (node) => isOpenConfig(node) === (origin === ""),
    ];
    for (const prefers of preferences) {
      if (candidates.some(prefers)) candidates = candidates.filter(prefers);
    }
    if (candidates.length === 1) return candidates[0];
    throw new MalformedReply(`${name} can be ${candidates.map(({ id }) => id).join(" or ")}`);
  }

  /** The schema node of each element, up to the first that the schema lacks. */
  along({ elem }: Pick<GnmiPath, "elem">, hints: NameHints): readonly DataSchemaNode[] {
    const nodes: DataSchemaNode[] = [];
    for (const { name } of elem) {
      const parent = nodes.at(-1);
      const node = parent === undefined || isParentSchema(parent) ? this.child(parent, name, hints) : undefined;
      if (node === undefined) break;
      nodes.push(node);
    }
    return nodes;
  }

  #indexOf(parent: ParentSchemaNode | undefined): ReadonlyMap<string, readonly DataSchemaNode[]> {
    const known = this.#indexes.get(parent);
    if (known !== undefined) return known;
    const index = new Map<string, DataSchemaNode[]>();
    for (const node of childSchemas(this.#schema, parent).values()) {
      const prefix = this.#schema.modules.get(node.module)?.prefix ?? node.module;
      for (const name of new Set([node.name, node.id, `${prefix}:${node.name}`])) {
        index.set(name, [...(index.get(name) ?? []), node]);
      }
    }
    this.#indexes.set(parent, index);
    return index;
  }
}

/** The schema nodes on which the answers of a `ConfigView` have depended. */
import { getOrCreate } from "../../model/grouped.ts";
import { schemaPathOf } from "../../model/path.ts";
import { type DataSchemaNode, type Schema, childSchemas } from "../../model/schema.ts";
import { schemaPathOfNode, unionOf } from "./schema-paths.ts";
import type { SchemaPaths } from "./subject.ts";

const outermost = new WeakMap<DataSchemaNode | Schema, SchemaPaths>();

export class ConsultedNodes {
  readonly #schema: Schema;
  readonly #own = new Set<DataSchemaNode>();
  /** Undefined is the root. */
  readonly #parents = new Set<DataSchemaNode | undefined>();
  readonly #found = new Set<string>();

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  /** The items of the node itself: values, entries and their order. */
  node(node: DataSchemaNode): void {
    this.#own.add(node);
  }

  /** Whether each child of the node exists. */
  childrenOf(node: DataSchemaNode | undefined): void {
    this.#parents.add(node);
  }

  /** A non-presence container has no item. One item below it proves that it exists; its absence needs all children. */
  existence(node: DataSchemaNode | undefined, itemBelow: () => string | undefined): void {
    if (node !== undefined && !isImplicit(node)) {
      this.node(node);
      return;
    }
    const path = itemBelow();
    if (path === undefined) this.childrenOf(node);
    else this.#found.add(schemaPathOf(path));
  }

  schemaPaths(): SchemaPaths {
    const below = [...this.#parents].map((node) => outermostItems(this.#schema, node));
    return unionOf([new Set([...this.#own].map(schemaPathOfNode)), this.#found, ...below]);
  }
}

function isImplicit(node: DataSchemaNode): boolean {
  return node.kind === "container" && !node.presence;
}

/** Every other item below the node is inside one of these. */
function outermostItems(schema: Schema, parent: DataSchemaNode | undefined): SchemaPaths {
  return getOrCreate(outermost, parent ?? schema, () => {
    if (parent !== undefined && parent.kind !== "container" && parent.kind !== "list") return new Set();
    const children = [...childSchemas(schema, parent).values()].filter(({ config }) => config);
    return unionOf(
      children.map((child) => (isImplicit(child) ? outermostItems(schema, child) : new Set([schemaPathOfNode(child)]))),
    );
  });
}

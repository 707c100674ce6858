/**
 * Operations that wait for others because of a `when` (RFC 7950, 7.21.5). A device that carries them out one by one refuses a node whose
 * condition is not true yet, and deletes one whose condition is false by then: there is nothing left to delete.
 */
import { getOrCreate } from "../../model/grouped.ts";
import { formatInstancePath } from "../../model/path.ts";
import { type DataSchemaNode, type Schema, ancestorsOf, childSchemas } from "../../model/schema.ts";
import { type DataNode, hasChildren } from "../../model/tree.ts";
import { hasWhen } from "../../model/subtree-summary.ts";
import { type LookedAt, lookedAt } from "../../model/xpath/looked-at.ts";
import type { Operation } from "../operation.ts";
import { schemaAlong } from "../schema-along.ts";

/** Numbers of operations: all of `goes` come before all of `changes`, and these before all of `comes`. No operation is in two of them. */
export interface ConditionOrder {
  readonly goes: readonly number[];
  readonly changes: readonly number[];
  readonly comes: readonly number[];
}

/**
 * Needs the operations of one comparison. What a condition looks at is known from the schema and not from the data, so operations may wait
 * that need not, and even for each other: an order to be given up where it cannot be had. Two that have conditions on the same thing, and
 * bring it both, do not wait for one another. Linear in operations and conditions.
 */
export function conditionOrders(schema: Schema, operations: readonly Operation[]): readonly ConditionOrder[] {
  if (![...schema.roots.values()].some(hasWhen)) return [];
  const along = operations.map(({ path }) => schemaAlong(schema, path));
  const goes = new Map<string, Set<number>>();
  const comes = new Map<string, Set<number>>();
  const watch = new Watch(schema);
  for (const [index, operation] of operations.entries()) {
    if (operation.op !== "create" && operation.op !== "delete") continue;
    const nodes = [...containersAround(along[index] ?? []), ...conditionalNodes(operation)];
    for (const look of nodes.flatMap((node) => looksOf(schema, node))) {
      // What the operation itself brings or takes is there, or gone, in time.
      if (look.shared >= operation.path.length) continue;
      add(operation.op === "create" ? comes : goes, thingAt(operation, look), index);
      watch.add(look);
    }
  }
  const changes = new Map<string, Set<number>>();
  if (goes.size + comes.size > 0)
    for (const [index, operation] of operations.entries())
      for (const look of watch.changedBy(operation, along[index] ?? []))
        if (look.shared < operation.path.length) add(changes, thingAt(operation, look), index);
  return [...changes].map(([thing, changing]) => {
    const [before, after] = [goes.get(thing) ?? NONE, comes.get(thing) ?? NONE];
    return {
      goes: [...before],
      changes: [...changing].filter((each) => !before.has(each) && !after.has(each)),
      comes: [...after],
    };
  });
}

const NONE: ReadonlySet<number> = new Set();

/** The instances of what a condition looks at, as far as the operation's path tells. */
function thingAt({ path }: Operation, { node, shared }: LookedAt): string {
  return `${formatInstancePath(path.slice(0, shared))} ${node.schemaPath}`;
}

/** All that comes with a created node. A deleted one goes whatever becomes of the nodes in it. */
function conditionalNodes(operation: Operation): readonly DataSchemaNode[] {
  if (operation.op === "delete") return [operation.before.schema];
  const found = new Set<DataSchemaNode>();
  const collect = (node: DataNode): void => {
    if (!hasWhen(node.schema)) return;
    found.add(node.schema);
    if (hasChildren(node)) for (const child of node.children.values()) collect(child);
  };
  if (operation.op === "create") collect(operation.after);
  return [...found];
}

/** The containers above that exist by their content alone, and so come and go with it. */
function containersAround(along: readonly DataSchemaNode[]): readonly DataSchemaNode[] {
  const above = along.slice(0, -1).reverse();
  const end = above.findIndex((node) => node.kind !== "container" || node.presence);
  return end === -1 ? above : above.slice(0, end);
}

const known = new WeakMap<DataSchemaNode, readonly LookedAt[]>();

/** What the conditions of a node look at, besides the nodes that it stands in. Read once, since every plan on the schema asks again. */
function looksOf(schema: Schema, node: DataSchemaNode): readonly LookedAt[] {
  return getOrCreate(known, node, () => {
    const way = [...ancestorsOf(node), node];
    return node.whens
      .flatMap(({ expression, context }) => lookedAt(expression, schema, context === "self" ? node : node.parent))
      .filter((look) => look.shared <= way.indexOf(look.node) || !way.includes(look.node));
  });
}

/** Finds what is looked at by the operations that may change it. */
class Watch {
  readonly #schema: Schema;
  readonly #seen = new Set<string>();
  /** By the nodes that bring or take it: itself, and those that it stands in. */
  readonly #bringers = new Map<DataSchemaNode, Set<LookedAt>>();
  /** By the nodes of other cases of a choice, of which only one can be there. */
  readonly #rivals = new Map<DataSchemaNode, Set<LookedAt>>();

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  add(look: LookedAt): void {
    const key = `${String(look.shared)} ${look.node.schemaPath}`;
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    for (const node of [...ancestorsOf(look.node), look.node].reverse()) {
      add(this.#bringers, node, look);
      for (const rival of this.#rivalsOf(node)) add(this.#rivals, rival, look);
    }
  }

  changedBy(operation: Operation, along: readonly DataSchemaNode[]): readonly LookedAt[] {
    const node = along.at(-1);
    if (node === undefined) return [];
    const displaced = [node, ...containersAround(along)].flatMap((each) => [...(this.#rivals.get(each) ?? [])]);
    return [...(this.#bringers.get(node) ?? []), ...displaced];
  }

  #rivalsOf(node: DataSchemaNode): readonly DataSchemaNode[] {
    if (node.cases.length === 0) return [];
    return [...childSchemas(this.#schema, node.parent).values()].filter((other) =>
      other.cases.some((own) => node.cases.some((each) => each.choice === own.choice && each.case !== own.case)),
    );
  }
}

function add<K, V>(map: Map<K, Set<V>>, key: K, value: V): void {
  getOrCreate(map, key, () => new Set()).add(value);
}

/**
 * What a device should look like after a change plan. The proposal says what it puts and removes; everything else stays as it was observed,
 * so a change never carries somebody's unrelated drift to the device. The operations of the plan are then `compare(target, observed)`, and its
 * expected state is the target.
 */
import { type Item, isConfigured } from "../model/item.ts";
import { type InstancePath, listPath, subtreeRoots } from "../model/path.ts";
import { parseInstancePath } from "../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../model/schema.ts";
import type { DataNode, DataTree, ParentNode } from "../model/tree.ts";
import type { BuiltInType } from "../model/value.ts";
import { type GoalOptions, compareGoal } from "./device/compare-device.ts";
import { type Finding, sortFindings } from "./finding.ts";
import { keyValues } from "./key-values.ts";
import type { Operation } from "./operation.ts";
import { PathIndex } from "../model/paths/path-index.ts";
import { schemaAlong } from "./schema-along.ts";
import { TreeDraft, implicitAncestors } from "./compare/tree-draft.ts";
import { itemsOf } from "../codec/items.ts";
import { type ExclusiveList, foreignEntries } from "../model/exclusive-list.ts";
import { changedPath } from "./stale.ts";

/** The part of a proposal that is about one device. */
export interface DeviceChange {
  /** Values and existence that the proposal asserts; in any order. */
  readonly put: readonly Item[];
  /** Paths that vanish from desired state with all below them. */
  readonly remove: readonly string[];
  /** Subtrees in which everything but `put` is deleted, also if only the device has it. */
  readonly clear?: readonly string[];
  /** Lists whose other entries are deleted in the same way. */
  readonly only?: readonly ExclusiveList[];
  /** Desired nodes that belong in an entry if the change has to create it again. */
  readonly standing?: readonly string[];
}

/** `remove`, and the observed nodes that `clear` and `only` delete. */
export function removedPaths(
  observed: DataTree,
  { put, remove, clear = [], only = [] }: DeviceChange,
): readonly string[] {
  if (clear.length === 0 && only.length === 0) return remove;
  const items = itemsOf(observed);
  const [roots, kept] = [new Set(clear), new Set(put.map(({ path }) => path))];
  const cleared = items.filter(
    (item) => isConfigured(item) && !kept.has(item.path) && subtreeRoots(item.path).some((root) => roots.has(root)),
  );
  return [
    ...new Set([...remove, ...cleared.map(({ path }) => path), ...only.flatMap((list) => foreignEntries(items, list))]),
  ];
}

/**
 * The observed tree with the change made on just its paths: removals first, then puts, then the orders of user-ordered lists. An entry above
 * a put leaf that the device has lost is made again with its keys alone (the drift finding of `changeDrift` shows the loss). In a user-ordered list
 * the entries that desired state knows take its order; an entry that only the device has stays behind the one it stood behind.
 *
 * Needs paths and canonical values of the tree's schema (items come from desired state, which was checked on its way in); throws RangeError
 * otherwise.
 */
export function changeTarget(observed: DataTree, change: DeviceChange): DataTree {
  const { schema } = observed;
  const draft = new TreeDraft(observed);
  const makeAncestor = (path: InstancePath, node: DataSchemaNode): ParentNode | undefined =>
    implicitAncestors(path, node) ?? emptyParent(schema, path, node);
  for (const text of change.remove) {
    const path = requirePath(schema, text);
    const node = draft.node(path);
    // A non-presence container goes with its children, and others may have children there.
    if (node !== undefined && !(node.kind === "container" && !node.schema.presence)) draft.remove(path);
  }

  const puts = change.put
    .filter((item) => item.kind !== "order")
    .map((item) => ({ item, path: requirePath(schema, item.path) }))
    .sort((a, b) => a.path.length - b.path.length);
  for (const { item, path } of puts) {
    const existing = draft.node(path);
    const node = itemNode(schema, item, path, existing);
    if (node !== undefined && node !== existing) draft.put(path, node, { makeAncestor });
  }
  for (const item of change.put) {
    if (item.kind === "order") draft.arrange(requirePath(schema, item.path), item.order);
  }
  return draft.tree();
}

/**
 * How the device differs from the goal that the change starts from. On paths that the change writes, and below what it removes, its operations
 * overwrite what was found (`touched`); elsewhere the difference is left alone and has to be shown (`unrelated`). What the device keeps whatever
 * is sent is said as `left-alone` and is no drift. `--include-drift` makes all of it operations by taking the whole goal as target; then there is
 * nothing to find.
 */
export function changeDrift(
  goalBefore: DataTree,
  observed: DataTree,
  change: DeviceChange,
  options: GoalOptions,
): readonly Finding[] {
  const { schema } = observed;
  const puts = new PathIndex<"put">();
  const removes = new PathIndex<"remove">();
  for (const item of change.put) puts.add(requirePath(schema, item.path), "put");
  for (const path of change.remove) removes.add(requirePath(schema, path), "remove");
  const { operations, findings } = compareGoal(goalBefore, observed, { ...options, explicitness: "finding" });
  const isTouched = ({ path, op }: Operation): boolean =>
    puts.at(path).length > 0 ||
    puts.below(path).length > 0 ||
    removes.atOrAbove(path).length > 0 ||
    (op === "move" && puts.at(listPath(path)).length > 0);
  return sortFindings([
    ...operations.map((operation) => driftFinding(operation, isTouched(operation) ? "touched" : "unrelated")),
    ...findings.filter((finding) => finding.kind === "left-alone"),
  ]);
}

/** What an operation towards the goal says about the device: it lacks, has besides, or has otherwise, what it acts on. */
export function driftFinding(
  operation: Operation,
  scope: "touched" | "unrelated",
): Extract<Finding, { readonly kind: "drift" }> {
  return { kind: "drift", scope, ...changedPath(operation) };
}

/** Throws RangeError: paths of desired state were resolved against this schema when they came in. */
function requirePath(schema: Schema, text: string): InstancePath {
  const parsed = parseInstancePath(schema, text);
  if (parsed.kind === "error")
    throw new RangeError(`${text}: ${parsed.diagnostics.map(({ message }) => message).join("; ")}`);
  return parsed.value.path;
}

/** The node an item stands for; what exists below a container or entry is kept. */
function itemNode(
  schema: Schema,
  item: Item,
  path: InstancePath,
  existing: DataNode | undefined,
): DataNode | undefined {
  const node = schemaAlong(schema, path).at(-1);
  if (node === undefined) throw new RangeError("an item is never the whole device");
  switch (item.kind) {
    case "container":
      if (existing?.kind === "container") return existing;
      return emptyParent(schema, path, node);
    case "entry":
      if (existing?.kind === "entry") return existing;
      return emptyParent(schema, path, node, item.keyTypes);
    case "leaf":
      if (node.kind !== "leaf") break;
      return { kind: "leaf", schema: node, value: item.value, origin: item.origin };
    case "leaf-list-entry":
      if (node.kind !== "leaf-list") break;
      return existing ?? { kind: "leaf-list-entry", schema: node, value: item.value };
    case "anydata":
      if (node.kind !== "anydata" && node.kind !== "anyxml") break;
      return { kind: "anydata", schema: node, encoding: item.encoding, content: item.content };
    case "order":
      return undefined;
  }
  throw new RangeError(`${item.path} is a ${node.kind} in the schema, not a ${item.kind}`);
}

function emptyParent(
  schema: Schema,
  path: InstancePath,
  node: DataSchemaNode,
  keyTypes?: readonly BuiltInType[],
): ParentNode | undefined {
  if (node.kind === "container") return { kind: "container", schema: node, children: new Map() };
  const segment = path.at(-1);
  if (node.kind !== "list" || segment?.kind !== "entry") return undefined;
  return { kind: "entry", schema: node, keys: keyValues(schema, node, segment.keys, keyTypes), children: new Map() };
}

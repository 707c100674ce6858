/**
 * Operations as one gNMI `SetRequest` (gNMI specification 3.4). The server carries out all deletes, then all replaces, then all updates, and
 * has no word for "insert here" or for one value of a leaf-list. So the order of the plan is folded into what it comes to: for every node
 * that the plan touches, what stands there before and after says which of the three it needs.
 */
import { type JsonObject, type JsonValue, jsonObject } from "../../codec/json/json-value.ts";
import type { GnmiPath } from "../../codec/path/gnmi-path-text.ts";
import { type WriteGnmiOptions, writeGnmiPath } from "../../codec/path/gnmi-path.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import {
  type InstancePath,
  type PathSegment,
  formatInstancePath,
  segmentKey,
  segmentsEqual,
} from "../../model/path.ts";
import type { LeafListSchema, ListSchema } from "../../model/schema.ts";
import {
  type DataNode,
  type DataTree,
  childrenAt,
  findNode,
  hasChildren,
  instancesOf,
  isUserOrdered,
  nodeKey,
  segmentOf,
} from "../../model/tree.ts";
import { applyOperations } from "../compare/apply-operations.ts";
import { nodesToIetfJson } from "./nodes-to-ietf-json.ts";
import { type Operation, impliedDeletes } from "../operation.ts";
import { type SecretOptions, revealNode } from "./reveal.ts";
import { schemaAlong } from "../schema-along.ts";
import { setSubtree } from "../compare/set-content.ts";
import { appendTo } from "../../model/grouped.ts";

export interface GnmiUpdate {
  readonly path: GnmiPath;
  /** In JSON_IETF. */
  readonly value: JsonValue;
}

export interface GnmiChanges {
  readonly delete: readonly GnmiPath[];
  readonly replace: readonly GnmiUpdate[];
  readonly update: readonly GnmiUpdate[];
}

/** Origin and target stand in the prefix alone; one request is about one origin. */
export interface GnmiSetRequest extends GnmiChanges {
  readonly prefix: GnmiPath;
}

export interface GnmiSet {
  readonly request: GnmiSetRequest;
  /** The same changes in the order of the plan, with one step for each node or whole list. */
  readonly steps: readonly GnmiChanges[];
  /** Lists and leaf-lists that are set as a whole although the plan changes a part of them: gNMI has no words for the part. */
  readonly wholeLists: readonly InstancePath[];
}

export interface GnmiSetOptions extends SecretOptions, WriteGnmiOptions {
  /** Updates whose paths share this many elements become one update of that ancestor. Undefined: the update stays apart. */
  readonly joinDepth?: (path: InstancePath) => number | undefined;
}

/**
 * Renders the operations of one plan section against the tree that they were planned for.
 *
 * - Each touched node goes under its own path, the narrowest there is: gone, it is deleted; new, or a leaf, it is updated; else it is replaced.
 *   A node below another touched one is part of it. So a path never stands in two of the three, and nothing beside the plan is written.
 * - A leaf-list is set as a whole, since gNMI has no path to one value of it; by `replace`, because devices differ on whether an update of a
 *   leaf-list adds to it.
 * - A user-ordered list is set as a whole where its new order is another one than the old with new entries at the end: a JSON array is the only
 *   thing that tells an order (RFC 7951, 5.4). gNMI has no path to a list either. Where a container holds this list and nothing else, the
 *   container is replaced; else the entries are deleted and set anew in one update of the parent, which leaves alone what stands beside them.
 * - Nodes of another case are deleted by name: the specification knows nothing of choices.
 *
 * Errors: `path-not-expressible` for a key that is `*`, which gNMI takes for every entry; `sealed-value` where nothing reveals a secret, also
 * one in an untouched part of a whole list; `opaque-content` for anydata that came as XML.
 * Throws RangeError where the operations do not fit the tree.
 */
export function renderGnmiSet(
  observed: DataTree,
  operations: readonly Operation[],
  options: GnmiSetOptions = {},
): Result<GnmiSet> {
  const renderer = new Renderer(observed, applyOperations(observed, operations), options);
  const touched = new Map<string, InstancePath>();
  for (const operation of operations) {
    for (const { path } of [...impliedDeletes(operation), operation]) {
      const unit = renderer.unitOf(path);
      touched.set(formatInstancePath(unit), unit);
    }
  }
  const groups = new Map<string, [InstancePath, ...InstancePath[]]>();
  for (const [name, path] of touched) {
    if (path.some((_segment, depth) => depth > 0 && touched.has(formatInstancePath(path.slice(0, depth))))) continue;
    const depth = options.joinDepth?.(path);
    const isJoined = depth !== undefined && depth < path.length && renderer.isMerge(path);
    const key = isJoined ? formatInstancePath(path.slice(0, depth)) : name;
    appendTo(groups, key, path);
  }
  for (const paths of groups.values()) renderer.step(paths);
  return renderer.result();
}

class Renderer {
  readonly #before: DataTree;
  readonly #after: DataTree;
  readonly #options: GnmiSetOptions;
  readonly #appended = new Map<string, boolean>();
  readonly #steps: GnmiChanges[] = [];
  #deletes: GnmiPath[] = [];
  #replaces: GnmiUpdate[] = [];
  #updates: GnmiUpdate[] = [];
  readonly #wholeLists: InstancePath[] = [];
  readonly #problems: Diagnostic[] = [];

  constructor(before: DataTree, after: DataTree, options: GnmiSetOptions) {
    this.#before = before;
    this.#after = after;
    this.#options = options;
  }

  /** What has to be set so that the node at the path becomes what it shall be: the node, or a list that it is in. */
  unitOf(path: InstancePath): InstancePath {
    const schemas = schemaAlong(this.#after.schema, path);
    for (const [depth, segment] of path.entries()) {
      const schema = schemas[depth];
      if (segment.kind === "node" || schema === undefined) continue;
      const list = [...path.slice(0, depth), { kind: "node", module: segment.module, name: segment.name } as const];
      if (schema.kind === "leaf-list") return list;
      if (schema.kind === "list" && isUserOrdered(schema) && !this.#isAppendedTo(list, schema)) return list;
    }
    return path;
  }

  /** Is the node a leaf or new, so that an update of any ancestor can set it? */
  isMerge(path: InstancePath): boolean {
    const after = findNode(this.#after, path);
    return after !== undefined && (after.kind === "leaf" || findNode(this.#before, path) === undefined);
  }

  /** Several paths must all be merges, below one top-level node. */
  step(paths: readonly [InstancePath, ...InstancePath[]]): void {
    const [first] = paths;
    if (paths.length === 1) this.#set(first);
    else {
      const depth = first.findIndex((segment, at) => paths.some((path) => !isSame(path[at], segment)));
      const ancestor = findNode(this.#after, first.slice(0, depth));
      const update = ancestor && this.#update(first.slice(0, depth), narrowed(ancestor, paths, depth));
      if (update !== undefined) this.#updates.push(update);
    }
    this.#steps.push({ delete: this.#deletes, replace: this.#replaces, update: this.#updates });
    [this.#deletes, this.#replaces, this.#updates] = [[], [], []];
  }

  #set(path: InstancePath): void {
    const schema = schemaAlong(this.#after.schema, path).at(-1);
    if (schema?.kind === "leaf-list") this.#setLeafList(path, schema);
    else if (schema?.kind === "list" && path.at(-1)?.kind === "node") this.#setList(path, schema);
    else this.#setNode(path);
  }

  result(): Result<GnmiSet> {
    if (this.#problems.length > 0) return failure(this.#problems);
    const { origin = "", target = "" } = this.#options;
    return ok({
      request: {
        prefix: { origin, target, elem: [] },
        delete: this.#steps.flatMap((step) => step.delete),
        replace: this.#steps.flatMap((step) => step.replace),
        update: this.#steps.flatMap((step) => step.update),
      },
      steps: this.#steps,
      wholeLists: this.#wholeLists,
    });
  }

  #setNode(path: InstancePath): void {
    const at = this.#path(path);
    const before = findNode(this.#before, path);
    const after = findNode(this.#after, path);
    // Also if the read lacks the node: an undo deletes what a device accepted and does not show.
    if (after === undefined) {
      this.#deletes.push(at);
      return;
    }
    const update = this.#update(path, after);
    if (update === undefined) return;
    if (before === undefined || after.kind === "leaf") this.#updates.push(update);
    else this.#replaces.push(update);
  }

  #update(path: InstancePath, node: DataNode): GnmiUpdate | undefined {
    const written = this.#json([node], path.slice(0, -1)).members[0]?.value;
    const value = node.kind === "entry" && written?.kind === "array" ? written.items[0] : written;
    return value && { path: this.#path(path), value: hasChildren(node) ? qualified(value, node.schema.module) : value };
  }

  #setLeafList(path: InstancePath, schema: LeafListSchema): void {
    const above = path.slice(0, -1);
    const before = instancesOf(childrenAt(this.#before, above), schema);
    const after = instancesOf(childrenAt(this.#after, above), schema);
    const value = this.#json(after, above).members[0]?.value;
    if (value === undefined) this.#delete(path);
    else if (before.length === 0) this.#updates.push({ path: this.#path(path), value });
    else {
      this.#replaces.push({ path: this.#path(path), value });
      this.#wholeLists.push(path);
    }
  }

  #setList(path: InstancePath, schema: ListSchema): void {
    const above = path.slice(0, -1);
    const before = childrenAt(this.#before, above);
    const after = childrenAt(this.#after, above);
    const update = { path: this.#path(above), value: this.#json(instancesOf(after, schema), above) };
    const isAlone = [...before.values(), ...after.values()].every(
      (node) => node.schema === schema || !node.schema.config,
    );
    if (isAlone && above.at(-1)?.kind === "node") {
      this.#replaces.push(update);
    } else {
      for (const entry of instancesOf(before, schema)) this.#delete([...above, segmentOf(entry)]);
      this.#updates.push(update);
    }
    this.#wholeLists.push(path);
  }

  /** Is the new order the old one, without what goes, and with what comes at the end? */
  #isAppendedTo(list: InstancePath, schema: ListSchema): boolean {
    const name = formatInstancePath(list);
    const known = this.#appended.get(name);
    if (known !== undefined) return known;
    const after = childrenAt(this.#after, list.slice(0, -1));
    const order = instancesOf(after, schema).map(nodeKey);
    const staying = instancesOf(childrenAt(this.#before, list.slice(0, -1)), schema)
      .map(nodeKey)
      .filter((key) => after.has(key));
    const isAppended = staying.every((key, index) => key === order[index]);
    this.#appended.set(name, isAppended);
    return isAppended;
  }

  #delete(path: InstancePath): void {
    this.#deletes.push(this.#path(path));
  }

  #path(path: InstancePath): GnmiPath {
    const written = this.#take(writeGnmiPath(this.#after.schema, path, this.#options));
    return { origin: "", target: "", elem: written?.elem ?? [] };
  }

  #json(nodes: readonly DataNode[], above: InstancePath): JsonObject {
    const written = nodes.map((node) => revealNode(setSubtree(node), [...above, segmentOf(node)], this.#options));
    return this.#take(nodesToIetfJson(this.#after.schema, written, above)) ?? jsonObject([]);
  }

  #take<T>(result: Result<T>): T | undefined {
    if (result.kind === "ok") return result.value;
    this.#problems.push(...result.diagnostics);
    return undefined;
  }
}

function isSame(a: PathSegment | undefined, b: PathSegment): boolean {
  return a !== undefined && segmentsEqual(a, b);
}

/** The node at `depth` of the paths, with only its keys and the nodes at those paths. */
function narrowed(node: DataNode, paths: readonly InstancePath[], depth: number): DataNode {
  if (!hasChildren(node) || paths.some(({ length }) => length === depth)) return node;
  const below = new Map<string, InstancePath[]>();
  for (const path of paths) {
    const key = path
      .slice(depth, depth + 1)
      .map(segmentKey)
      .join("");
    appendTo(below, key, path);
  }
  const children = [...node.children].flatMap(([key, child]): [string, DataNode][] => {
    const group = below.get(key);
    if (group !== undefined) return [[key, narrowed(child, group, depth + 1)]];
    return child.kind === "leaf" && child.schema.isKey ? [[key, child]] : [];
  });
  return { ...node, children: new Map(children) };
}

/** A value is a JSON text of its own, and at the top of one every name has its module (RFC 7951, 4). */
function qualified(value: JsonValue, module: string): JsonValue {
  if (value.kind !== "object") return value;
  return jsonObject(
    value.members.map(({ name, value: each }) => ({
      name: name.includes(":") ? name : `${module}:${name}`,
      value: each,
    })),
  );
}

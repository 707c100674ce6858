/**
 * The order in which operations are safe on a device that carries them out one by one: what is referred to comes before what refers to it,
 * and goes after the last reference to it is gone; what a `when` allows comes after what makes it true, and goes before what makes it false.
 * Where nothing forces an order, deletes come first (an address moves between interfaces without ever standing twice), then paths in text
 * order, so the order in which a device was read leaves no trace in a plan.
 */
import type { Schema } from "../../model/schema.ts";
import { type DataTree, emptyTree, isUserOrdered } from "../../model/tree.ts";
import { type CaseSwitch, caseSwitches, showAtFirst } from "../compare/case-switch.ts";
import type { Finding } from "../finding.ts";
import { type ConditionOrder, conditionOrders } from "./conditions.ts";
import { type Dependency, dependencyOrders } from "./dependencies.ts";
import { Heap } from "./heap.ts";
import { type Operation, operationPath } from "../operation.ts";
import { type OperationReferences, ReferenceReader } from "./references.ts";
import { schemaAlong } from "../schema-along.ts";
import type { SoftReference } from "./schema-references.ts";
import { compareText } from "../../model/compare-text.ts";
import { stronglyConnected } from "./strongly-connected.ts";
import { appendTo } from "../../model/grouped.ts";

export interface OrderOptions {
  /** The tree that the operations are made for. Without it references that no operation touches are not known. */
  readonly observed?: DataTree;
  readonly softReferences?: readonly SoftReference[];
  readonly dependencies?: readonly Dependency[];
}

export interface OrderedOperations {
  readonly operations: readonly Operation[];
  /** One `reference-cycle` for each circle; its operations stand together and need one atomic edit. */
  readonly findings: readonly Finding[];
}

/**
 * Sorts the operations of one comparison. Guarantees: the same operations; carried out one by one, but for cycles, none leaves a reference
 * that leads nowhere where none did before; creates and moves of one user-ordered list in their given order, since each is an anchor of the
 * next; equal input sets give equal output. What a `when` looks at changes in time wherever that closes no circle. n log n in operations,
 * references and conditions.
 */
export function orderOperations(
  schema: Schema,
  operations: readonly Operation[],
  options: OrderOptions = {},
): OrderedOperations {
  const nodes = operations.map((operation) => ({ operation, rank: rankOf(operation), path: operationPath(operation) }));
  const chains = userOrderChains(schema, operations);
  const switches = caseSwitches(schema, operations);
  const reader = new ReferenceReader(options.observed ?? emptyTree(schema), options.softReferences);
  const edges = referenceEdges(operations, switches, reader);
  for (const [from, to] of chains) edges[from]?.add(to);

  const required = addConditions(edges, conditionOrders(schema, operations));
  const wanted = dependencyOrders(operations, options.dependencies ?? []);
  const components = wanted.length === 0 ? required : addConditions(edges, wanted);
  const componentOf = new Array<number>(edges.length).fill(0);
  for (const [component, members] of components.entries())
    for (const member of members) componentOf[member] = component;

  const byKey = (a: number, b: number): number => {
    const left = nodes[a];
    const right = nodes[b];
    if (left === undefined || right === undefined) return 0;
    return left.rank - right.rank || compareText(left.path, right.path) || a - b;
  };
  const findings: Finding[] = [];
  const grouped = components.map((component) => {
    const members = component.filter((member) => member < nodes.length);
    if (members.length <= 1) return members;
    const paths = members.map((member) => nodes[member]?.path ?? "").sort(compareText);
    findings.push({ kind: "reference-cycle", paths });
    const within = new Set(members);
    return topological(
      members,
      chains.filter(([from, to]) => within.has(from) && within.has(to)),
      byKey,
    );
  });
  const between: (readonly [number, number])[] = [];
  for (const [from, targets] of edges.entries()) {
    for (const to of targets) {
      const [left, right] = [componentOf[from] ?? 0, componentOf[to] ?? 0];
      if (left !== right) between.push([left, right]);
    }
  }
  const order = topological([...components.keys()], between, (a, b) => {
    const [left, right] = [grouped[a]?.[0], grouped[b]?.[0]];
    // Without an operation it only hands on, and nobody shall wait for that.
    if (left === undefined || right === undefined) return Number(left !== undefined) - Number(right !== undefined);
    return byKey(left, right);
  });
  const sorted = order.flatMap((component) => grouped[component] ?? []);
  const final = showAtFirst(operations, switches, sorted);
  return { operations: sorted.flatMap((member) => final[member] ?? []), findings };
}

function rankOf(operation: Operation): number {
  return operation.op === "delete" ? 0 : 1;
}

/** Successive creates and moves of each user-ordered list. */
function userOrderChains(schema: Schema, operations: readonly Operation[]): readonly (readonly [number, number])[] {
  const last = new Map<string, number>();
  const chains: (readonly [number, number])[] = [];
  for (const [index, operation] of operations.entries()) {
    const node = schemaAlong(schema, operation.path).at(-1);
    if (node === undefined || !isUserOrdered(node) || (operation.op !== "create" && operation.op !== "move")) continue;
    const list = operationPath({ ...operation, path: operation.path.slice(0, -1) }) + node.id;
    const before = last.get(list);
    if (before !== undefined) chains.push([before, index]);
    last.set(list, index);
  }
  return chains;
}

/** For each operation what has to wait for it: operations, or nodes behind them that only hand this on to others. */
function referenceEdges(
  operations: readonly Operation[],
  switches: readonly CaseSwitch[],
  reader: ReferenceReader,
): Set<number>[] {
  const references: OperationReferences[] = operations.map((operation) => reader.read(operation));
  // Whichever create of a new case comes first takes the old case away: all of them have to wait for its referrers.
  for (const { carrier, creates } of switches) {
    const { removes, releases } = references[carrier] ?? reader.nothing;
    for (const create of creates) {
      const own = references[create];
      if (own === undefined || create === carrier) continue;
      references[create] = {
        ...own,
        removes: new Set([...own.removes, ...removes]),
        releases: new Set([...own.releases, ...releases]),
      };
    }
  }
  const edges = operations.map(() => new Set<number>());
  const inOrder = (first: readonly number[], then: readonly number[] = []): void => void putBetween(edges, first, then);
  const makers = indexOf(references, ({ makes }) => makes);
  const removers = indexOf(references, ({ removes }) => removes);
  const pointers = indexOf(references, ({ pointsAt }) => pointsAt);
  for (const [thing, made] of makers) {
    inOrder(made, pointers.get(thing));
    // What moves elsewhere while something points at it has to be there before it goes here.
    const removing = (removers.get(thing) ?? []).flatMap((index) => operations[index] ?? []);
    if (removing.length > 0 && reader.isPointedAt(thing) && !reader.outlasts(thing, removing))
      inOrder(made, removers.get(thing));
  }
  for (const [thing, released] of indexOf(references, ({ releases }) => releases))
    inOrder(released, removers.get(thing));
  // A reference goes before the leaf that guides it changes, and comes after that; one that is changed itself goes along.
  const guides = indexOf(references, ({ guides: bonds }) => bonds);
  for (const [bond, gone] of indexOf(references, ({ guidedBefore }) => guidedBefore)) inOrder(gone, guides.get(bond));
  const come = indexOf(references, ({ guidedAfter }) => guidedAfter);
  for (const [bond, changed] of guides) inOrder(changed, come.get(bond));
  return edges;
}

/**
 * All of `then` wait for all of `first`. Thousands may name one value and thousands make it: over a node between them that costs their sum, not
 * their product. Gives that node.
 */
function putBetween(edges: Set<number>[], first: readonly number[], then: readonly number[]): readonly number[] {
  if (first.length === 0 || then.length === 0) return [];
  const between = edges.push(new Set(then)) - 1;
  for (const each of first) edges[each]?.add(between);
  return [between];
}

/**
 * Adds to the edges what conditions ask for, but for what would close a circle: that may be none in the data. Gives the strongly connected
 * components.
 */
function addConditions(edges: Set<number>[], orders: readonly ConditionOrder[]): readonly (readonly number[])[] {
  const added = orders.flatMap(({ goes, changes, comes }) => [
    ...putBetween(edges, goes, changes),
    ...putBetween(edges, changes, comes),
  ]);
  const components = stronglyConnected(edges);
  const circles = components.filter(({ length }) => length > 1);
  const circleOf = new Map(circles.flatMap((members) => members.map((member) => [member, members] as const)));
  const closing = added.filter((between) => circleOf.has(between));
  // Who is in no circle goes on waiting.
  for (const between of closing) for (const member of circleOf.get(between) ?? []) edges[between]?.delete(member);
  return closing.length === 0 ? components : stronglyConnected(edges);
}

function indexOf(
  references: readonly OperationReferences[],
  select: (each: OperationReferences) => ReadonlySet<string>,
): ReadonlyMap<string, readonly number[]> {
  const found = new Map<string, number[]>();
  for (const [index, each] of references.entries()) {
    for (const thing of select(each)) appendTo(found, thing, index);
  }
  return found;
}

/** Always the smallest that waits for nothing. Needs edges without a circle, between members only. */
function topological(
  members: readonly number[],
  edges: readonly (readonly [number, number])[],
  compare: (a: number, b: number) => number,
): readonly number[] {
  const followers = new Map<number, number[]>(members.map((member) => [member, []]));
  const waitsFor = new Map<number, number>(members.map((member) => [member, 0]));
  for (const [from, to] of edges) {
    followers.get(from)?.push(to);
    waitsFor.set(to, (waitsFor.get(to) ?? 0) + 1);
  }
  const ready = new Heap(compare);
  for (const member of members) if (waitsFor.get(member) === 0) ready.push(member);
  const order: number[] = [];
  for (let next = ready.pop(); next !== undefined; next = ready.pop()) {
    order.push(next);
    for (const follower of followers.get(next) ?? []) {
      const left = (waitsFor.get(follower) ?? 0) - 1;
      waitsFor.set(follower, left);
      if (left === 0) ready.push(follower);
    }
  }
  return order;
}

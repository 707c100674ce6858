/**
 * What operations do to single data nodes. Two plans send the same change if they share one of these, however each
 * groups its nodes into operations:
 *
 *     create vlans { vlan 30 { name "a" } }   ->   create vlan 30; set vlan 30 name "a"
 *     create vlan 30 { name "b" }             ->   create vlan 30; set vlan 30 name "b"     shares the first
 *     create vlan 30 { mtu 9000 }             ->   create vlan 30; set vlan 30 mtu 9000     shares only a parent, which does not count
 *     create vlans { vlan 40 }                ->   create vlan 40                           shares nothing
 */
import type { Item } from "../../model/item.ts";
import {
  type InstancePath,
  formatInstancePath,
  parentPathText,
  pathsAndAncestors,
  isWithin,
} from "../../model/path.ts";
import { type DataNode, walkNode } from "../../model/tree.ts";
import type { SealedValue } from "../../model/value.ts";
import { type Operation, impliedDeletes } from "../operation.ts";

export interface NodeChange {
  readonly path: string;
  /** Equal for equal changes of that node. */
  readonly effect: string;
  readonly secret?: SealedValue;
}

type Effect = Omit<NodeChange, "path">;

const DELETE: Effect = { effect: "delete" };

/** Returns a test of whether a change is one of these. */
export function isAmong(changes: readonly NodeChange[]): (change: NodeChange) => boolean {
  const byKey = new Map(changes.map((change) => [changeKey(change), change]));
  return (change) => {
    const found = byKey.get(changeKey(change));
    return found !== undefined && mayBeSameSecret(found.secret, change.secret);
  };
}

function changeKey({ path, effect }: NodeChange): string {
  return JSON.stringify([path, effect]);
}

/** Fingerprints under different keys cannot be compared. */
function mayBeSameSecret(a: SealedValue | undefined, b: SealedValue | undefined): boolean {
  return a?.keyId !== b?.keyId || a?.hmac === b?.hmac;
}

/** The changes of `own` that `held` has too, without the entries that both create only as parents of different nodes. */
export function commonChanges(held: readonly NodeChange[], own: readonly NodeChange[]): readonly NodeChange[] {
  const same = own.filter(isAmong(held));
  if (same.length === 0) return [];
  const heldParents = parentsOf(held);
  const ownParents = parentsOf(own);
  const heldPaths = new Set(held.map(({ path }) => path));
  const inBoth = own.map(({ path }) => path).filter((path) => heldPaths.has(path));
  const contested = pathsAndAncestors(inBoth.filter((path) => !heldParents.has(path) || !ownParents.has(path)));
  return same.filter(({ path, effect }) => effect !== "create" || contested.has(path));
}

function parentsOf(changes: readonly NodeChange[]): ReadonlySet<string> {
  return pathsAndAncestors(changes.map(({ path }) => parentPathText(path)));
}

export function operationChanges(operation: Operation): readonly NodeChange[] {
  const implied = impliedDeletes(operation).flatMap(({ path, before }) => subtreeChanges(path, before, () => DELETE));
  return [...ownChanges(operation), ...implied];
}

/** For a device that was not read, the writes to its desired configuration stand for the operations. */
export function itemChanges(put: readonly Item[], removed: readonly string[]): readonly NodeChange[] {
  const written = put.flatMap((item) =>
    item.kind === "container" || item.kind === "order" ? [] : { path: item.path, ...writeEffect(item) },
  );
  return [...written, ...removed.map((path) => ({ path, effect: "delete" }))];
}

function ownChanges(operation: Operation): readonly NodeChange[] {
  const path = formatInstancePath(operation.path);
  switch (operation.op) {
    case "create":
      return subtreeChanges(operation.path, operation.after, writeEffect);
    case "delete":
      return subtreeChanges(operation.path, operation.before, () => DELETE);
    case "move":
      return [{ path, effect: "move" }];
    case "replace": {
      const members = memberEffects(operation.before, operation.after).map((effect) => ({ path, effect }));
      return [{ path, ...writeEffect(operation.after) }, ...members];
    }
  }
}

function subtreeChanges(
  root: InstancePath,
  top: DataNode,
  effectOf: (node: DataNode) => Effect,
): readonly NodeChange[] {
  return [...walkNode(root, top)]
    .filter(({ node }) => node.kind !== "container" || node.schema.presence)
    .map(({ path, node }) => ({ path: formatInstancePath(path), ...effectOf(node) }));
}

function writeEffect(node: DataNode | Item): Effect {
  if (node.kind === "anydata") return { effect: `set ${node.content}` };
  if (node.kind !== "leaf") return { effect: "create" };
  const { value } = node;
  if (value.kind === "sealed") return { effect: "set a secret", secret: value };
  return { effect: `set ${JSON.stringify(value.text)}` };
}

/** Some models keep a trunk's VLANs in one string. `10,30` -> `10` and `10,30` -> `10,40` both remove VLAN 30. */
function memberEffects(before: DataNode, after: DataNode): readonly string[] {
  const old = membersOf(before);
  const next = membersOf(after);
  if (old === undefined || next === undefined) return [];
  const added = [...next].filter((member) => !old.has(member)).map((member) => `add ${member}`);
  const removed = [...old].filter((member) => !next.has(member)).map((member) => `remove ${member}`);
  return old.size > 1 || next.size > 1 ? [...added, ...removed] : [];
}

const RANGE = /^(\d{1,4})(?:(?:-|\.\.)(\d{1,4}))?$/u;

function membersOf(node: DataNode): ReadonlySet<number> | undefined {
  if (node.kind !== "leaf" || node.value.kind !== "plain") return undefined;
  const members = new Set<number>();
  for (const part of node.value.text.split(",")) {
    const [, first, last = first] = RANGE.exec(part.trim()) ?? [];
    if (first === undefined) return undefined;
    for (let member = Number(first); member <= Number(last); member += 1) members.add(member);
  }
  return members;
}

/** Whether a change of one list is at or below a change of the other. */
export function overlap(a: readonly NodeChange[], b: readonly NodeChange[]): boolean {
  return hasChangeWithin(a, b) || hasChangeWithin(b, a);
}

function hasChangeWithin(changes: readonly NodeChange[], outer: readonly NodeChange[]): boolean {
  const roots = new Set(outer.map(({ path }) => path));
  return changes.some(({ path }) => isWithin(path, roots));
}

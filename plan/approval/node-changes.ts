/**
 * What operations do to single data nodes. Two plans send the same change if they share one of these, however each
 * groups its nodes into operations:
 *
 *     create vlans { vlan 30 { name "a" } }   ->   create vlan 30; set vlan 30 name "a"
 *     create vlan 30 { name "b" }             ->   create vlan 30; set vlan 30 name "b"     shares the first
 *     create vlans { vlan 40 }                ->   create vlan 40                           shares nothing
 */
import type { Item } from "../../model/item.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type DataNode, walkNode } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import { type Operation, impliedDeletes } from "../operation.ts";

export interface NodeChange {
  readonly path: string;
  /** Equal for equal changes of that node. */
  readonly effect: string;
}

export function changeKey({ path, effect }: NodeChange): string {
  return JSON.stringify([path, effect]);
}

export function operationChanges(operation: Operation): readonly NodeChange[] {
  const implied = impliedDeletes(operation).flatMap(({ path, before }) => subtreeChanges(path, before, () => "delete"));
  return [...ownChanges(operation), ...implied];
}

/** For a device that was not read, the writes to its desired configuration stand for the operations. */
export function itemChanges(put: readonly Item[], removed: readonly string[]): readonly NodeChange[] {
  const written = put.flatMap((item) =>
    item.kind === "container" || item.kind === "order" ? [] : { path: item.path, effect: writeEffect(item) },
  );
  return [...written, ...removed.map((path) => ({ path, effect: "delete" }))];
}

function ownChanges(operation: Operation): readonly NodeChange[] {
  const path = formatInstancePath(operation.path);
  switch (operation.op) {
    case "create":
      return subtreeChanges(operation.path, operation.after, writeEffect);
    case "delete":
      return subtreeChanges(operation.path, operation.before, () => "delete");
    case "move":
      return [{ path, effect: "move" }];
    case "replace": {
      const effects = [writeEffect(operation.after), ...memberEffects(operation.before, operation.after)];
      return effects.map((effect) => ({ path, effect }));
    }
  }
}

function subtreeChanges(
  root: InstancePath,
  top: DataNode,
  effectOf: (node: DataNode) => string,
): readonly NodeChange[] {
  return [...walkNode(root, top)]
    .filter(({ node }) => node.kind !== "container" || node.schema.presence)
    .map(({ path, node }) => ({ path: formatInstancePath(path), effect: effectOf(node) }));
}

function writeEffect(node: DataNode | Item): string {
  if (node.kind === "leaf") return `set ${comparable(node.value)}`;
  return node.kind === "anydata" ? `set ${node.content}` : "create";
}

/** The fingerprint of a secret changes with the key, so all secrets count as one value. */
function comparable(value: Value): string {
  return value.kind === "plain" ? JSON.stringify(value.text) : "a secret";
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

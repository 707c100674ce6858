/**
 * Drift plans: the device differs from its goal, and one of the two gives way. `enforce` makes the device as the goal is,
 * `accept` makes the goal as the device is. Both may be narrowed to some paths; what differs elsewhere is left alone, and
 * shown.
 */
import { itemsOf } from "../codec/items.ts";
import { type Item, itemsEqual } from "../model/item.ts";
import type { InstancePath } from "../model/path.ts";
import { type DataTree, isUserOrdered } from "../model/tree.ts";
import { applyOperations } from "./compare/apply-operations.ts";
import type { Comparison } from "./compare/compare.ts";
import type { Finding } from "./finding.ts";
import { narrow } from "./narrow.ts";
import { type InsertJson, insertToJson } from "./documents/operation-json.ts";
import { type Operation, operationPath } from "./operation.ts";
import type { SoftReference } from "./order/schema-references.ts";
import { type DeviceChange, driftFinding } from "./target.ts";

export interface DriftRequest {
  readonly goal: DataTree;
  readonly observed: DataTree;
  /** None: the whole device. */
  readonly paths: readonly InstancePath[];
  readonly softReferences: readonly SoftReference[];
  /** Compares as this kind of device asks for it. */
  readonly compare: (desired: DataTree, observed: DataTree) => Comparison;
}

/** The operations that make the device as its goal is; not ordered yet. */
export function enforceDrift({ compare, ...request }: DriftRequest): Comparison {
  const { goal, observed, paths, softReferences } = request;
  const whole = compare(goal, observed);
  if (paths.length === 0) return whole;
  const target = narrow({ from: observed, to: goal, differences: whole.operations, paths, softReferences });
  const { operations, findings } = compare(target.tree, observed);
  // Not all that was asked for can be sent: what is left is what the device will really lack.
  const left = leftAlone(compare(goal, applyOperations(observed, operations)));
  const told = new Set(left.flatMap((each) => (each.kind === "when-false" ? [each.path] : [])));
  const waiting = findings.filter((each) => each.kind === "when-false" && !told.has(each.path));
  return { operations, findings: [...target.findings, ...waiting, ...left] };
}

export interface AcceptRequest extends DriftRequest {
  /** What of a goal the device can have: that it lacks the rest is no drift. Left out: all of it. */
  readonly possible?: (goal: DataTree) => DataTree;
}

export interface AcceptedDrift {
  /** What desired state becomes: the goal, with what differs as the device has it. */
  readonly goal: DataTree;
  /** The same as a change of its items. */
  readonly change: DeviceChange;
  readonly findings: readonly Finding[];
}

/**
 * What desired state takes over. A value that is the same in effect stays as it was written there, whatever the device
 * writes (RFC 6243), so that accepting what is no drift changes nothing.
 */
export function acceptDrift({ compare, possible = (tree) => tree, ...request }: AcceptRequest): AcceptedDrift {
  const { goal, observed, paths, softReferences } = request;
  const { operations } = compare(possible(goal), observed);
  const accepted = narrow({ from: goal, to: observed, differences: operations, paths, softReferences });
  return {
    goal: accepted.tree,
    change: changeOfItems(itemsOf(goal), itemsOf(accepted.tree)),
    findings: [
      ...takenOver(compare(goal, accepted.tree).operations, () => compare(accepted.tree, goal).operations),
      ...accepted.findings,
      ...leftAlone(compare(possible(accepted.tree), observed)),
    ],
  };
}

/**
 * What desired state takes over, as the drift that it was: what would bring it `back`. That way names where things stood; places in a user's
 * order, where there are any, are those of the way there.
 */
function takenOver(back: readonly Operation[], towards: () => readonly Operation[]): readonly Finding[] {
  const findings = back.filter(({ op }) => op !== "move").map((operation) => driftFinding(operation, "touched"));
  if (!back.some(isPlaced)) return findings;
  const places = new Map<string, InsertJson>();
  const moves: Finding[] = [];
  for (const operation of towards()) {
    if (!("insert" in operation)) continue;
    const [path, insert] = [operationPath(operation), insertToJson(operation.insert)];
    if (operation.op === "move") moves.push({ kind: "drift", scope: "touched", op: "move", path, insert });
    else places.set(path, insert);
  }
  const placed = findings.map((finding): Finding => {
    const insert = places.get(finding.path);
    return insert === undefined ? finding : { ...finding, insert };
  });
  return [...placed, ...moves];
}

/** Is it about an entry that gets a place in a user's order when desired state takes it over? */
function isPlaced(operation: Operation): boolean {
  return operation.op === "move" || (operation.op === "delete" && isUserOrdered(operation.before.schema));
}

export function changeOfItems(before: readonly Item[], after: readonly Item[]): DeviceChange {
  const gone = new Map(before.map((item) => [item.path, item]));
  const put = after.filter((item) => {
    const present = gone.get(item.path);
    gone.delete(item.path);
    return present === undefined || !itemsEqual(present, item);
  });
  return { put, remove: [...gone.keys()] };
}

function leftAlone({ operations, findings }: Comparison): readonly Finding[] {
  return [...findings, ...operations.map((operation) => driftFinding(operation, "unrelated"))];
}

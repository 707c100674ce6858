/**
 * Does a device show the expected state? What the device itself makes is no failure: what it adds to the nodes we created
 * (an id, a default it writes out), and what its profile says that it makes wherever that is. It is adopted, and joins
 * desired state unowned. Anything else that differs is named.
 */
import { itemsOf } from "../../codec/items.ts";
import type { PathDifference } from "../../contract/plan-state.ts";
import type { Item } from "../../model/item.ts";
import { isWithin, parentPathText } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { compareSeen, isDeviceMade } from "../../plan/device/compare-device.ts";
import { type Operation, operationPath } from "../../plan/operation.ts";
import type { ConfigRead } from "../../providers/read.ts";
import type { SectionBase } from "./device-documents.ts";
import { differenceOf, MAX_DIFFERENCES } from "./tree-differences.ts";

export interface Verification {
  /** A page of what is not as expected; none: verified. */
  readonly differences: readonly PathDifference[];
  /** What the device made itself. */
  readonly adopted: readonly Item[];
}

/** Is an operation towards the expected state about a node that the device itself made or gave another value? */
export function isMadeBy(base: SectionBase): (operation: Operation) => boolean {
  const created = new Set(base.operations.filter((operation) => operation.op === "create").map(operationPath));
  const isOurs = (path: string): boolean => isWithin(parentPathText(path), created);
  const isMade = isDeviceMade(base.device.quirks);
  // What would have to be deleted to reach the expected state is what the device has beyond it.
  return (operation) =>
    (operation.op === "delete" && isOurs(operationPath(operation))) ||
    ((operation.op === "delete" || operation.op === "replace") && isMade(operation));
}

export function verifyExpected(base: SectionBase, tree: DataTree, basicMode: ConfigRead["basicMode"]): Verification {
  const options = { defaultsMode: basicMode, device: base.device, written: base.operations };
  const differing = compareSeen(base.expected, tree, options).operations;
  const made = new Set(differing.filter(isMadeBy(base)));
  const rest = differing.filter((operation) => !made.has(operation));
  const madePaths = new Set([...made].map(operationPath));
  return {
    differences: rest.slice(0, MAX_DIFFERENCES).map(differenceOf),
    adopted: madePaths.size === 0 ? [] : itemsOf(tree).filter((item) => isWithin(item.path, madePaths)),
  };
}

/** A change that was approved as one to management access is still that in another dialect. */
import { formatInstancePath, subtreeRoots } from "../../model/path.ts";
import type { Operation } from "../../plan/operation.ts";
import type { Translation } from "./translation.ts";

interface ApprovedOperation extends Pick<Operation, "impact"> {
  /** In the earlier dialect. */
  readonly path: string;
}

/** `sides` are the configurations before and after the change, because a line's value can decide where it moves. */
export function withApprovedAccess(
  operations: readonly Operation[],
  approved: readonly ApprovedOperation[],
  sides: readonly Translation[],
): readonly Operation[] {
  const marked = approved.filter(({ impact }) => impact === "management-path");
  const paths = new Set(marked.flatMap(({ path }) => sides.flatMap((side) => side.pathsOf(path))));
  const around = new Set([...paths].flatMap(subtreeRoots));
  return operations.map((operation) => {
    const path = formatInstancePath(operation.path);
    const overlaps = around.has(path) || subtreeRoots(path).some((root) => paths.has(root));
    return overlaps ? { ...operation, impact: "management-path" } : operation;
  });
}

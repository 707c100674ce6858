/** How a device differs from an expected state, as paths with both values. */
import { displayValue } from "../../model/value.ts";
import { type Operation, operationPath } from "../operation.ts";
import { namesText } from "../text/value-text.ts";

export interface PathDifference {
  readonly path: string;
  readonly expected: string | undefined;
  readonly found: string | undefined;
}

const MAX_DIFFERENCES = 50;
const SHOWN = 3;

/** The first page of them. `operations` lead from the found state to the expected one. */
export function differencesOf(operations: readonly Operation[]): readonly PathDifference[] {
  return operations.slice(0, MAX_DIFFERENCES).map((operation) => ({
    path: operationPath(operation),
    expected: sideText(operation, "after"),
    found: sideText(operation, "before"),
  }));
}

export function differencesLine(operations: readonly Operation[]): string {
  const shown = differencesOf(operations.slice(0, SHOWN)).map(
    ({ path, expected = "nothing", found = "nothing" }, index) =>
      operations[index]?.op === "move"
        ? `${path} (wrong position in its list)`
        : `${path} (expected ${expected}, found ${found})`,
  );
  return shown.join(", ") + (operations.length > SHOWN ? ` and ${operations.length - SHOWN} more` : "");
}

export function pathsLine(operations: readonly Operation[]): string {
  return namesText(operations.map(operationPath), SHOWN);
}

function sideText(operation: Operation, side: "before" | "after"): string | undefined {
  if (operation.op === "move") return side === "after" ? operation.insert.where : undefined;
  const after = "after" in operation ? operation.after : undefined;
  const before = "before" in operation ? operation.before : undefined;
  const node = side === "after" ? after : before;
  if (node === undefined) return undefined;
  if (node.kind === "anydata" && side === "before" && after !== undefined) return "other content";
  return node.kind === "leaf" || node.kind === "leaf-list-entry" ? displayValue(node.value) : node.kind;
}

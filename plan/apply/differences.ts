/** How a device differs from an expected state, as paths with both values, or as the lines of a CLI device. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { DataTree } from "../../model/tree.ts";
import { displayValue } from "../../model/value.ts";
import { applyOperations } from "../compare/apply-operations.ts";
import { type Operation, operationPath } from "../operation.ts";
import { namesText } from "../text/value-text.ts";
import { type LineDifference, differenceText, lineDifferences } from "./cli/line-differences.ts";

export interface PathDifference {
  readonly path: string;
  readonly expected: string | undefined;
  readonly found: string | undefined;
  /** The same for people, on a CLI device. */
  readonly lines?: string | undefined;
}

const MAX_DIFFERENCES = 50;
const SHOWN = 3;
const SHOWN_LINES = 6;

/** The first page of them. `operations` lead from `read` to the expected state. */
export function differencesOf(operations: readonly Operation[], read?: DataTree): readonly PathDifference[] {
  return operations.slice(0, MAX_DIFFERENCES).map((operation) => {
    const lines = linesText(differingLines([operation], read));
    return {
      path: operationPath(operation),
      expected: sideText(operation, "after"),
      found: sideText(operation, "before"),
      ...(lines !== "" && { lines }),
    };
  });
}

/** None unless `read` is that of a CLI device. Positions are left out, because their anchors may be among other operations. */
export function differingLines(
  operations: readonly Operation[],
  read: DataTree | undefined,
): readonly LineDifference[] {
  const dialect = read && dialectOf(read.schema);
  if (read === undefined || dialect === undefined) return [];
  const unplaced = operations.map(
    (each): Operation => ("insert" in each ? { ...each, insert: { where: "last" } } : each),
  );
  return lineDifferences(dialect, applyOperations(read, unplaced), read);
}

export function linesText(lines: readonly LineDifference[]): string {
  return namesText(lines.map(differenceText), SHOWN_LINES);
}

export function differencesLine(operations: readonly Operation[], read?: DataTree): string {
  const lines = differingLines(operations, read);
  if (lines.length > 0) return linesText(lines);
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

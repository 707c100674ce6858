/** Planning with the lines of `dialect.reads`: no rollback covers them, and desired state may predate their first read. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type ExtraLine, extraLines, hasMatch } from "../../codec/cli/extra-reads.ts";
import { hasSecret } from "../../codec/cli/statements.ts";
import { type CodedText, coded } from "../../model/coded-text.ts";
import { formatInstancePath, segmentKey } from "../../model/path.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import { type Operation, operationPath } from "../operation.ts";
import type { PlanningInput } from "../section/planning-input.ts";
import { namesText } from "../text/value-text.ts";

const MAX_NAMED = 5;

/** The operations that lie in such a line of one of the trees, each with that line. */
export function extraOperations(
  trees: readonly DataTree[],
  operations: readonly Operation[],
): ReadonlyMap<Operation, ExtraLine> {
  const found = new Map<Operation, ExtraLine>();
  for (const tree of operations.length === 0 ? [] : trees) {
    const dialect = dialectOf(tree.schema);
    if (dialect === undefined) continue;
    const lines = extraLines(dialect, tree);
    for (const operation of operations) {
      const [top] = operation.path;
      const line = top && lines.get(segmentKey(top));
      if (line !== undefined) found.set(operation, line);
    }
  }
  return found;
}

/** Deletes in a line that desired state never had and no path names, or towards a desired state without the read's marker. */
export function unaskedDeletes(
  { observed, goalBefore, change, paths }: PlanningInput,
  operations: readonly Operation[],
): ReadonlyMap<Operation, ExtraLine> {
  const deletes = operations.filter(({ op }) => op === "delete");
  const named = new Set([...(change.clear ?? []), ...paths.map(formatInstancePath)]);
  const isUnasked = ([operation, { read, text }]: [Operation, ExtraLine]): boolean => {
    if (hasMatch(read.marker, [text])) return true;
    return findNode(goalBefore, operation.path.slice(0, 1)) === undefined && !named.has(operationPath(operation));
  };
  return new Map([...extraOperations([observed.tree], deletes)].filter(isUnasked));
}

export function unaskedDeleteProblem(
  device: string,
  input: PlanningInput,
  operations: readonly Operation[],
): string | undefined {
  const lines = unaskedDeletes(input, operations);
  if (lines.size === 0) return undefined;
  return (
    `the plan would delete ${namesText(quoted(lines), MAX_NAMED)}. Tenure reads such lines with separate commands, and the desired configuration ` +
    `may predate that read. Nothing was sent. Accept them (see: tenure drift ${device}), or delete each one by name`
  );
}

/** For a device with a rollback timer. */
export function ownUndoWarnings(trees: readonly DataTree[], operations: readonly Operation[]): readonly CodedText[] {
  const lines = quoted(extraOperations(trees, operations));
  const message = `the device's rollback does not cover ${namesText(lines, MAX_NAMED)}. If the plan fails, Tenure undoes that itself, and needs management access to do so`;
  return lines.length === 0 ? [] : [coded("outside-rollback", [lines], message)];
}

/** The present lines whose secret the operations overwrite or delete. No read shows it, so nothing can restore it. */
export function lostSecrets(before: DataTree, operations: readonly Operation[]): ReadonlyMap<Operation, ExtraLine> {
  return new Map([...extraOperations([before], operations)].filter(([, line]) => hasSecret(line)));
}

export function lostSecretWarnings(before: DataTree, operations: readonly Operation[]): readonly CodedText[] {
  const lines = quoted(lostSecrets(before, operations));
  const message = `if the plan fails, no undo can restore the secret of ${namesText(lines, MAX_NAMED)}`;
  return lines.length === 0 ? [] : [coded("lost-secret", [lines], message)];
}

function quoted(lines: ReadonlyMap<Operation, ExtraLine>): readonly string[] {
  return [...new Set(Array.from(lines.values(), ({ text }) => JSON.stringify(text)))];
}

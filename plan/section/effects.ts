/** What a plan takes away or opens on one device, and the operations behind it. */
import type { InstancePath } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import type { CodedEffect } from "../documents/plan-document.ts";
import type { FilterChanges } from "../filters/filter-change.ts";
import type { ManagementAccess } from "../management-path.ts";
import { type Operation, operationPath, pathsOf } from "../operation.ts";
import type { Dependency } from "../order/dependencies.ts";
import { PathIndex } from "../../model/paths/path-index.ts";

export interface ChangeEffect extends Omit<CodedEffect, "operations"> {
  /** The changes at, above or below these paths cause it. */
  readonly paths: readonly InstancePath[];
}

/** A change as the device's model family and references explain it. */
export interface ChangeMeaning {
  readonly effects: readonly ChangeEffect[];
  readonly filters: FilterChanges;
  /** The note on the operations whose effects are not computed. */
  readonly uncomputed: (operations: readonly Operation[]) => readonly CodedEffect[];
  readonly dependencies: () => readonly Dependency[];
  /** Management access beside the `known` paths. */
  readonly managementPaths: (
    access: ManagementAccess,
    known: readonly InstancePath[],
    isTouched?: (path: InstancePath) => boolean,
  ) => readonly InstancePath[];
}

export type ReadChange = (before: DataTree, after: DataTree) => ChangeMeaning;

export function sectionEffects(
  { effects }: Pick<ChangeMeaning, "effects">,
  operations: readonly Operation[],
): readonly CodedEffect[] {
  if (effects.length === 0) return [];
  const index = new PathIndex<string>();
  // A description is behind no effect, even inside an object that has one.
  for (const operation of operations.filter(({ path }) => path.at(-1)?.name !== "description"))
    for (const path of pathsOf(operation)) index.add(path, operationPath(operation));
  return effects.map(({ kind, code, values, message, paths, filter }) => ({
    kind,
    code,
    values,
    message,
    ...(filter && { filter }),
    operations: [...new Set(paths.flatMap((path) => [...index.atOrAbove(path), ...index.below(path)]))].sort(),
  }));
}

export function overlapsAny(operations: readonly Operation[]): (path: InstancePath) => boolean {
  const index = new PathIndex<true>();
  for (const path of operations.flatMap(pathsOf)) index.add(path, true);
  return (path) => index.overlaps(path);
}

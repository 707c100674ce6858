/** A summary of everything that a read left outside the managed scope. */
import type { DataTree } from "../../../model/tree.ts";
import type { ReadWarning, UnmanagedNode } from "../../../model/unmanaged.ts";
import { excludedModules } from "./managed-scope.ts";
import type { DeviceProfile } from "../device-profile.ts";

export interface ScopeReport {
  readonly unmanaged: readonly UnmanagedNode[];
  readonly warnings: readonly ReadWarning[];
  /** Modules with configuration nodes outside the model family. A filtered read does not show whether they have data. */
  readonly excludedModules: readonly string[];
  /** Only in a report from before 0.31: the schema paths of leafs that it stored in clear text. */
  readonly possibleSecrets?: readonly string[];
}

export interface ScopedRead {
  readonly tree: DataTree;
  /** Nodes that the device has and the tree lacks. Absent: none. */
  readonly unmanaged?: readonly UnmanagedNode[];
  readonly warnings?: readonly ReadWarning[];
}

export function scopeReport({ tree, unmanaged = [], warnings = [] }: ScopedRead, profile: DeviceProfile): ScopeReport {
  return {
    unmanaged,
    warnings,
    excludedModules: excludedModules(tree.schema, profile),
  };
}

export function isEmptyReport(report: ScopeReport): boolean {
  return [report.unmanaged, report.warnings, report.excludedModules].every(({ length }) => length === 0);
}

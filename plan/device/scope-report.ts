/** A summary of everything that a read left outside the managed scope. */
import type { DataTree } from "../../model/tree.ts";
import type { ReadWarning, UnmanagedNode } from "../../model/unmanaged.ts";
import { excludedRoots } from "./managed-scope.ts";
import type { ReadRules } from "./read-rules.ts";

export interface ScopeReport {
  readonly unmanaged: readonly UnmanagedNode[];
  readonly warnings: readonly ReadWarning[];
  /** Modules with configuration nodes outside the model family. A filtered read does not show whether they have data. */
  readonly excludedModules: readonly string[];
}

export interface ScopedRead {
  readonly tree: DataTree;
  /** Nodes that the device has and the tree lacks. Absent: none. */
  readonly unmanaged?: readonly UnmanagedNode[];
  readonly warnings?: readonly ReadWarning[];
}

export function scopeReport({ tree, unmanaged = [], warnings = [] }: ScopedRead, rules: ReadRules): ScopeReport {
  const modules = new Set(excludedRoots(tree.schema, rules).map(({ module }) => module));
  return { unmanaged, warnings, excludedModules: [...modules].sort() };
}

export function isEmptyReport({ unmanaged, warnings, excludedModules }: ScopeReport): boolean {
  return unmanaged.length + warnings.length + excludedModules.length === 0;
}

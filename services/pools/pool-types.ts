import type { SourcePosition, Diagnostic } from "../../model/diagnostic.ts";
import type { Allocation } from "../instance-details.ts";
import type { Extent } from "./extent.ts";

export type PoolDiagnosticCode =
  "unknown-pool" | "pool-exhausted" | "pool-overlap" | "pool-in-use" | "pool-path" | "pool-value";

export interface Pool {
  readonly name: string;
  readonly extent: Extent;
  /** Pools of different spaces may overlap. */
  readonly space: string | undefined;
  readonly inUse: readonly { readonly path: string; readonly position: SourcePosition }[];
  /** It may give out a value that a target has. */
  readonly allowExisting?: boolean | undefined;
  /** Of its `range` or `prefix`. */
  readonly position: SourcePosition;
}

/** What a revision body assumes of pools. A stored format: add optional fields only. */
export interface PoolBasis {
  /** The instances that take or free values. */
  readonly moves: readonly PoolMove[];
  /** The pools that the body writes or removes. */
  readonly changed: readonly ChangedPool[];
  /** Taken values that were in use nowhere. Checked before devices are written, but not at the commit. */
  readonly unused?: readonly UnusedValues[];
}

export interface PoolMove {
  readonly service: string;
  readonly takes: readonly Allocation[];
  readonly frees: readonly Allocation[];
  /** The ids of its present and earlier targets that the body writes. */
  readonly devices: readonly string[];
}

export interface ChangedPool {
  readonly pool: string;
  /** Absent if it is removed. */
  readonly version?: string;
  /** The documents of the other pools that it was found to overlap lawfully. */
  readonly overlapping: readonly string[];
}

export interface UnusedValues {
  readonly pool: string;
  readonly version: string;
  readonly paths: readonly string[];
  readonly values: readonly { readonly value: string; readonly service: string }[];
}

/** An error that every rule, instance and device meets again. */
export interface SharedProblem extends Diagnostic {
  /** Equal in all reports of one problem. It is removed when the first of them is chosen. */
  readonly problem?: string;
}

/** Inputs and results of imports and drift checks. */
import type { List } from "../list.ts";

/** Both fields are absent if a read had nothing to report. */
export interface ScopeSummary {
  /** Number of unmanaged nodes. */
  readonly unmanaged?: number;
  /** Digest of the ScopeDocument, which lists them. */
  readonly scopeReport?: string;
}

export interface ImportDevicesInput {
  readonly submission: string;
  readonly devices: List<string>;
  readonly actor: string;
  readonly mode: "record" | "preview";
  readonly empty: "refuse" | "allow";
  /** `keep`: only the modules are taken from the device. `overwrite`: a replaced device is imported too. */
  readonly desired?: "keep" | "overwrite" | undefined;
}
/** One line of an import: what the new revision says of this device. */
export type ImportOutcome = ImportResult & ScopeSummary;
type ImportResult =
  | {
      readonly kind: "imported";
      readonly device: string;
      readonly revision: number;
      readonly items: number;
      /** Added or with another value; a type that changes alone is counted under `retyped`. */
      readonly changed: number;
      readonly removed: number;
      readonly retyped: number;
      /** Of the removed: those that the device's new module set has no place or value for. */
      readonly unfit: number;
      /** Services that become another status, or require what the device lacks or contradicts. */
      readonly affectedServices: readonly string[];
      readonly evidence: number;
      /** Digest of the ImportReport, which lists all of it. */
      readonly report: string;
    }
  | { readonly kind: "unchanged"; readonly device: string; readonly items: number }
  | { readonly kind: "failed"; readonly device: string; readonly code: string; readonly message: string };
export interface ImportDevicesResult {
  readonly outcomes: readonly ImportOutcome[];
}

export interface CheckDriftInput {
  readonly submission: string;
  readonly devices: List<string>;
  readonly actor: string;
}
export type DriftOutcome = DriftResult & ScopeSummary;
type DriftResult =
  | { readonly kind: "in-sync"; readonly device: string; readonly revision: number }
  | {
      readonly kind: "drift";
      readonly device: string;
      readonly revision: number;
      readonly operations: number;
      /** Differences that no plan mends before somebody decides: changed secrets, deactivated nodes. Absent: none. */
      readonly undecided?: number;
      /** Digest of the section document that shows the operations an enforce plan would have. */
      readonly section: string;
    }
  | { readonly kind: "failed"; readonly device: string; readonly code: string; readonly message: string };
export interface CheckDriftResult {
  readonly outcomes: readonly DriftOutcome[];
}

/** What the workflow returns. The API answers with the whole list. */
export interface ListedOutcomes<Outcome> {
  readonly outcomes: List<Outcome>;
}

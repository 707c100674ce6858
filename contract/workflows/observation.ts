/** Inputs and results of imports and drift checks. */
import type { RunResult } from "../api/devices/run-results.ts";
import type { List } from "../list.ts";

/** Both fields are absent if a read had nothing to report. */
export type ScopeSummary = Pick<ImportOutcome, "unmanaged" | "scopeReport">;

export interface ImportDevicesInput {
  readonly submission: string;
  readonly devices: List<string>;
  readonly actor: string;
  readonly mode: "record" | "preview";
  readonly empty: "refuse" | "allow";
  /** `keep`: only the modules are taken from the device. `overwrite`: drift is taken too. */
  readonly desired?: "keep" | "overwrite" | undefined;
}
/** One line of an import: what the new revision says of this device. */
export type ImportOutcome = ImportDevicesResult["outcomes"][number];
export type ImportDevicesResult = RunResult<"import">;

export interface CheckDriftInput {
  readonly submission: string;
  readonly devices: List<string>;
  readonly actor: string;
}
export type DriftOutcome = CheckDriftResult["outcomes"][number];
export type CheckDriftResult = RunResult<"drift">;

/** What the workflow returns. The API answers with the whole list. */
export interface ListedOutcomes<Outcome> {
  readonly outcomes: List<Outcome>;
}

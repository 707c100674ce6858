/** The stored request of a procedure. */
import type { ProcedureTerms } from "../plan/documents/procedure-terms.ts";
import type { RowName } from "../plan/state/tables.ts";
import type { ExpandedRound, ExpandedStep } from "../services/procedures/expand-procedure.ts";
import type { List } from "./list.ts";
import type { StateOutcome } from "./workflows/state.ts";
import type { Submission } from "./workflows.ts";
import type { PutCommit } from "./commit.ts";

export type RequestedStep = ExpandedStep<Submission>;

export interface RequestedRound extends ExpandedRound<Submission> {
  /** With `each`: the ids of the devices that must answer before this round begins. */
  readonly partners?: readonly string[] | undefined;
  /** In the rest of a round that an earlier procedure began: the reads of its baseline. */
  readonly baseline?: List<StateOutcome> | undefined;
  /** Likewise, the reads of its devices while they were drained and not yet changed. */
  readonly drained?: List<StateOutcome> | undefined;
  /** In a revert: what the reverted round brought up. */
  readonly gained?: readonly DeviceGains[] | undefined;
}

/** The rows of a device that a check found in use, and that were not before the first step of its round. */
export interface DeviceGains {
  /** Its id. */
  readonly device: string;
  readonly rows: readonly RowName[];
}

/** The commit from which CI submitted a procedure. */
export type ProcedureCommit = Pick<PutCommit, "link" | "authors">;

export interface ProcedureRequest extends Omit<ProcedureTerms, "rounds"> {
  readonly format: "tenure-procedure/1";
  readonly rounds: readonly RequestedRound[];
  readonly commit?: ProcedureCommit | undefined;
}

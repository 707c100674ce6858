/** The state in which an approved plan ends. Its workflow, recovery and the cancel of an orphaned plan all ask here. */
import { PlanState } from "./plan-state.ts";
import type { ApplyTransactionResult } from "./workflows/transaction.ts";

/** How a part of a plan ended. `partial`: a device may hold something other than the planned or previous configuration. */
export type PartResult = ApplyTransactionResult["kind"] | typeof PlanState.failed;

export interface PlanEvidence {
  readonly results: readonly PartResult[];
  /** Parts by their journalled outcome, which recovery may have changed since `results`. Default: `results`, counted. */
  readonly counts?: { readonly applied: number; readonly failed: number };
  /** Set if desired state took the change. */
  readonly revision: number | undefined;
  /** For a retry: the devices that earlier attempts may have changed, and the failed ones that it leaves out. */
  readonly others?: { readonly changed: number; readonly failed: number };
}

/** `applied`: everything has the change. `partial`: something has it, or may have. Any other state: nothing changed. */
export function finalPlanState({ results, counts, revision, others }: PlanEvidence): PartResult {
  const causes = results.filter((result) => result !== PlanState.applied);
  const { applied, failed } = counts ?? { applied: results.length - causes.length, failed: causes.length };
  const { changed: changedEarlier = 0, failed: failedEarlier = 0 } = others ?? {};
  if (failed + failedEarlier === 0) return PlanState.applied;
  const mayHaveChanged = results.includes(PlanState.applied) || results.includes(PlanState.partial);
  if (mayHaveChanged || applied + changedEarlier > 0 || revision !== undefined) return PlanState.partial;
  // With mixed causes, or devices that a retry left out, the plan must stay open to a retry.
  const [cause = PlanState.aborted, ...otherCauses] = new Set(causes);
  return otherCauses.length + failedEarlier === 0 ? cause : PlanState.aborted;
}

/** A plan without operations needs no approval, and ends when it is stored. */
export function emptyPlanState({ unreachable }: { readonly unreachable: number }): PlanState {
  return unreachable === 0 ? PlanState.applied : PlanState.partial;
}

/** The outcome of a device whose writes are no longer on record. Only a read counts, when no rollback timer can be running. */
import { differencesLine } from "./differences.ts";
import { isProvable } from "./judge-outcome.ts";
import type { FinalVerdict } from "./verdict.ts";
import { type Live, type PlannedChange, heldState, verifyExpected } from "./verify-change.ts";

const READ = "read after a loss of stored data: the device";

export interface LossEvidence {
  readonly live: Live;
  /** The decision to confirm is on record, so desired state has the change. */
  readonly isConfirmed: boolean;
  /** A read showed the change before it was cancelled or timed out. */
  readonly wasPending: boolean;
  readonly isDirect?: boolean;
}

export function judgeAfterLoss(
  change: PlannedChange,
  { live, isConfirmed, wasPending, isDirect }: LossEvidence,
): FinalVerdict {
  const verdict = (kind: FinalVerdict["kind"], text: string): FinalVerdict => ({
    kind,
    differences: [],
    says: [`${READ} ${text}`],
  });
  const { length: count } = change.operations;
  const held = heldState(change, live);
  const gone = isDirect === true ? "compensated" : "rolled-back";
  if (held === "previous")
    return verdict(wasPending || isConfirmed ? gone : "not-applied", "holds its previous configuration");
  if (held === "neither") {
    const { mismatches: differences } = verifyExpected(change, live);
    const text = `matches neither the plan nor its previous configuration: ${differencesLine(differences, live.tree)}`;
    return { ...verdict("unknown", text), differences };
  }
  if (held === "either" || !(isConfirmed || isProvable(change, [{ kind: "possible", count }])))
    return verdict("unknown", "does not show which secret is in effect");
  return verdict("applied", "holds the change, and no rollback timer runs");
}

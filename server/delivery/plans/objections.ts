import type { Objections } from "../../../contract/activities/transaction.ts";
import { type Reason, fewReasons, reasonMessages } from "../../../plan/review/reason.ts";

/** Reasons as a step returns them to its workflow. */
export function objections(reasons: readonly Reason[]): Objections {
  const causes = fewReasons(reasons);
  return { reasons: reasonMessages(causes), causes };
}

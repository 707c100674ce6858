/** How the withdrawal of a plan records that a newer plan took its place. */
import type { DecisionArgs } from "../../../../contract/messages.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { parseReplacement } from "../../../base/stored/notices/released-notices.ts";

/** The subject is the newer plan. A person's withdrawal has none, whatever its comment says. */
export function withdrawalReasons({ comment, replacedBy }: DecisionArgs): readonly Reason[] | undefined {
  if (typeof comment !== "string") return undefined;
  const subject = typeof replacedBy === "string" ? ({ kind: "plan", name: replacedBy } as const) : undefined;
  return [{ code: "withdrawn", subject, message: comment }];
}

export function replacingPlan({ state, latest }: PlanView): string | undefined {
  if (state !== PlanState.withdrawn) return undefined;
  if (latest.reasons !== undefined) return latest.reasons[0]?.subject?.name;
  return parseReplacement(latest.comment ?? "");
}

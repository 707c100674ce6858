import type { ReactNode } from "react";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { Badge } from "../../components/feedback.tsx";
import { shownState } from "./plan-labels.ts";

/** Each change counts once, by the plan that stands for it now. */
export function hasStatus({ plan, change }: PlanSummary, status: string): boolean {
  return change?.plan === plan && change.status === status;
}

/** The status of the plan's change. An earlier plan or a step also shows its own state, which may be another. */
export function ChangeStatus({ plan }: { readonly plan: PlanSummary }): ReactNode {
  const { change } = plan;
  const state = shownState(plan);
  const showsState = change !== undefined && (change.plan !== plan.plan || state === "stale");
  return (
    <>
      <Badge state={change?.status ?? state} />
      {showsState && <span className="muted"> this plan: {state}</span>}
    </>
  );
}

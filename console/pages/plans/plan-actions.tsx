import type { ReactNode } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { useAction, useNewPlan } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { useRole } from "../identity/session.ts";

interface PlanAction {
  readonly label: string;
  /** Last segment of its route. */
  readonly name: "apply" | "retry" | "refresh" | "revert" | "withdraw" | "cancel";
  readonly applies: (plan: PlanDetail) => boolean;
}

function suggests({ next = [], plan }: PlanDetail, action: string): boolean {
  return next.some(({ command }) => command === `tenure plan ${action} ${plan}`);
}

/** A retry of a rejected change is not suggested, but helps once the cause on the device is removed. */
function canRetry(plan: PlanDetail): boolean {
  const hasFailed = plan.state === "aborted" || plan.state === "partial";
  const wasRejected = plan.outcomes.some(({ rejected }) => rejected === true);
  return suggests(plan, "retry") || (hasFailed && wasRejected && suggests(plan, "refresh"));
}

const ACTIONS: readonly PlanAction[] = [
  { label: "Apply now", name: "apply", applies: ({ state }) => state === "held" },
  { label: "Retry failed devices", name: "retry", applies: canRetry },
  { label: "Plan again", name: "refresh", applies: (plan) => suggests(plan, "refresh") },
  {
    label: "Plan a revert",
    name: "revert",
    applies: (plan) => suggests(plan, "revert") || (plan.state === "applied" && plan.revision !== undefined),
  },
  { label: "Withdraw", name: "withdraw", applies: ({ state }) => state === "waiting" || state === "held" },
  { label: "Cancel", name: "cancel", applies: ({ state }) => state === "applying" },
];

const APPROVER_ACTIONS: ReadonlySet<string> = new Set(["apply", "retry", "cancel"]);

export function PlanActions({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const input = { params: { plan: plan.plan }, body: {} };
  const act = useAction((name: Exclude<PlanAction["name"], "refresh" | "revert">) =>
    api.call(`POST /v1/plans/:plan/${name}`, input),
  );
  const newPlan = useNewPlan((name: "refresh" | "revert") => api.call(`POST /v1/plans/:plan/${name}`, input));
  const run = ({ name }: PlanAction): void => {
    if (name === "refresh" || name === "revert") newPlan.mutate(name);
    else act.mutate(name);
  };
  const [isOperator, isApprover] = [useRole("operator"), useRole("approver")];
  const actions = ACTIONS.filter(
    ({ name, applies }) => applies(plan) && (isOperator || (isApprover && APPROVER_ACTIONS.has(name))),
  );
  return (
    <fieldset className="row" disabled={act.isPending || newPlan.isPending}>
      {plan.workflowUrl !== undefined && (
        <a href={plan.workflowUrl} target="_blank" rel="noreferrer">
          Open in Temporal
        </a>
      )}
      {actions.map((action) => (
        <button key={action.name} type="button" onClick={() => run(action)}>
          {action.label}
        </button>
      ))}
      <Failure error={act.error ?? newPlan.error} />
    </fieldset>
  );
}

import type { ReactNode } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { useAction, useNewPlan } from "../../api/queries.ts";
import { request, url } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { useRole } from "../identity/session.ts";

interface PlanAction {
  readonly label: string;
  /** Last segment of its route. */
  readonly name: string;
  readonly makesPlan?: true;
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
  { label: "Plan again", name: "refresh", makesPlan: true, applies: (plan) => suggests(plan, "refresh") },
  {
    label: "Plan a revert",
    name: "revert",
    makesPlan: true,
    applies: (plan) => suggests(plan, "revert") || (plan.state === "applied" && plan.revision !== undefined),
  },
  { label: "Withdraw", name: "withdraw", applies: ({ state }) => state === "waiting" || state === "held" },
  { label: "Cancel", name: "cancel", applies: ({ state }) => state === "applying" },
];

const APPROVER_ACTIONS: ReadonlySet<string> = new Set(["apply", "retry", "cancel"]);

export function PlanActions({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const act = useAction((path: string) => request("POST", path, {}));
  const newPlan = useNewPlan();
  const run = ({ name, makesPlan }: PlanAction): void => {
    const path = url`/plans/${plan.plan}/${name}`;
    if (makesPlan === true) newPlan.mutate({ path, body: {} });
    else act.mutate(path);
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

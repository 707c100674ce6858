import { type UseQueryResult, useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { PlanActions, PlanDetail } from "../../../contract/api/plans/views.ts";
import { useAction, useNewPlan } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { RequestButton } from "../changes/request-button.tsx";
import { CancelButton } from "./cancel-button.tsx";
import { asOffered } from "./plan-labels.ts";

/** Asked again as soon as the displayed plan changes, so that no button of an earlier state stays. */
export function usePlanActions({
  plan,
  state,
  staleBecause,
  procedure,
  change,
}: PlanDetail): UseQueryResult<PlanActions> {
  return useQuery({
    queryKey: ["actions", plan, state, staleBecause, procedure?.activity, change?.status],
    queryFn: () => api.call("GET /v1/plans/:plan/actions", { params: { plan } }),
    refetchInterval: 3000,
  });
}

interface PlanAction {
  readonly label: string;
  /** Last segment of its route. `back` is an option of `continue`. */
  readonly name: "continue" | "back" | "apply" | "retry" | "refresh" | "revert" | "cancel";
  /** For an action that the server also allows where it would achieve nothing. */
  readonly helps?: (plan: PlanDetail) => boolean;
}

function suggests({ next = [], plan }: PlanDetail, action: string): boolean {
  return next.some(({ command }) => command === `tenure plan ${action} ${plan}`);
}

const ACTIONS: readonly PlanAction[] = [
  {
    label: "Continue",
    name: "continue",
    helps: (plan) => plan.procedure?.confirmation !== undefined || suggests(plan, "continue"),
  },
  { label: "Go back", name: "back" },
  { label: "Apply now", name: "apply" },
  { label: "Retry failed devices", name: "retry" },
  { label: "Plan again", name: "refresh", helps: (plan) => suggests(plan, "refresh") },
  {
    label: "Plan a revert",
    name: "revert",
    helps: (plan) =>
      plan.change?.revertedBy === undefined &&
      (suggests(plan, "revert") ||
        (plan.state === "applied" && (plan.revision !== undefined || plan.isProcedure === true))),
  },
  { label: "Cancel the change", name: "cancel" },
];

interface ButtonsProps {
  readonly plan: PlanDetail;
  readonly actions: PlanActions | undefined;
  /** The first start of a plan belongs below its changes and risks. */
  readonly place: "header" | "review";
}

export function PlanButtons({ plan, actions, place }: ButtonsProps): ReactNode {
  const input = { params: { plan: plan.plan }, body: {} };
  const step = plan.procedure?.confirmation;
  const act = useAction((name: Exclude<PlanAction["name"], "refresh" | "revert" | "cancel">) =>
    name === "back" || name === "continue"
      ? api.call("POST /v1/plans/:plan/continue", { ...input, body: { step, back: name === "back" || undefined } })
      : api.call(`POST /v1/plans/:plan/${name}`, input),
  );
  const newPlan = useNewPlan(() => api.call("POST /v1/plans/:plan/refresh", input));
  const buttonOf = ({ name, label }: PlanAction): ReactNode =>
    name === "cancel" ? (
      <CancelButton key={name} plan={plan} label={label} />
    ) : name === "revert" ? (
      <RequestButton
        key={name}
        label={label}
        about="Undoes this change, and keeps later ones."
        send={(body) => api.call("POST /v1/plans/:plan/revert", { ...input, body })}
      />
    ) : (
      <button
        key={name}
        type="button"
        className={place === "review" ? "primary" : undefined}
        onClick={() => (name === "refresh" ? newPlan.mutate(undefined) : act.mutate(name))}
      >
        {label}
      </button>
    );
  const isAllowed = ({ name }: PlanAction): boolean => asOffered(actions?.[name] ?? { allowed: false }).allowed;
  const here = ACTIONS.filter(({ name }) => (name === "apply") === (place === "review"));
  const offered = here.filter((action) => isAllowed(action) && action.helps?.(plan) !== false);
  const error = act.error ?? newPlan.error;
  if (offered.length === 0 && error === null) return null;
  return (
    <fieldset className="row" disabled={act.isPending || newPlan.isPending}>
      {offered.map(buttonOf)}
      <Failure error={error} />
    </fieldset>
  );
}

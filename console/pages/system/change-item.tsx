import type { ReactNode } from "react";
import { Link } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { People } from "../../components/people.tsx";
import { Sentence, Time } from "../../components/text.tsx";
import { ChangeStatus } from "../plans/change-status.tsx";
import { ChangeDevices, ChangeLink } from "../plans/change-table.tsx";

const SHOWN = 6;

export function ChangeItem({ plan }: { readonly plan: PlanSummary }): ReactNode {
  return (
    <li>
      <div>
        <ChangeLink plan={plan} />
        <div className="hint clamped">
          {plan.comment !== undefined && (
            <>
              <Sentence>{plan.comment}</Sentence> ·{" "}
            </>
          )}
          {plan.deviceCount > 0 && (
            <>
              <ChangeDevices plan={plan} /> ·{" "}
            </>
          )}
          <People actor={plan.author} of={{ ...plan, approvers: [] }} /> · <Time at={plan.opened} />
        </div>
      </div>
      <div className="clamped">
        <ChangeStatus plan={plan} />
      </div>
    </li>
  );
}

interface ItemsProps {
  readonly plans: readonly PlanSummary[];
  /** The list that has all of them. */
  readonly to: string;
}

export function ChangeItems({ plans, to }: ItemsProps): ReactNode {
  return (
    <>
      {plans.slice(0, SHOWN).map((plan) => (
        <ChangeItem key={plan.plan} plan={plan} />
      ))}
      {plans.length > SHOWN && (
        <li>
          <Link to={to}>And {plans.length - SHOWN} more</Link>
        </li>
      )}
    </>
  );
}

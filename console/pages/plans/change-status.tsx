import type { ReactNode } from "react";
import { Link } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { url } from "../../api/request.ts";
import { teamZone } from "../../api/time-zone.ts";
import { Badge } from "../../components/feedback.tsx";
import { Message, Name } from "../../components/text.tsx";
import { type Clock, shownState, stateLabel, statusSentence } from "./plan-labels.ts";

export function teamClock(): Clock {
  return { now: Date.now(), zone: teamZone() };
}

export function isCurrent({ plan, change }: PlanSummary): boolean {
  return (change?.plan ?? plan) === plan;
}

/** The status of the change and its sentence. Another plan than the current one has only its own state. */
export function ChangeStatus({ plan }: { readonly plan: PlanSummary }): ReactNode {
  if (plan.change === undefined || !isCurrent(plan)) return <Badge state={stateLabel(shownState(plan))} />;
  const sentence = statusSentence(plan, teamClock());
  return (
    <span className="change-status">
      <Badge state={plan.change.status} /> {sentence !== undefined && <Message>{sentence}</Message>}
    </span>
  );
}

/** Opens this very plan. `Links` opens its change as it stands now. */
export function PlanLink({ plan, children }: { readonly plan: string; readonly children?: ReactNode }): ReactNode {
  return <Link to={url`/plans/${plan}/plan`}>{children ?? <Name>{plan}</Name>}</Link>;
}

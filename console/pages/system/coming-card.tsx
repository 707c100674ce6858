import type { ReactNode } from "react";
import { Link } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StatusView, UnrecordedPlan } from "../../../contract/api/system/views.ts";
import { spanText } from "../../../plan/text/time-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { useAction } from "../../api/queries.ts";
import { api, url } from "../../api/request.ts";
import { teamZone } from "../../api/time-zone.ts";
import { Badge, Failure } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Name, Sentence, Text, Time } from "../../components/text.tsx";
import { useSession } from "../identity/session.ts";
import { ChangeItems } from "./change-item.tsx";

const UNDER_WAY = ["applying", "pending", "scheduled"] as const;

interface ComingProps {
  readonly status: StatusView | undefined;
  readonly unfinished: readonly PlanSummary[];
}

/** A change without a time is last. */
function startOf({ plannedWindow }: PlanSummary): number {
  return Date.parse(plannedWindow?.at ?? "") || Number.MAX_SAFE_INTEGER;
}

/** Nothing if nothing is coming. */
export function ComingCard({ status, unfinished }: ComingProps): ReactNode {
  const { freezes = [], planning = [] } = status ?? {};
  const byStart = unfinished.toSorted((a, b) => startOf(a) - startOf(b));
  const groups = UNDER_WAY.map((name) => ({ name, plans: byStart.filter(({ change }) => change?.status === name) }));
  if (freezes.length + planning.length === 0 && groups.every(({ plans }) => plans.length === 0)) return null;
  return (
    <Card title="Coming up">
      <ul className="items">
        {groups.map(({ name, plans }) => (
          <ChangeItems key={name} plans={plans} to={`/plans?status=${name}`} />
        ))}
        {freezes.map(({ devices, reason, isActive, from, until }, index) => (
          <li key={index}>
            <div>
              <Text>{reason}</Text>
              <div className="hint">
                <Sentence>{namesText(devices)}</Sentence>
              </div>
            </div>
            <div className="change-status">
              <span className="badge warn">{isActive ? "frozen" : "freeze"}</span>{" "}
              {spanText({ from: isActive ? undefined : Date.parse(from), until: Date.parse(until) }, teamZone())}
            </div>
          </li>
        ))}
        {planning.map((each) => (
          <Planning key={each.plan} {...each} />
        ))}
      </ul>
    </Card>
  );
}

/** It has no devices yet, so a role by selector cannot cancel it. */
function Planning({ plan, submission, title = plan, actor, since }: UnrecordedPlan): ReactNode {
  const cancel = useAction(() => api.call("POST /v1/plans/:plan/cancel", { params: { plan }, body: {} }));
  const mayCancel = useSession().data?.user?.roles.includes("operator") === true;
  return (
    <li>
      <div>
        <Link to={url`/submissions/${submission}`}>
          <Sentence>{title}</Sentence>
        </Link>
        <div className="hint">
          <Name>{actor}</Name> <Time at={since} />
        </div>
        <Failure error={cancel.error} />
      </div>
      <div className="row">
        <Badge state="planning" />
        {mayCancel && (
          <button type="button" disabled={cancel.isPending} onClick={() => cancel.mutate(undefined)}>
            Cancel
          </button>
        )}
      </div>
    </li>
  );
}

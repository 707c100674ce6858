import type { ReactNode } from "react";
import { Link } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { Links } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Text } from "../../components/text.tsx";

const SHOWN = 10;

/** The approved plans that wait for a time, and what each waits for. */
export function ScheduleCard({ plans }: { readonly plans: readonly PlanSummary[] }): ReactNode {
  const scheduled = plans.filter(
    ({ state, waitsFor }) => ["held", "applying"].includes(state) && waitsFor !== undefined,
  );
  if (scheduled.length === 0) return null;
  return (
    <Card title="Scheduled and running" tools={<Link to="/plans?status=scheduled">Scheduled changes</Link>}>
      <ul>
        {scheduled.slice(0, SHOWN).map(({ plan, title, waitsFor = "" }) => (
          <li key={plan}>
            <Links to="plans" names={[plan]} /> <Text>{`${title}: waiting for ${waitsFor}`}</Text>
          </li>
        ))}
      </ul>
      {scheduled.length > SHOWN && <p className="muted">And {scheduled.length - SHOWN} more.</p>}
    </Card>
  );
}

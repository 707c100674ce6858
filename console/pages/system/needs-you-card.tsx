import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { unrevertedGroups } from "../../../contract/unreverted-text.ts";
import { Link } from "react-router";
import { useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { Failure, Loading, Notice } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Sentence, Time } from "../../components/text.tsx";
import { useRole } from "../identity/session.ts";
import { useInbox } from "../plans/plans-page.tsx";
import { ChangeItems } from "./change-item.tsx";

export const REFRESH = { refetchInterval: 10_000 } as const;

export interface OverviewQueries {
  readonly status: UseQueryResult<StatusView>;
  readonly unfinished: UseQueryResult<readonly PlanSummary[]>;
}

export function NeedsYouCard({ status }: Pick<OverviewQueries, "status">): ReactNode {
  const unfinished = useRoute("GET /v1/plans", { query: { state: "unfinished", concerns: "me" } }, REFRESH);
  const inbox = useInbox();
  const known = status.isSuccess ? status.data : undefined;
  const alerts = useAlerts(known);
  const approvals = inbox.isSuccess ? inbox.data : [];
  const all = unfinished.isSuccess ? unfinished.data : [];
  const troubled = all.filter((plan) => plan.change?.status === "needs-attention");
  const drains = unrevertedGroups(known?.unreverted ?? []);
  const queries = [status, unfinished, ...(inbox.isEnabled ? [inbox] : [])];
  const isEmpty = alerts.length + drains.length + approvals.length + troubled.length === 0;
  return (
    <Card title="Needs you">
      <Failure error={inbox.error} />
      {alerts.map((alert, index) => (
        <Notice key={index} {...alert} />
      ))}
      {drains.map(({ procedure, plan, text, since }) => (
        <div key={plan} className="notice bad" role="alert">
          <strong>A temporary change is not reverted</strong>
          <p>
            <Sentence>{text}</Sentence> (since <Time at={since} />
            ). <Link to={url`/plans/${procedure}`}>Open the procedure</Link>
          </p>
        </div>
      ))}
      <ul className="items">
        <ChangeItems plans={troubled.toReversed()} to="/plans?status=needs-attention" />
        <ChangeItems plans={approvals.toReversed()} to="/inbox" />
      </ul>
      {isEmpty && <Nothing queries={queries} />}
    </Card>
  );
}

function Nothing({ queries }: { readonly queries: readonly UseQueryResult[] }): ReactNode {
  if (queries.some(({ isError }) => isError)) return <p className="padded muted">Unknown.</p>;
  if (queries.some(({ isPending }) => isPending)) return <Loading />;
  return <p className="padded muted">Nothing needs you.</p>;
}

interface ShownAlert {
  readonly tone: "bad" | "warn";
  readonly title: string;
  readonly lines: readonly string[];
}

/** Only an admin can correct the server. The others learn of the errors, which stop their changes. */
function useAlerts(status: StatusView | undefined): readonly ShownAlert[] {
  const { alerts = [], upkeep = [] } = status ?? {};
  if (!useRole("admin")) {
    const lines = alerts.filter(({ severity }) => severity === "error").map(({ message }) => message);
    return lines.length === 0 ? [] : [{ tone: "bad", title: "The server needs an admin", lines }];
  }
  const failed = upkeep.flatMap(({ task, error }) => (error === undefined ? [] : `${task}: ${error}`));
  return [
    ...alerts.map(
      ({ severity, message, details = [], remedy = [] }): ShownAlert => ({
        tone: severity === "error" ? "bad" : "warn",
        title: "The server needs attention",
        lines: [message, details, remedy].flat(),
      }),
    ),
    ...(failed.length === 0 ? [] : [{ tone: "warn", title: "Scheduled tasks that failed", lines: failed } as const]),
  ];
}

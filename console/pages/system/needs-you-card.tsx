import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { unrevertedGroups } from "../../../contract/unreverted-text.ts";
import { Link } from "react-router";
import { url } from "../../api/request.ts";
import { Failure, Loading, Notice } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Sentence, Time } from "../../components/text.tsx";
import { useRole, useRoleOn, useSession } from "../identity/session.ts";
import { useInbox } from "../plans/plans-page.tsx";
import { ChangeItems } from "./change-item.tsx";

export interface OverviewQueries {
  readonly status: UseQueryResult<StatusView>;
  readonly unfinished: UseQueryResult<readonly PlanSummary[]>;
}

export function NeedsYouCard({ status, unfinished }: OverviewQueries): ReactNode {
  const inbox = useInbox();
  const known = status.isSuccess ? status.data : undefined;
  const alerts = useAlerts(known);
  const isMine = useIsMine(known);
  const approvals = inbox.isSuccess ? inbox.data : [];
  const all = unfinished.isSuccess ? unfinished.data : [];
  const troubled = all.filter((plan) => plan.change?.status === "needs-attention" && isMine(plan));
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

/** A person's own changes, and for an operator those on their devices. */
function useIsMine(status: StatusView | undefined): (plan: PlanSummary) => boolean {
  const user = useSession().data?.user;
  const operates = useRoleOn("operator");
  const operated = status?.devices.filter(operates) ?? [];
  const names = new Set(operated.map(({ name }) => name));
  // A summary names only the first devices, so one of the others may be theirs.
  return ({ author, requestedBy, devices, deviceCount }) =>
    user !== undefined &&
    (user.roles.includes("operator") ||
      [author, requestedBy].includes(user.name) ||
      devices.some((name) => names.has(name)) ||
      (names.size > 0 && deviceCount > devices.length));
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

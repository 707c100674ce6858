import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Navigate } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { CHANGE_STATUSES } from "../../../plan/lifecycle/status.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, StateSelect, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Sentence, Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useRole } from "../identity/session.ts";
import { ChangeStatus, hasStatus } from "./change-status.tsx";
import { shownState } from "./plan-labels.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { People } from "../../components/people.tsx";

const NEWEST_PLANS = 200;

export function useInbox(): UseQueryResult<readonly PlanSummary[]> {
  return useRoute("GET /v1/inbox", {}, { ...POLL, enabled: useRole("approver") });
}

export function InboxPage(): ReactNode {
  const inbox = useInbox();
  if (!inbox.isEnabled) return <Navigate replace to="/plans" />;
  return (
    <>
      <PageHeader title="Awaiting me" about="Plans that need your approval." />
      <Loaded query={inbox}>{(plans) => <PlanTable plans={plans} empty="No plan needs your approval." />}</Loaded>
    </>
  );
}

export function PlansPage(): ReactNode {
  const [search, setSearch] = useFilter("q");
  const [status, setStatus] = useFilter("status");
  const [range, setRange] = useFilter("range");
  const isWhole = range === "all" || search !== "" || status !== "";
  const isUnfinished = !["", "applied", "cancelled"].includes(status);
  const query = isUnfinished ? ({ state: "unfinished" } as const) : { limit: isWhole ? undefined : NEWEST_PLANS };
  const all = useRoute("GET /v1/plans", { query }, POLL);
  const failedPlansUrl = useRoute("GET /v1/health", {}).data?.temporal.failedPlansUrl;
  const isShown = (plan: PlanSummary): boolean =>
    (status === "" || hasStatus(plan, status)) &&
    matches(search, [
      plan.plan,
      plan.title,
      shownTitle(plan),
      plan.isProcedure === true ? "procedure" : undefined,
      plan.author,
      plan.requestedBy,
      plan.agent && `agent ${plan.agent}`,
      shownState(plan),
      plan.change?.status.replace("-", " "),
      ...plan.devices,
      ...plan.services,
    ]);
  const list = (plans: readonly PlanSummary[]): ReactNode => (
    <PlanTable
      key={`${status} ${search}`}
      plans={plans.filter(isShown)}
      empty={plans.length > 0 || status !== "" ? "No plan matches the filters." : "No plans yet."}
    />
  );
  return (
    <>
      <PageHeader title="Changes" about="Every change to a device is a plan that a person approves.">
        {failedPlansUrl !== undefined && (
          <a href={failedPlansUrl} target="_blank" rel="noreferrer">
            Failed plans in Temporal
          </a>
        )}
        <Search label="Filter by title, author or device" value={search} onChange={setSearch} />
        <StateSelect label="Status" states={CHANGE_STATUSES} value={status} onChange={setStatus} />
      </PageHeader>
      <Loaded query={all}>{list}</Loaded>
      {!isWhole && all.data?.length === NEWEST_PLANS && (
        <p>
          These are the newest {NEWEST_PLANS} plans. Filters search all plans.{" "}
          <button
            type="button"
            onClick={() => {
              setRange("all");
            }}
          >
            Show all plans
          </button>
        </p>
      )}
    </>
  );
}

interface PlanTableProps {
  /** Oldest first. */
  readonly plans: readonly PlanSummary[];
  readonly empty: string;
  readonly size?: number;
}

function ProcedureMark({ plan: { isProcedure, stepOf } }: { readonly plan: PlanSummary }): ReactNode {
  if (isProcedure === true) return <div className="muted">Procedure</div>;
  return (
    stepOf !== undefined && (
      <div className="muted">
        Step of <Name>{stepOf}</Name>
      </div>
    )
  );
}

export function PlanTable({ plans, ...table }: PlanTableProps): ReactNode {
  return (
    <Table
      rows={plans.toReversed()}
      keyOf={({ plan }) => plan}
      {...table}
      columns={{
        Plan: ({ plan }) => <Links to="plans" names={[plan]} />,
        Title: (plan) => (
          <>
            <Sentence>{shownTitle(plan)}</Sentence>
            <ProcedureMark plan={plan} />
          </>
        ),
        Status: (plan) => <ChangeStatus plan={plan} />,
        Devices: ({ devices, deviceCount }) =>
          deviceCount > 2 ? `${deviceCount} devices` : <Links to="devices" names={devices} />,
        Operations: ({ operations }) => operations.toLocaleString("en"),
        Author: (plan) => <People actor={plan.author} of={plan} />,
        Created: ({ opened }) => <Time at={opened} />,
      }}
    />
  );
}

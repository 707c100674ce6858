import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Navigate } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Badge, Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, StateSelect, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Sentence, Time } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useRole } from "../identity/session.ts";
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
  const [state, setState] = useFilter("state");
  const isUnresolved = state === "unresolved";
  const [range, setRange] = useFilter("range");
  const isWhole = range === "all" || search !== "" || state !== "";
  // An open plan can be shown as stale.
  const storedState = Object.values(PlanState).find((each) => each === state && each !== PlanState.stale);
  const query = { state: storedState, limit: isWhole ? undefined : NEWEST_PLANS };
  const all = useRoute("GET /v1/plans", { query }, { ...POLL, enabled: !isUnresolved });
  const status = useRoute("GET /v1/status", {}, { ...POLL, enabled: isUnresolved });
  const failedPlansUrl = useRoute("GET /v1/health", {}).data?.temporal.failedPlansUrl;
  const isShown = (plan: PlanSummary): boolean =>
    (state === "" || isUnresolved || shownState(plan) === state) &&
    matches(search, [
      plan.plan,
      plan.title,
      shownTitle(plan),
      plan.isProcedure === true ? "procedure" : undefined,
      plan.author,
      plan.requestedBy,
      plan.agent && `agent ${plan.agent}`,
      shownState(plan),
      ...plan.devices,
      ...plan.services,
    ]);
  const list = (plans: readonly PlanSummary[]): ReactNode => (
    <PlanTable
      key={`${state} ${search}`}
      plans={plans.filter(isShown)}
      empty={plans.length > 0 || state !== "" ? "No plan matches the filters." : "No plans yet."}
    />
  );
  return (
    <>
      <PageHeader title="Plans" about="Every change to a device is a plan that a person approves.">
        {failedPlansUrl !== undefined && (
          <a href={failedPlansUrl} target="_blank" rel="noreferrer">
            Failed plans in Temporal
          </a>
        )}
        <Search label="Filter by title, author or device" value={search} onChange={setSearch} />
        <StateSelect states={[...Object.values(PlanState), "unresolved"]} value={state} onChange={setState} />
      </PageHeader>
      {isUnresolved ? (
        <Loaded query={status}>{({ failedPlans = [] }) => list(failedPlans)}</Loaded>
      ) : (
        <Loaded query={all}>{list}</Loaded>
      )}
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
        State: (plan) => <Badge state={shownState(plan)} />,
        Devices: ({ devices, deviceCount }) =>
          deviceCount > 2 ? `${deviceCount} devices` : <Links to="devices" names={devices} />,
        Operations: ({ operations }) => operations.toLocaleString("en"),
        Author: (plan) => <People actor={plan.author} of={plan} />,
        Created: ({ opened }) => <Time at={opened} />,
      }}
    />
  );
}

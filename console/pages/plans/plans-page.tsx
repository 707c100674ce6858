import type { UseQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Navigate } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { CHANGE_STATUSES } from "../../../plan/lifecycle/status.ts";
import { POLL, useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, StateSelect, matches } from "../../components/search.tsx";
import { useFilter } from "../../components/url-state.ts";
import { useRole } from "../identity/session.ts";
import { ChangeTable } from "./change-table.tsx";

const NEWEST = 200;
const UNFINISHED: readonly string[] = CHANGE_STATUSES.filter((each) => each !== "applied" && each !== "cancelled");

export function useInbox(): UseQueryResult<readonly PlanSummary[]> {
  return useRoute("GET /v1/inbox", {}, { ...POLL, enabled: useRole("approver") });
}

export function InboxPage(): ReactNode {
  const inbox = useInbox();
  if (!inbox.isEnabled) return <Navigate replace to="/plans" />;
  return (
    <>
      <PageHeader title="Awaiting me" about="Changes that need your approval." />
      <Loaded query={inbox}>{(plans) => <ChangeTable plans={plans} empty="No change needs your approval." />}</Loaded>
    </>
  );
}

function searchedTexts(plan: PlanSummary): readonly (string | undefined)[] {
  return [
    plan.plan,
    plan.change?.id,
    plan.title,
    shownTitle(plan),
    plan.comment,
    plan.isProcedure === true ? "procedure" : undefined,
    plan.author,
    plan.requestedBy,
    plan.agent && `agent ${plan.agent}`,
    plan.change?.status.replace("-", " "),
    plan.change?.status === "cancelled" ? plan.change.reason : undefined,
    ...plan.devices,
    ...plan.services,
  ];
}

export function PlansPage(): ReactNode {
  const [search, setSearch] = useFilter("q");
  const [status, setStatus] = useFilter("status");
  const [range, setRange] = useFilter("range");
  const isWhole = range === "all" || search !== "" || status !== "";
  const query = UNFINISHED.includes(status)
    ? ({ state: "unfinished" } as const)
    : ({ per: "change", limit: isWhole ? undefined : NEWEST } as const);
  const all = useRoute("GET /v1/plans", { query }, POLL);
  const list = (plans: readonly PlanSummary[]): ReactNode => (
    <ChangeTable
      key={`${status} ${search}`}
      plans={plans.filter(
        (plan) => (status === "" || plan.change?.status === status) && matches(search, searchedTexts(plan)),
      )}
      empty={plans.length > 0 || status !== "" ? "No change matches the filters." : "No changes yet."}
    />
  );
  return (
    <>
      <PageHeader title="Changes" about="Nothing is sent to a device until a person approves it.">
        <Search label="Filter by title, ticket or device" value={search} onChange={setSearch} />
        <StateSelect label="Status" states={CHANGE_STATUSES} value={status} onChange={setStatus} />
      </PageHeader>
      <Loaded query={all}>{list}</Loaded>
      {!isWhole && all.data?.length === NEWEST && (
        <p>
          These are the newest {NEWEST} changes. Filters search all changes.{" "}
          <button type="button" onClick={() => setRange("all")}>
            Show all changes
          </button>
        </p>
      )}
      <FailedWorkflows />
    </>
  );
}

function FailedWorkflows(): ReactNode {
  const address = useRoute("GET /v1/health", {}).data?.temporal.failedPlansUrl;
  if (address === undefined) return null;
  return (
    <p className="hint">
      <a href={address} target="_blank" rel="noreferrer">
        Failed plans in Temporal
      </a>
    </p>
  );
}

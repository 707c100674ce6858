import { keepPreviousData } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useParams } from "react-router";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { distinctReasons } from "../../../plan/review/redundant-status.ts";
import { useRequestWarnings, useRoute } from "../../api/queries.ts";
import { DIFF_PAGE, Diff } from "../../components/diff.tsx";
import { Failure, Loaded, Notice } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { Search } from "../../components/search.tsx";
import { Pager } from "../../components/table.tsx";
import { Time } from "../../components/text.tsx";
import { Activity } from "./activity.tsx";
import { ChangeStatus } from "./change-status.tsx";
import { Decision } from "./decision.tsx";
import { Exception } from "./exception.tsx";
import { PlanButtons, usePlanActions } from "./plan-actions.tsx";
import { shownState } from "./plan-labels.ts";
import { ProcedureSteps } from "./procedure-steps.tsx";
import { Progress } from "./progress.tsx";
import { Runs } from "./runs.tsx";
import { shownTitle } from "../../../contract/attribution.ts";
import { People } from "../../components/people.tsx";

export function PlanPage(): ReactNode {
  const { name = "" } = useParams();
  const detail = useRoute(
    "GET /v1/plans/:plan",
    { params: { plan: name } },
    {
      refetchInterval: ({ state }) => (state.data?.state === "applying" ? 1000 : 3000),
    },
  );
  // The key keeps the review of one plan from standing in for the next while that loads.
  return <Loaded query={detail}>{(plan) => <Plan key={plan.plan} plan={plan} />}</Loaded>;
}

function Plan({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const [{ offset, find }, setPosition] = useState({ offset: 0, find: "" });
  const [isFull, setFull] = useState(false);
  const review = useRoute(
    "GET /v1/plans/:plan/review",
    { params: { plan: plan.plan }, query: { offset, limit: DIFF_PAGE, find, form: isFull ? "full" : "brief" } },
    {
      placeholderData: keepPreviousData,
      staleTime: "static",
    },
  );
  const actions = usePlanActions(plan);
  const toggle = (): void => {
    setFull(!isFull);
    setPosition({ offset: 0, find });
  };
  const tools = (
    <>
      {review.data !== undefined && review.data.isCounted !== false && (
        <label className="row">
          <input type="checkbox" checked={isFull} onChange={toggle} /> All details
        </label>
      )}
      <Search label="Find a device or text" onChange={(text) => setPosition({ offset: 0, find: text })} />
    </>
  );
  return (
    <>
      <Header plan={plan}>
        <PlanButtons plan={plan} actions={actions.data} />
      </Header>
      <Failure error={actions.error} />
      <Notice tone="warn" title="Warnings about your request" lines={useRequestWarnings()} />
      <div className="columns plan">
        {review.data !== undefined && <Decision plan={plan} review={review.data} actions={actions.data} />}
        <div className="stack plan-changes">
          <Exception plan={plan} actions={actions.data} />
          {plan.procedure !== undefined && <ProcedureSteps plan={plan} status={plan.procedure} />}
          {plan.isProcedure !== true && (plan.state === "applying" || plan.outcomes.length > 0) && (
            <Progress plan={plan} />
          )}
          <Runs plan={plan} />
          <Card title="Changes" tools={tools}>
            <Loaded query={review}>
              {(page) => (
                <>
                  <Diff {...page} />
                  {page.total === 0 && <p className="empty">{find === "" ? "No changes." : "No match."}</p>}
                  <Pager {...page} size={DIFF_PAGE} onMove={(to) => setPosition({ offset: to, find })} />
                </>
              )}
            </Loaded>
          </Card>
        </div>
        <Activity plan={plan} />
      </div>
    </>
  );
}

function Header({ plan, children }: { readonly plan: PlanDetail; readonly children: ReactNode }): ReactNode {
  const state = shownState(plan);
  const hasNotRun = plan.stepOf === undefined && (plan.state === "stale" || plan.state === "withdrawn");
  const successor = hasNotRun && plan.change?.plan !== plan.plan ? plan.change?.plan : undefined;
  const about = (
    <>
      {plan.isProcedure === true ? "Procedure" : "Plan"} {plan.plan}
      {plan.stepOf !== undefined && (
        <>
          , a step of procedure <Links to="plans" names={[plan.stepOf]} />
        </>
      )}
      , created by <People actor={plan.author} of={{ requestedBy: plan.requestedBy, agent: plan.agent }} /> on{" "}
      <Time at={plan.opened} />
    </>
  );
  return (
    <>
      <PageHeader title={shownTitle(plan)} reason={plan.comment} status={<ChangeStatus plan={plan} />} about={about}>
        {children}
      </PageHeader>
      {successor !== undefined && (
        <p className="notice busy">
          This change continues as plan <Links to="plans" names={[successor]} />.
        </p>
      )}
      <Notice
        tone={state === "applied" ? "good" : "warn"}
        title={state === "stale" ? "This plan is stale" : "Reason"}
        lines={distinctReasons(plan).reasons}
      />
    </>
  );
}

/** One page for a change, through all its plans and runs. */
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useParams } from "react-router";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { useRequestWarnings, useRoute } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { DIFF_PAGE, Diff } from "../../components/diff.tsx";
import { Failure, Loaded, Notice } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Search } from "../../components/search.tsx";
import { Pager } from "../../components/table.tsx";
import { Activity } from "./activity.tsx";
import { ChangeDetails } from "./change-details.tsx";
import { ChangeHeader } from "./change-header.tsx";
import { Decision } from "./decision.tsx";
import { Exception } from "./exception.tsx";
import { PlanButtons, usePlanActions } from "./plan-actions.tsx";
import { ProcedureSteps } from "./procedure-steps.tsx";
import { Progress } from "./progress.tsx";
import { Risks } from "./risks.tsx";

function getPlan(plan: string): Promise<PlanDetail> {
  return api.call("GET /v1/plans/:plan", { params: { plan } });
}

/** The current plan of the change. A link to a step or to the plan of one device leads to it while it needs approval. */
async function getCurrentPlan(id: string): Promise<PlanDetail> {
  const named = await getPlan(id);
  const { plan: current = named.plan, status, plans = [] } = named.change ?? {};
  const isPart = named.stepOf !== undefined || plans.some(({ plan, role }) => plan === named.plan && role === "late");
  const needsApproval = isPart && named.state === "waiting" && status === "needs-approval";
  return current === named.plan || needsApproval ? named : getPlan(current);
}

/** `isOnePlan`: it stays with the plan in the address, also if the change has gone on in another. */
export function ChangePage({ isOnePlan = false }: { readonly isOnePlan?: boolean }): ReactNode {
  const { name = "" } = useParams();
  const detail = useQuery({
    queryKey: ["change", name, isOnePlan],
    queryFn: () => (isOnePlan ? getPlan(name) : getCurrentPlan(name)),
    refetchInterval: ({ state }) => (state.data?.state === "applying" ? 1000 : 3000),
    // A plan from an earlier visit would be replaced at once, and its successor announced as new.
    gcTime: 0,
  });
  return <Loaded query={detail}>{(plan) => <Change plan={plan} />}</Loaded>;
}

function Change({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const [first] = useState(plan.plan);
  const [hasMoved, setMoved] = useState(false);
  if (plan.plan !== first && !hasMoved) setMoved(true);
  // The key drops the review, the comment and the confirmation of one plan before the next is shown.
  return <Plan key={plan.plan} plan={plan} isNew={hasMoved} />;
}

interface PlanProps {
  readonly plan: PlanDetail;
  /** It took the place of another plan while the page was open. */
  readonly isNew: boolean;
}

function Plan({ plan, isNew }: PlanProps): ReactNode {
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
      <ChangeHeader plan={plan} isNew={isNew}>
        <PlanButtons plan={plan} actions={actions.data} place="header" />
      </ChangeHeader>
      <Failure error={actions.error} />
      <Notice tone="warn" title="Warnings about your request" lines={useRequestWarnings()} />
      <div className="columns">
        <div className="stack">
          {plan.procedure !== undefined && <ProcedureSteps plan={plan} status={plan.procedure} />}
          {plan.isProcedure !== true && (plan.state === "applying" || plan.outcomes.length > 0) && (
            <Progress plan={plan} />
          )}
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
          {review.data !== undefined && (
            <>
              <Risks plan={plan} review={review.data} />
              <Decision plan={plan} review={review.data} actions={actions.data} isNew={isNew} />
            </>
          )}
          <Exception plan={plan} actions={actions.data} />
        </div>
        <div className="stack">
          <Activity plan={plan} />
          <ChangeDetails plan={plan} />
        </div>
      </div>
    </>
  );
}

import type { ReactNode } from "react";
import { Navigate, useParams } from "react-router";
import type { SubmissionView } from "../../../contract/api/changes/views.ts";
import { useRequestWarnings, useRoute } from "../../api/queries.ts";
import { ApiError, url } from "../../api/request.ts";
import { Failure, Loaded, Notice } from "../../components/feedback.tsx";
import { PageHeader } from "../../components/page-header.tsx";

/** Waits for a requested plan, then opens it. */
export function SubmissionPage(): ReactNode {
  const { name = "" } = useParams();
  const query = useRoute(
    "GET /v1/submissions/:submission",
    { params: { submission: name }, query: { wait: 2 } },
    {
      refetchInterval: ({ state }) => state.data?.kind === "running" && 250,
    },
  );
  return (
    <>
      {query.data?.kind === "failed" ? (
        <PageHeader title="No plan was created" about="Go back to correct the request or to repeat it." />
      ) : (
        <PageHeader title="Creating a plan" about="Nothing changes until the plan is approved." />
      )}
      <Loaded query={query}>{(view) => <Result view={view} />}</Loaded>
    </>
  );
}

function Result({ view }: { readonly view: SubmissionView }): ReactNode {
  const warnings = useRequestWarnings();
  switch (view.kind) {
    case "planned":
      return <Navigate replace to={url`/plans/${view.plan.plan}`} state={warnings} />;
    case "compiled":
      return <Navigate replace to="/revisions" />;
    case "failed":
      return <Failure error={new ApiError(view.error)} />;
    case "running": {
      const retries = view.retrying.map(({ step, message }) => `${step}: ${message}`);
      return <Notice tone="busy" title="Planning" lines={[view.waitsFor ?? "Reading the devices…", ...retries]} />;
    }
  }
}

/** The timeline of a change: who asked, who approved, what ran and how it ended. */
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import type { ChangeEvent } from "../../../contract/api/plans/timeline.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { sourceText } from "../../../contract/decision-source.ts";
import { PRUNED_RUNS, lacksEarlierRuns } from "../../../plan/text/run-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { api } from "../../api/request.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Message, Sentence, Text, Time } from "../../components/text.tsx";
import { PlanLink } from "./change-status.tsx";
import { eventText, eventTone } from "./event-text.ts";

const NEWEST = 30;

export function Activity({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const [isWhole, setWhole] = useState(false);
  const timeline = useQuery({
    queryKey: ["timeline", plan.plan, plan.since, plan.change?.status],
    queryFn: () => api.call("GET /v1/plans/:plan/timeline", { params: { plan: plan.plan } }),
    placeholderData: keepPreviousData,
    refetchInterval: 5000,
  });
  const hidden = isWhole ? 0 : Math.max(0, (timeline.data?.length ?? 0) - NEWEST);
  const showAll = hidden > 0 && (
    <button type="button" onClick={() => setWhole(true)}>
      Show {counted(hidden, "earlier event")}
    </button>
  );
  return (
    <Card title="Activity" tools={showAll}>
      {lacksEarlierRuns(plan.change?.runs ?? []) && <p className="padded muted">{PRUNED_RUNS}</p>}
      <Loaded query={timeline}>
        {(events) => (
          <ol className="timeline">
            {events.slice(hidden).map((event, index) => (
              <Event key={index} event={event} shown={plan} />
            ))}
          </ol>
        )}
      </Loaded>
    </Card>
  );
}

function Event({ event, shown }: { readonly event: ChangeEvent; readonly shown: PlanDetail }): ReactNode {
  const { kind, time, plan, message, workflowUrl } = event;
  const opensPlan = (kind === "requested" || kind === "planned") && plan !== shown.plan;
  const source = sourceText(event);
  return (
    <li data-tone={eventTone(event)}>
      <strong>
        <Sentence>{eventText(event, shown.isProcedure === true)}</Sentence>
      </strong>
      <div className="hint">
        <Time at={time} /> {opensPlan && <PlanLink plan={plan} />}
        {workflowUrl !== undefined && (
          <a className="ident" href={workflowUrl} target="_blank" rel="noreferrer">
            Steps and attempts
          </a>
        )}
      </div>
      {message !== undefined && (
        <blockquote>
          <Message>{message}</Message>
        </blockquote>
      )}
      {source !== undefined && (
        <details className="hint">
          <summary>Signed in with</summary>
          <Text>{source}</Text>
        </details>
      )}
    </li>
  );
}

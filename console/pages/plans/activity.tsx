import type { ReactNode } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { Facts } from "../../components/facts.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Name, Text, Time } from "../../components/text.tsx";
import { type DecisionSource, sourceText } from "../../../contract/decision-source.ts";
import { Commit } from "../../components/commit-link.tsx";
import { shownTitle } from "../../../contract/attribution.ts";
import { slotLines } from "../../../plan/text/schedule-text.ts";

export function Activity({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const { follows, revision, window, rejection } = plan;
  return (
    <Card title="Activity">
      <Facts
        facts={{
          Summary: shownTitle(plan) === plan.title ? undefined : plan.title,
          Source: plan.commit && <Commit commit={plan.commit} />,
          "Commit authors": plan.commitAuthors?.length ? plan.commitAuthors.join(", ") : undefined,
          "Waiting for": plan.waitsFor,
          "Not before": window?.at === undefined ? undefined : <Time at={window.at} />,
          "Not after": window?.until === undefined ? undefined : <Time at={window.until} />,
          Windows: plan.schedule && <Lines lines={plan.schedule.flatMap(slotLines)} />,
          Exceptions: plan.exceptions && (
            <Lines lines={plan.exceptions.map(({ calendar, message }) => `calendar ${calendar}, ${message}`)} />
          ),
          Follows: follows === undefined ? undefined : <Links to="plans" names={[follows]} />,
          Result: revision === undefined ? undefined : <RevisionLink revision={revision} />,
          Updated: <Time at={plan.since} />,
        }}
      />
      <ol className="events">
        {plan.approvals.map(({ kind, actor, what, message, time, teamsOnly, carriedFrom, ...source }, index) => (
          <li key={index}>
            <strong>
              <Name>{actor}</Name>
            </strong>{" "}
            {kind === "approval" ? "approved" : `could not ${what}`}{" "}
            {carriedFrom !== undefined && `(carried over from plan ${carriedFrom}) `}
            {teamsOnly !== undefined && `for team ${teamsOnly.join(", ")} only `}
            <Time at={time} />
            <Source of={source} />
            {message !== undefined && (
              <blockquote>
                <Text>{message}</Text>
              </blockquote>
            )}
          </li>
        ))}
        {rejection !== undefined && (
          <li>
            <strong>
              <Text>{rejection.actor}</Text>
            </strong>{" "}
            rejected <Time at={rejection.time} />
            <Source of={rejection} />
          </li>
        )}
      </ol>
    </Card>
  );
}

function Lines({ lines }: { readonly lines: readonly string[] }): ReactNode {
  return lines.map((line, index) => (
    <div key={index}>
      <Text>{line}</Text>
    </div>
  ));
}

function Source({ of }: { readonly of: DecisionSource }): ReactNode {
  const text = sourceText(of);
  return text !== undefined && <Text>{` with ${text}`}</Text>;
}

import type { ReactNode } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { type ProcedureStatus, inEffectText, roundText } from "../../../plan/procedure/procedure-status.ts";
import { useRoute } from "../../api/queries.ts";
import { Facts } from "../../components/facts.tsx";
import { Badge, Lines, Notice } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Sentence } from "../../components/text.tsx";
import { PlanLink } from "./change-status.tsx";

interface StepsProps {
  readonly plan: PlanDetail;
  readonly status: ProcedureStatus;
}

/** The position of a procedure that has started. */
export function ProcedureSteps({ plan, status }: StepsProps): ReactNode {
  const enabled = plan.state === "applying";
  const { data } = useRoute(
    "GET /v1/plans/:plan/progress",
    { params: { plan: plan.plan } },
    { enabled, refetchInterval: 700 },
  );
  const { devices = [], retrying = [] } = (enabled ? data : undefined) ?? {};
  const { activity, isGoingBack, inEffect, report } = status;
  const phases = devices.filter(({ phase }) => phase !== "done").map(({ name, phase }) => `${name}: ${phase}`);
  return (
    <Card title="Steps" tools={status.device !== undefined && <Sentence>{roundText(status)}</Sentence>}>
      <Notice
        tone="busy"
        title={isGoingBack ? "Going back" : "Now"}
        lines={activity === undefined ? [] : [activity, ...phases.slice(0, 10)]}
      />
      <Notice
        tone="warn"
        title="Retrying"
        lines={retrying.slice(0, 10).map(({ step, message }) => `${step}: ${message}`)}
      />
      <Notice tone={enabled ? "busy" : "warn"} title="In effect" lines={inEffect.map(inEffectText)} />
      <Table
        rows={status.steps}
        keyOf={({ number }) => String(number)}
        columns={{
          Step: ({ number, label }) => <Sentence>{`${String(number)}. ${label}`}</Sentence>,
          State: ({ state }) => <Badge state={state} />,
          Plan: ({ plan: own }) => own !== undefined && <PlanLink plan={own} />,
        }}
      />
      {(status.device !== undefined || report.length > 0) && <RoundFacts status={status} />}
    </Card>
  );
}

function RoundFacts({ status }: Pick<StepsProps, "status">): ReactNode {
  const { finished, notStarted, report, finishedReport = [] } = status;
  const links = (names: readonly string[]): ReactNode =>
    names.length === 0 ? undefined : <Links to="devices" names={names} />;
  return (
    <Facts
      facts={{
        "State check": report.length === 0 ? undefined : <Lines lines={report} />,
        Finished: links(finished),
        "Earlier state checks (last 3)": finishedReport.length === 0 ? undefined : <Lines lines={finishedReport} />,
        "Not started": links(notStarted),
      }}
    />
  );
}

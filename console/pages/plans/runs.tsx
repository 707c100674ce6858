import type { ReactNode } from "react";
import type { PlanRunView } from "../../../contract/api/plans/plan-run.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { PRUNED_RUNS, lacksEarlierRuns, startText } from "../../../plan/text/run-text.ts";
import { Badge } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Sentence, Text, Time } from "../../components/text.tsx";

/** Nothing until a plan has started. */
export function Runs({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const runs = plan.change?.runs ?? [];
  if (runs.length === 0) return null;
  const hasOtherPlans = runs.some((run) => run.plan !== plan.plan);
  return (
    <Card title="Runs" tools={lacksEarlierRuns(runs) && <span className="muted">{PRUNED_RUNS}</span>}>
      <Table<PlanRunView>
        rows={runs}
        columns={{
          Run: (run) => <Text>{startText(run, plan.isProcedure === true)}</Text>,
          Time: ({ started }) => <Time at={started} />,
          ...(hasOtherPlans && { Plan: (run) => <Links to="plans" names={[run.plan]} /> }),
          Outcome: ({ state }) => <Badge state={state} />,
          Details: ({ reason, workflowUrl }) => (
            <>
              {reason !== undefined && (
                <div>
                  <Sentence>{reason}</Sentence>
                </div>
              )}
              {workflowUrl !== undefined && (
                <a href={workflowUrl} target="_blank" rel="noreferrer">
                  Steps and attempts
                </a>
              )}
            </>
          ),
        }}
      />
    </Card>
  );
}

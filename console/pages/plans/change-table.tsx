import type { ReactNode } from "react";
import { Link } from "react-router";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";
import { url } from "../../api/request.ts";
import { teamZone } from "../../api/time-zone.ts";
import { Links } from "../../components/links.tsx";
import { People } from "../../components/people.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Sentence, Time } from "../../components/text.tsx";
import { ChangeStatus } from "./change-status.tsx";

interface ChangeTableProps {
  /** The current plan of each change, oldest first. */
  readonly plans: readonly PlanSummary[];
  readonly empty: string;
}

export function ChangeTable({ plans, empty }: ChangeTableProps): ReactNode {
  return (
    <Table
      rows={plans.toReversed()}
      keyOf={({ plan }) => plan}
      empty={empty}
      columns={{
        Change: (plan) => (
          <>
            <ChangeLink plan={plan} />
            <div className="hint">
              {plan.isProcedure === true && "Procedure "}
              {plan.stepOf !== undefined && "Step of "}
              <Name>{plan.change?.id ?? plan.plan}</Name> · <Time at={plan.opened} />
            </div>
          </>
        ),
        Status: (plan) => (
          <div className="clamped">
            <ChangeStatus plan={plan} />
          </div>
        ),
        Ticket: ({ comment }) =>
          comment !== undefined && (
            <div className="clamped">
              <Sentence>{comment}</Sentence>
            </div>
          ),
        Window: ({ plannedWindow }) => plannedWindow !== undefined && <Window {...plannedWindow} />,
        Devices: (plan) => <ChangeDevices plan={plan} />,
        By: (plan) => <People actor={plan.author} of={plan} />,
      }}
    />
  );
}

export function ChangeLink({ plan }: { readonly plan: PlanSummary }): ReactNode {
  return (
    <Link to={url`/plans/${plan.plan}`}>
      <Sentence>{shownTitle(plan)}</Sentence>
    </Link>
  );
}

export function ChangeDevices({ plan: { devices, deviceCount } }: { readonly plan: PlanSummary }): ReactNode {
  return deviceCount > 2 ? `${deviceCount.toLocaleString("en")} devices` : <Links to="devices" names={devices} />;
}

function Window({ at, until }: NonNullable<PlanSummary["plannedWindow"]>): ReactNode {
  const text = (time: string): string => appointmentText(Date.parse(time), teamZone());
  return (
    <>
      {at !== undefined && <div>{text(at)}</div>}
      {until !== undefined && <div className="hint">until {text(until)}</div>}
    </>
  );
}

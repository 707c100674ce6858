/** The changes that a freeze or a closed window holds. */
import { type ReactNode, useState } from "react";
import { Link } from "react-router";
import type { HeldChange } from "../../../contract/api/calendars/views.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";
import { useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { Badge, Failure } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Pager, usePage } from "../../components/table.tsx";
import { Sentence, Text } from "../../components/text.tsx";
import { ExceptionForm, ExceptionHint } from "../plans/exception.tsx";
import { Devices } from "./entries.tsx";

const PAGE_SIZE = 5;

export function HeldChanges({
  held,
  zone,
}: {
  readonly held: readonly HeldChange[];
  readonly zone: string;
}): ReactNode {
  const [page, pager] = usePage(held, PAGE_SIZE);
  // An exception takes its change off the list.
  const [exempt, setExempt] = useState<HeldChange>();
  return (
    <>
      {exempt !== undefined && (
        <p className="notice good" role="status">
          Exception granted for <ChangeLink change={exempt} />.
        </p>
      )}
      {held.length > 0 && (
        <Card title="Held by a freeze or a closed window">
          <ul className="entries">
            {page.map((change) => (
              <li key={change.plan}>
                <div className="row">
                  <ChangeLink change={change} />
                  <Badge state={change.status} />
                </div>
                <p>
                  <Sentence>{holdText(change, zone)}</Sentence>
                </p>
                <p>
                  <Devices devices={change.devices} deviceCount={change.deviceCount} />
                </p>
                {change.needsException && <Grant change={change} onGranted={() => setExempt(change)} />}
              </li>
            ))}
          </ul>
          <Pager {...pager} />
        </Card>
      )}
    </>
  );
}

function ChangeLink({ change }: { readonly change: HeldChange }): ReactNode {
  return (
    <Link to={url`/plans/${change.plan}`}>
      <Text>{change.title}</Text>
    </Link>
  );
}

function holdText({ freeze, calendars, opens }: HeldChange, zone: string): string {
  const cause = freeze === undefined ? `Outside the windows of ${calendars.join(" and ")}` : `Freeze: ${freeze}`;
  if (opens === undefined) return `${cause}. No window opens in time. Open the change to move it.`;
  return `${cause}. It can start on ${appointmentText(Date.parse(opens), zone)}.`;
}

function Grant({ change, onGranted }: { readonly change: HeldChange; readonly onGranted: () => void }): ReactNode {
  const { plan, exceptionsBy } = change;
  const actions = useRoute("GET /v1/plans/:plan/actions", { params: { plan } });
  const [isOpen, setOpen] = useState(false);
  if (actions.data === undefined) return <Failure error={actions.error} />;
  if (actions.data.except?.allowed !== true) return <ExceptionHint exceptionsBy={exceptionsBy} />;
  if (isOpen) return <ExceptionForm plan={plan} onGranted={onGranted} autoFocus />;
  return (
    <button type="button" onClick={() => setOpen(true)}>
      Grant an exception…
    </button>
  );
}

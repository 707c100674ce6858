import { type ReactNode, useState } from "react";
import type { PlanActions, PlanDetail } from "../../../contract/api/plans/views.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { TextField } from "../../components/text-field.tsx";
import { Sentence, Text, Time } from "../../components/text.tsx";

interface ExceptionProps {
  readonly plan: PlanDetail;
  readonly actions: PlanActions | undefined;
}

/** While a calendar is closed for the plan: the form for those who may grant an exception, and a hint for the others. */
export function Exception({ plan, actions }: ExceptionProps): ReactNode {
  if ((plan.exceptionHint ?? plan.exceptionsBy) === undefined || actions === undefined) return null;
  return (
    <Card title="Outside its window">
      <div className="padded">
        {plan.exceptionsFrom !== undefined ? (
          <p>
            An exception lasts four hours, so <Text>{plan.exceptionsBy}</Text> can grant it on this page from{" "}
            <Time at={plan.exceptionsFrom} />.
          </p>
        ) : actions.except?.allowed === true ? (
          <ExceptionForm plan={plan.plan} />
        ) : (
          <ExceptionHint exceptionsBy={plan.exceptionsBy} />
        )}
      </div>
    </Card>
  );
}

interface FormProps {
  readonly plan: string;
  readonly onGranted?: () => void;
  readonly autoFocus?: boolean;
}

export function ExceptionForm({ plan, onGranted, autoFocus = false }: FormProps): ReactNode {
  const [reason, setReason] = useState("");
  const grant = useAction(async () => {
    const granted = await api.call("POST /v1/plans/:plan/except", { params: { plan }, body: { reason } });
    onGranted?.();
    return granted;
  });
  return (
    <form
      className="stack short-form"
      onSubmit={(event) => {
        event.preventDefault();
        grant.mutate(undefined);
      }}
    >
      <TextField
        label="Reason, for the audit log"
        hint="For four hours, the change may pass its freezes and windows. It still needs its approval, and “Apply now” if that was for a manual start."
        required
        autoFocus={autoFocus}
        value={reason}
        onChange={setReason}
      />
      <div className="row">
        <button type="submit" disabled={grant.isPending}>
          Grant an exception
        </button>
        <Text>{grant.data?.notice}</Text>
      </div>
      <Failure error={grant.error} />
    </form>
  );
}

export function ExceptionHint({ exceptionsBy }: { readonly exceptionsBy: string | undefined }): ReactNode {
  const hint =
    exceptionsBy === undefined
      ? 'Its calendar allows no exceptions. To allow them, add "exceptions: { role: admin }" to the calendar\'s file.'
      : `In an emergency, ask ${exceptionsBy} to grant an exception on this page.`;
  return (
    <p className="hint">
      <Sentence>{hint}</Sentence>
    </p>
  );
}

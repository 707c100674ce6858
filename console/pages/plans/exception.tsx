import { type ReactNode, useRef } from "react";
import type { PlanActions, PlanDetail } from "../../../contract/api/plans/views.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Text } from "../../components/text.tsx";

interface ExceptionProps {
  readonly plan: PlanDetail;
  readonly actions: PlanActions | undefined;
}

/** While a calendar is closed for the plan: the form for those who may grant an exception, and a hint for the others. */
export function Exception({ plan, actions }: ExceptionProps): ReactNode {
  const field = useRef<HTMLInputElement>(null);
  const grant = useAction((reason: string) =>
    api.call("POST /v1/plans/:plan/except", { params: { plan: plan.plan }, body: { reason } }),
  );
  if (plan.exceptionHint === undefined || actions === undefined) return null;
  return (
    <Card title="Outside its window">
      <div className="stack padded">
        {actions.except?.allowed === true ? (
          <>
            <p>An exception lets this plan pass its calendars for four hours. It replaces no approval.</p>
            <label>
              Reason, for the audit log
              <input ref={field} type="text" />
            </label>
            <fieldset className="row" disabled={grant.isPending}>
              <button type="button" onClick={() => grant.mutate(field.current?.value ?? "")}>
                Grant an exception
              </button>
            </fieldset>
            <Text>{grant.data?.notice}</Text>
            <Failure error={grant.error} />
          </>
        ) : (
          <Text>{plan.exceptionHint}</Text>
        )}
      </div>
    </Card>
  );
}

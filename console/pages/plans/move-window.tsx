import { type ReactNode, useState } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { useNewPlan } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { teamClock } from "./change-status.tsx";
import { statedWindow } from "./plan-labels.ts";
import { windowEdit, windowFields } from "./window-edit.ts";
import { type TypedWindow, WindowFields } from "./window-fields.tsx";

/** The window is a part of what was approved, so another one needs a new plan. */
export function MoveWindow({ plan }: { readonly plan: PlanDetail }): ReactNode {
  const current = statedWindow(plan);
  const clock = teamClock();
  const [typed, setTyped] = useState<TypedWindow>();
  const fields = typed ?? windowFields(current, clock.zone);
  const window = windowEdit(current, fields, clock);
  const refresh = useNewPlan((body: TypedWindow) =>
    api.call("POST /v1/plans/:plan/refresh", { params: { plan: plan.plan }, body }),
  );
  const isEmpty = (window.at ?? window.until) === undefined;
  return (
    <details>
      <summary>Move the window</summary>
      <WindowFields value={fields} onChange={setTyped} />
      <p className="hint">If you change only the start, the window keeps its length.</p>
      <button type="button" disabled={isEmpty || refresh.isPending} onClick={() => refresh.mutate(window)}>
        Request this window
      </button>
      <Failure error={refresh.error} />
    </details>
  );
}

import { type ReactNode, useState } from "react";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";
import { CloseButton, FormDialog } from "../../components/form-dialog.tsx";
import { TextField } from "../../components/text-field.tsx";
import { orUndefined } from "../../components/url-state.ts";

interface CancelProps {
  readonly plan: PlanDetail;
  readonly label: string;
}

export function CancelButton(props: CancelProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {props.label}…
      </button>
      {isOpen && <CancelDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

function consequence({ state }: PlanDetail): string {
  if (state === "waiting" || state === "held")
    return "This plan will not be sent. To make the change later, it must be planned and approved again.";
  if (state === "applying") return "Tenure stops the run. Devices that have confirmed the change keep it.";
  return "Tenure will not continue this change. Devices that have it keep it.";
}

function CancelDialog({ plan, label, onClose }: CancelProps & { readonly onClose: () => void }): ReactNode {
  const [reason, setReason] = useState("");
  const cancel = useAction(async () => {
    const body = { comment: orUndefined(reason.trim()) };
    await api.call("POST /v1/plans/:plan/cancel", { params: { plan: plan.plan }, body });
    onClose();
  });
  return (
    <FormDialog
      title="Cancel this change?"
      onSubmit={() => !cancel.isPending && cancel.mutate(undefined)}
      onClose={onClose}
    >
      <p>{consequence(plan)}</p>
      <TextField
        label="Reason"
        hint="Optional. It is shown in the activity."
        maxLength={4000}
        value={reason}
        onChange={setReason}
      />
      <Failure error={cancel.error} />
      <div className="row">
        <button type="submit" className="danger" aria-disabled={cancel.isPending}>
          {label}
        </button>
        <CloseButton>Keep the change</CloseButton>
      </div>
    </FormDialog>
  );
}

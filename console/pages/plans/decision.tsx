import { type ReactNode, useState } from "react";
import type { PlanDetail, PlanReviewPage } from "../../../contract/api/plans/views.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure, Lines, Notice } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { useRole } from "../identity/session.ts";

interface DecisionProps {
  readonly plan: PlanDetail;
  readonly review: PlanReviewPage;
}

/** Totals and warnings beside the buttons. An approval carries the digest that came with the displayed changes. */
export function Decision({ plan, review }: DecisionProps): ReactNode {
  const { digest, moreWarnings } = review;
  const more = moreWarnings === 0 ? [] : [`${moreWarnings} more warnings follow the changes.`];
  const params = { plan: plan.plan };
  const decide = useAction(({ action, comment, hold }: Choice) => {
    if (action === "approve")
      return api.call("POST /v1/plans/:plan/approve", { params, body: { comment, hold, digest } });
    if (comment === undefined) throw new Error("Add a comment to reject the plan.");
    return api.call("POST /v1/plans/:plan/reject", { params, body: { comment } });
  });
  return (
    <Card title="Review">
      <div className="stack padded">
        <strong>{review.summary}</strong>
        <Lines lines={review.terms} />
        <Notice tone="warn" title="Warnings" lines={[...review.warnings, ...more, ...(plan.cautions ?? [])]} />
        <div>
          <div className="muted">Digest</div>
          <code className="digest">{digest}</code>
        </div>
        {(plan.state === "waiting" || plan.state === "held") && (
          <DecisionForm plan={plan} busy={decide.isPending} onChoose={decide.mutate} />
        )}
        <Failure error={decide.error} />
      </div>
    </Card>
  );
}

interface Choice {
  readonly action: "approve" | "reject";
  readonly comment: string | undefined;
  readonly hold?: "hold";
}

interface FormProps {
  readonly plan: PlanDetail;
  readonly busy: boolean;
  readonly onChoose: (choice: Choice) => void;
}

function DecisionForm({ plan, busy, onChoose }: FormProps): ReactNode {
  const [comment, setComment] = useState<string>();
  if (!useRole("approver")) return <p className="muted">You need the approver role to approve or reject a plan.</p>;
  // A stale per-device plan can still apply to its other devices.
  const isPartlyValid = plan.policy === "per-device" && Object.keys(plan.sections).length > 1;
  const mayApprove = plan.state === "waiting" && (plan.staleBecause === undefined || isPartlyValid);
  return (
    <fieldset className="stack" disabled={busy}>
      <label>
        Comment (required to reject)
        <textarea rows={2} maxLength={4000} onChange={({ target }) => setComment(target.value.trim() || undefined)} />
      </label>
      <div className="row">
        {mayApprove && (
          <>
            <button type="button" className="primary" onClick={() => onChoose({ action: "approve", comment })}>
              Approve and apply
            </button>
            <button type="button" onClick={() => onChoose({ action: "approve", comment, hold: "hold" })}>
              Approve and hold
            </button>
          </>
        )}
        <button type="button" className="danger" onClick={() => onChoose({ action: "reject", comment })}>
          Reject
        </button>
      </div>
    </fieldset>
  );
}

import { type ReactNode, useRef } from "react";
import type { PlanAction, PlanActions, PlanDetail, PlanReviewPage } from "../../../contract/api/plans/views.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure, Lines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Text } from "../../components/text.tsx";
import { Warnings } from "./warnings.tsx";
import { splitCautions } from "../../../plan/text/device-limits.ts";
import { asOffered } from "./plan-labels.ts";

interface DecisionProps {
  readonly plan: PlanDetail;
  readonly review: PlanReviewPage;
  readonly actions: PlanActions | undefined;
}

/** Totals and warnings beside the buttons. An approval carries the digest that came with the displayed changes. */
export function Decision({ plan, review, actions }: DecisionProps): ReactNode {
  const params = { plan: plan.plan };
  const decide = useAction(({ action, comment, hold, carry }: Choice) => {
    if (action === "approve")
      return api.call("POST /v1/plans/:plan/approve", {
        params,
        body: { comment, hold, carry, digest: review.digest },
      });
    if (comment === undefined) throw new Error("Add a comment to reject the plan.");
    return api.call("POST /v1/plans/:plan/reject", { params, body: { comment } });
  });
  const isUndecided = plan.state === "waiting" || plan.state === "held";
  const cautions = splitCautions(plan);
  const failure = <Failure error={decide.error} />;
  return (
    <Card title="Review">
      <div className="stack padded">
        <strong>{review.summary}</strong>
        <Warnings review={review} cautions={cautions.warnings} />
        <Lines lines={[...review.terms, ...cautions.terms]} />
        <div>
          <div className="muted">Plan digest</div>
          <code className="digest">{review.digest}</code>
        </div>
        {isUndecided && actions !== undefined && <WhyNot plan={plan} approve={asOffered(actions.approve)} />}
        {actions?.reject.allowed === true ? (
          <DecisionForm approve={asOffered(actions.approve)} busy={decide.isPending} onChoose={decide.mutate}>
            <Reminder plan={plan} review={review} />
            {failure}
          </DecisionForm>
        ) : (
          failure
        )}
      </div>
    </Card>
  );
}

const REASONS: Readonly<Record<string, string>> = {
  forbidden: "You need the approver role to approve or reject a plan.",
  author: "You requested this change, so another person must approve it.",
  "already-approved": "You have approved this plan.",
  "wrong-approver": "Your approval would not count: you are in none of the groups that this plan still needs.",
  stale: "A stale plan cannot be approved.",
};

function WhyNot({ plan, approve }: { readonly plan: PlanDetail; readonly approve: PlanAction }): ReactNode {
  const { allowed, code = "", reason } = approve;
  if (allowed || (plan.state === "held" && code !== "forbidden" && code !== "already-approved")) return null;
  return (
    <p className="notice busy">
      <Text>{REASONS[code] ?? reason}</Text>
    </p>
  );
}

/** On a phone the buttons stay in view while the warnings scroll away. */
function Reminder({ plan, review }: Omit<DecisionProps, "actions">): ReactNode {
  const warnings = review.foldedWarnings.length + splitCautions(plan).warnings.length;
  if (warnings === 0) return null;
  return (
    <a className="reminder" href="#warnings">
      {review.breaks.length > 0
        ? `Breaks ${counted(review.breaks.length, "service")}. Read the warnings`
        : `Read ${counted(warnings, "warning")}`}
    </a>
  );
}

interface Choice {
  readonly action: "approve" | "reject";
  readonly comment: string | undefined;
  readonly hold?: "hold";
  readonly carry?: true | undefined;
}

interface FormProps {
  readonly approve: PlanAction;
  readonly busy: boolean;
  readonly onChoose: (choice: Choice) => void;
  /** Shown with the buttons. */
  readonly children: ReactNode;
}

function DecisionForm({ approve, busy, onChoose, children }: FormProps): ReactNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const carry = useRef<HTMLInputElement>(null);
  const choose = (choice: Omit<Choice, "comment">) => (): void => {
    const text = field.current?.value.trim() ?? "";
    if (choice.action === "reject" && text === "") field.current?.focus();
    onChoose({
      ...choice,
      comment: text === "" ? undefined : text,
      carry: carry.current?.checked === true || undefined,
    });
  };
  return (
    <>
      {approve.allowed && (
        <label className="row">
          <input ref={carry} type="checkbox" /> Keep my approval while the change is the same
        </label>
      )}
      <label>
        Comment (required to reject)
        <textarea ref={field} rows={2} maxLength={4000} />
      </label>
      <div className={approve.allowed ? "decision pinned" : "decision"}>
        {children}
        <fieldset className="row" disabled={busy}>
          {approve.allowed && (
            <>
              <button type="button" className="primary" onClick={choose({ action: "approve" })}>
                {approve.leadsTo === "applying" ? "Approve and apply" : "Approve"}
              </button>
              <button type="button" onClick={choose({ action: "approve", hold: "hold" })}>
                Approve and hold
              </button>
            </>
          )}
          <button type="button" className="danger" onClick={choose({ action: "reject" })}>
            Reject
          </button>
        </fieldset>
      </div>
    </>
  );
}

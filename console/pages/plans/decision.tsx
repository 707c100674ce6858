import { type ReactNode, useRef, useState } from "react";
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
import { requestedText } from "../../../plan/approval/requested-window.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";
import { teamZone } from "../../api/time-zone.ts";
import { MoveWindow } from "./move-window.tsx";
import { type TypedWindow, WindowFields } from "./window-fields.tsx";

interface DecisionProps {
  readonly plan: PlanDetail;
  readonly review: PlanReviewPage;
  readonly actions: PlanActions | undefined;
}

/** Totals and warnings beside the buttons. An approval carries the digest that came with the displayed changes. */
export function Decision({ plan, review, actions }: DecisionProps): ReactNode {
  const params = { plan: plan.plan };
  const decide = useAction(({ action, comment, hold, window }: Choice) => {
    if (action === "approve")
      return api.call("POST /v1/plans/:plan/approve", {
        params,
        body: { comment, hold, ...window, change: true, digest: review.digest },
      });
    if (comment === undefined) throw new Error("Add a comment to reject the plan.");
    return api.call("POST /v1/plans/:plan/reject", { params, body: { comment } });
  });
  const isUndecided = plan.state === "waiting" || plan.state === "held";
  const cautions = splitCautions(plan);
  const approve = actions && asOffered(actions.approveChange ?? actions.approve);
  const hasWindow = (plan.requestedWindow ?? plan.window?.at) !== undefined;
  const failure = <Failure error={decide.error} />;
  return (
    <Card title="Review">
      <div className="stack padded">
        <strong>{review.summary}</strong>
        {plan.requestedWindow !== undefined && <p>Window: {requestedText(plan.requestedWindow, teamZone())}</p>}
        <Warnings review={review} cautions={cautions.warnings} />
        <Lines lines={[...review.terms, ...cautions.terms]} />
        <div>
          <div className="muted">Plan digest</div>
          <code className="digest">{review.digest}</code>
        </div>
        {isUndecided && approve !== undefined && <WhyNot plan={plan} approve={approve} />}
        {actions !== undefined && <Advice actions={actions} />}
        {isUndecided && hasWindow && actions?.refresh.allowed === true && <MoveWindow plan={plan} />}
        {approve !== undefined && actions?.reject.allowed === true ? (
          <DecisionForm plan={plan} approve={approve} busy={decide.isPending} onChoose={decide.mutate}>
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

function Advice({ actions: { approvalAdvice, needsWindow } }: { readonly actions: PlanActions }): ReactNode {
  const lines = [
    ...(needsWindow === undefined ? [] : [`It needs a new window, because ${needsWindow}.`]),
    ...(approvalAdvice === undefined ? [] : [`To approve, ${approvalAdvice}`]),
  ];
  return lines.length > 0 && <Lines lines={lines} />;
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
  readonly window?: TypedWindow;
}

interface FormProps {
  readonly plan: PlanDetail;
  readonly approve: PlanAction;
  readonly busy: boolean;
  readonly onChoose: (choice: Choice) => void;
  /** Shown with the buttons. */
  readonly children: ReactNode;
}

/** The start that an earlier approver or the author has set. An approval's start is never before the author's. */
function plannedStart({ window, requestedWindow }: PlanDetail): string | undefined {
  return window?.at ?? requestedWindow?.at;
}

function approveLabel(plan: PlanDetail, { leadsTo }: PlanAction, { at }: TypedWindow): string {
  if (at !== undefined) return `Approve for ${at}`;
  const start = Date.parse(plannedStart(plan) ?? "");
  if (start > Date.now()) return `Approve for ${appointmentText(start, teamZone())}`;
  return leadsTo === "applying" && plan.staleBecause === undefined ? "Approve and apply" : "Approve";
}

function DecisionForm({ plan, approve, busy, onChoose, children }: FormProps): ReactNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const [window, setWindow] = useState<TypedWindow>({});
  const hasStart = (window.at ?? plannedStart(plan)) !== undefined;
  const choose = (choice: Omit<Choice, "comment">) => (): void => {
    const text = field.current?.value.trim() ?? "";
    if (choice.action === "reject" && text === "") field.current?.focus();
    onChoose({
      ...choice,
      comment: text === "" ? undefined : text,
      window,
    });
  };
  return (
    <>
      {approve.allowed && plan.staleBecause !== undefined && (
        <p className="notice busy">
          After your approval, Tenure plans this change again. It applies the change only if it is still the same.
        </p>
      )}
      {approve.allowed && plan.requestedWindow === undefined && (
        <details>
          <summary>Set a window</summary>
          <WindowFields value={window} onChange={setWindow} />
        </details>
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
                {approveLabel(plan, approve, window)}
              </button>
              {!hasStart && (
                <button type="button" onClick={choose({ action: "approve", hold: "hold" })}>
                  Approve and hold
                </button>
              )}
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

/** The totals, the window and the buttons. They follow the changes and the risks. */
import { type ReactNode, useRef, useState } from "react";
import type { PlanAction, PlanActions, PlanDetail, PlanReviewPage } from "../../../contract/api/plans/views.ts";
import { isPersonalRefusal } from "../../../plan/approval/personal-refusals.ts";
import { requestedText } from "../../../plan/approval/requested-window.ts";
import { splitCautions } from "../../../plan/text/device-limits.ts";
import { slotLines } from "../../../plan/text/schedule-text.ts";
import { spanText } from "../../../plan/text/time-text.ts";
import { namesText, oneOfText } from "../../../plan/text/value-text.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { teamZone } from "../../api/time-zone.ts";
import { Failure, Lines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Text } from "../../components/text.tsx";
import { useRole } from "../identity/session.ts";
import { teamClock } from "./change-status.tsx";
import { MoveWindow } from "./move-window.tsx";
import { PlanButtons } from "./plan-actions.tsx";
import { approveLabel, asOffered, statedStart, statedWindow } from "./plan-labels.ts";
import { type TypedWindow, WindowFields } from "./window-fields.tsx";

interface DecisionProps {
  readonly plan: PlanDetail;
  readonly review: PlanReviewPage;
  readonly actions: PlanActions | undefined;
  /** It took the place of another plan while the page was open. */
  readonly isNew: boolean;
}

/** An approval carries the digest that came with the displayed changes. */
export function Decision({ plan, review, actions, isNew }: DecisionProps): ReactNode {
  const params = { plan: plan.plan };
  const decide = useAction(({ action, comment, hold, window }: Choice) => {
    if (action === "approve")
      return api.call("POST /v1/plans/:plan/approve", {
        params,
        body: { comment, hold, ...window, digest: review.digest },
      });
    if (comment === undefined) throw new Error("Add a comment to reject the change.");
    return api.call("POST /v1/plans/:plan/reject", { params, body: { comment } });
  });
  const isUndecided = plan.state === "waiting" || plan.state === "held";
  const approve = actions && asOffered(actions.approve);
  const hasWindow = statedWindow(plan) !== undefined;
  const failure = <Failure error={decide.error} />;
  return (
    <Card title="Review">
      <div className="stack padded">
        <strong>{review.summary}</strong>
        <Lines
          lines={[...timeLines(plan), ...termLines(plan, review), ...splitCautions(plan).terms, ...gitLines(plan)]}
        />
        {plan.state === "waiting" && approve !== undefined && <WhyNot plan={plan} approve={approve} />}
        {actions?.needsWindow !== undefined && <Text>{`It needs a new window, because ${actions.needsWindow}.`}</Text>}
        {isUndecided && hasWindow && actions?.refresh.allowed === true && <MoveWindow plan={plan} />}
        {plan.state === "held" && <PlanButtons plan={plan} actions={actions} place="review" />}
        {plan.state === "partial" && approve?.allowed === true && (
          <button
            type="button"
            className="primary"
            disabled={decide.isPending}
            onClick={() => decide.mutate({ action: "approve", comment: undefined })}
          >
            Approve for the remaining devices
          </button>
        )}
        {approve !== undefined && actions?.reject.allowed === true ? (
          <DecisionForm plan={plan} approve={approve} isNew={isNew} busy={decide.isPending} onChoose={decide.mutate}>
            {failure}
          </DecisionForm>
        ) : (
          failure
        )}
      </div>
    </Card>
  );
}

function timeLines({ window, requestedWindow, schedule = [] }: PlanDetail): readonly string[] {
  const until = window?.until === undefined ? undefined : Date.parse(window.until);
  const requested = requestedWindow && requestedText(requestedWindow, teamZone());
  const stated = window?.at === undefined ? requested : spanText({ from: Date.parse(window.at), until }, teamZone());
  return [...(stated === undefined ? [] : [`Window: ${stated}`]), ...schedule.flatMap(slotLines)];
}

/** Once no approval is awaited, the approvers take the place of what was required. */
function termLines({ state, approvers = [] }: PlanDetail, { terms, approvalTerms }: PlanReviewPage): readonly string[] {
  if (state === "waiting") return terms;
  const others = terms.filter((term) => !approvalTerms.includes(term));
  return approvers.length === 0 ? others : [...others, `Approved by ${approvers.join(", ")}.`];
}

function gitLines({ leavesBehind = [] }: PlanDetail): readonly string[] {
  if (leavesBehind.length === 0) return [];
  return [`Not in Git: the files of ${namesText(leavesBehind)} lack this change until somebody pulls it.`];
}

const REASONS: Readonly<Record<string, string>> = {
  author: "You requested this change, so another person must approve it.",
  "already-approved": "You have approved this change.",
  "wrong-approver": "Your approval would not count: you are in none of the groups that this change still needs.",
  stale: "This plan is out of date, so it cannot be approved.",
};

function WhyNot({ plan, approve }: { readonly plan: PlanDetail; readonly approve: PlanAction }): ReactNode {
  const { allowed, code = "", reason } = approve;
  const isApprover = useRole("approver");
  if (allowed) return null;
  const why = isApprover ? (REASONS[code] ?? reason) : "You need the approver role to approve or reject a change.";
  const others = isPersonalRefusal(code) ? (plan.possibleApprovers ?? []) : [];
  return (
    <div className="notice busy">
      <Lines lines={[why ?? [], others.length === 0 ? [] : `Ask ${oneOfText(others)} to approve it.`].flat()} />
    </div>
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
  readonly isNew: boolean;
  readonly busy: boolean;
  readonly onChoose: (choice: Choice) => void;
  /** Shown with the buttons. */
  readonly children: ReactNode;
}

function DecisionForm({ plan, approve, isNew, busy, onChoose, children }: FormProps): ReactNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const [window, setWindow] = useState<TypedWindow>({});
  // A click that was meant for the earlier plan must not approve this one.
  const [isSeen, setSeen] = useState(!isNew);
  const hasStart = (window.at ?? statedStart(plan)) !== undefined;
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
      {approve.allowed && isNew && (
        <label className="row notice warn">
          <input type="checkbox" checked={isSeen} onChange={({ target }) => setSeen(target.checked)} />I have read the
          new plan above
        </label>
      )}
      {children}
      <fieldset className="row decision" disabled={busy}>
        {approve.allowed && (
          <button type="button" className="primary" disabled={!isSeen} onClick={choose({ action: "approve" })}>
            {approveLabel(plan, approve, window.at, teamClock())}
          </button>
        )}
        {approve.allowed && !hasStart && (
          <button type="button" disabled={!isSeen} onClick={choose({ action: "approve", hold: "hold" })}>
            Approve for a manual start
          </button>
        )}
        <button type="button" className="danger" onClick={choose({ action: "reject" })}>
          Reject
        </button>
      </fieldset>
    </>
  );
}

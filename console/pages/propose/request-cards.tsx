/** The last two steps of a checked request: its changes, and its submission. */
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { splitCautions } from "../../../plan/text/device-limits.ts";
import { slotLines } from "../../../plan/text/schedule-text.ts";
import { DIFF_PAGE, Diff } from "../../components/diff.tsx";
import { Failure, Lines } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Pager } from "../../components/table.tsx";
import { type RequestDetails, RequestFields } from "../changes/request-fields.tsx";
import { Risks } from "../plans/risks.tsx";
import { type Checked, type CheckedRequest, reviewPage } from "./checked-request.ts";
import { Problems, problemsOf } from "./problems.tsx";

interface RequestProps {
  readonly request: CheckedRequest;
}

function statusOf({ isChecking, isOutdated, checked, checkError }: CheckedRequest): string {
  if (isChecking) return "Reading the devices…";
  if (isOutdated) return "Changed since the last check.";
  if (checkError !== null) return "The check failed.";
  if (checked === undefined) return "Shows the errors, or the resulting changes.";
  return checked.review.isEmpty ? "Checked: nothing would change." : `Checked: ${checked.review.summary}`;
}

export function CheckRow({ request, obstacle }: RequestProps & { readonly obstacle?: string | undefined }): ReactNode {
  const isIdle = obstacle === undefined && !request.isChecking && !request.isSubmitting;
  return (
    <div className="row">
      {/* A disabled button would lose the keyboard's focus. */}
      <button
        type="button"
        className={request.canSubmit ? undefined : "primary"}
        aria-disabled={!isIdle}
        onClick={() => isIdle && request.check()}
      >
        Check
      </button>
      <span className="muted" role="status">
        {obstacle ?? statusOf(request)}
      </span>
    </div>
  );
}

export function ChangesCard({ request, unchanged }: RequestProps & { readonly unchanged: string }): ReactNode {
  const { checked, isOutdated } = request;
  if (checked === undefined) return null;
  const { review } = checked;
  const windows = review.schedule?.flatMap(slotLines) ?? [];
  return (
    <>
      <Card title="Changes" tools={isOutdated && <span className="badge warn">out of date: check again</span>}>
        <p className="padded">
          <strong>{review.isEmpty ? unchanged : review.summary}</strong>
        </p>
        <Rows key={checked.submission} checked={checked} />
        {!review.isEmpty && (
          <div className="padded">
            <Lines lines={[...windows, ...review.terms, ...splitCautions(review).terms]} />
          </div>
        )}
      </Card>
      <Risks plan={review} review={review} />
    </>
  );
}

function Rows({ checked: { submission, review } }: { readonly checked: Checked }): ReactNode {
  const [offset, onMove] = useState(0);
  const { data: page = review, error } = useQuery({
    queryKey: ["preview", submission, offset],
    queryFn: () => (offset === 0 ? review : reviewPage(submission, offset)),
    placeholderData: keepPreviousData,
    staleTime: "static",
  });
  return (
    <>
      <Failure error={error} />
      <Diff {...page} />
      <Pager {...page} size={DIFF_PAGE} onMove={onMove} />
    </>
  );
}

interface SubmitProps extends RequestProps {
  readonly details: RequestDetails;
  readonly onChange: (details: RequestDetails) => void;
}

export function SubmitCard({ request, details, onChange }: SubmitProps): ReactNode {
  const { canSubmit, isSubmitting, isOutdated, checked } = request;
  const isIdle = canSubmit && !isSubmitting;
  const obstacle = checked?.review.isEmpty && !isOutdated ? "There is nothing to submit." : "Check the change first.";
  return (
    <Card title="Request">
      <div className="stack padded">
        <RequestFields value={details} onChange={onChange} />
        <Problems title="Not submitted" problems={problemsOf(request.submitError)} />
        <div className="row">
          <button
            type="button"
            className={canSubmit ? "primary" : undefined}
            aria-disabled={!isIdle}
            onClick={() => isIdle && request.submit(details)}
          >
            Submit for approval
          </button>
          <span className="muted" role="status">
            {isSubmitting ? "Creating the plan…" : !canSubmit && obstacle}
          </span>
        </div>
      </div>
    </Card>
  );
}

/** A request that is checked first: the server plans it without opening the plan. Only what was checked is submitted. */
import { type UseMutationResult, useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useNavigate } from "react-router";
import type { ChangeOptions } from "../../../contract/api/changes/requests.ts";
import type { PreviewReview } from "../../../contract/api/changes/views.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { api, url } from "../../api/request.ts";
import { finished } from "../../api/submissions.ts";
import { DIFF_PAGE } from "../../components/diff.tsx";
import { type RequestDetails, requestBody } from "../changes/request-fields.tsx";

export type Permissions = Pick<
  ChangeOptions,
  "managementPath" | "unmatchedLines" | "policy" | "includeDrift" | "expectLoss" | "expectGain"
>;
export type SentOptions = Permissions & RequestDetails & { readonly mode: "plan" | "preview"; readonly review?: true };

export interface Checked {
  readonly submission: string;
  /** Its first page. */
  readonly review: PreviewReview;
}

interface Asked<Subject> {
  readonly subject: Subject;
  readonly permissions: Permissions;
}

export interface CheckedRequest {
  readonly checked: Checked | undefined;
  readonly checkError: Error | null;
  readonly submitError: Error | null;
  readonly isChecking: boolean;
  readonly isSubmitting: boolean;
  /** The request has changed since the last check. */
  readonly isOutdated: boolean;
  readonly canSubmit: boolean;
  readonly permissions: Permissions;
  /** With other permissions, it keeps those. */
  readonly check: (permissions?: Permissions) => void;
  readonly submit: (details: RequestDetails) => void;
}

export function reviewPage(submission: string, offset: number): Promise<PreviewReview> {
  const query = { offset, limit: DIFF_PAGE, form: "brief" } as const;
  return api.call("GET /v1/submissions/:submission/review", { params: { submission }, query });
}

/** `subject` is compared as JSON. A permission holds only for the subject that it was given for. */
export function useCheckedRequest<Subject>(
  subject: Subject,
  send: (subject: Subject, options: SentOptions) => Promise<StartedSubmission>,
  onSubmitted?: () => void,
): CheckedRequest {
  const navigate = useNavigate();
  const [asked, setAsked] = useState<Asked<Subject>>();
  const check: UseMutationResult<Checked, Error, Asked<Subject>> = useMutation({
    mutationFn: async (each) => {
      const { submission } = await finished(
        await send(each.subject, { ...each.permissions, mode: "preview", review: true }),
      );
      return { submission, review: await reviewPage(submission, 0) };
    },
  });
  const submit: UseMutationResult<string, Error, Asked<Subject> & { readonly details: RequestDetails }> = useMutation({
    mutationFn: async (each) => {
      const view = await finished(
        await send(each.subject, { ...each.permissions, ...requestBody(each.details), mode: "plan" }),
      );
      if (view.kind === "compiled") throw new Error("The server compiled the change, but made no plan.");
      onSubmitted?.();
      return view.plan.plan;
    },
  });
  const isCurrent = asked !== undefined && JSON.stringify(asked.subject) === JSON.stringify(subject);
  const permissions = isCurrent ? asked.permissions : {};
  return {
    checked: check.data,
    checkError: check.error,
    submitError: submit.error,
    isChecking: check.isPending,
    isSubmitting: submit.isPending || submit.isSuccess,
    isOutdated: asked !== undefined && !isCurrent,
    canSubmit: isCurrent && check.data?.review.isEmpty === false,
    permissions,
    check: (given = permissions) => {
      setAsked({ subject, permissions: given });
      submit.reset();
      check.mutate({ subject, permissions: given });
    },
    submit: (details) => {
      if (isCurrent) submit.mutate({ ...asked, details }, { onSuccess: (plan) => void navigate(url`/plans/${plan}`) });
    },
  };
}

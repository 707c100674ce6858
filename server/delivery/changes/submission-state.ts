import type { SubmissionView } from "../../../contract/api/changes/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { type ChangeServiceResult, workflowId } from "../../../contract/workflows.ts";
import { readProgress } from "../../inventory/devices/import/read-progress.ts";
import { askUntil } from "../../base/long-poll.ts";
import { planOfSubmission } from "../../base/new-id.ts";
import { proposalBlockers, notChecked } from "../plans/known-blockers.ts";
import { lockWait } from "../plans/lock-waits.ts";
import { planDetail } from "../plans/plan-detail.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { failureBody, notFound } from "../../base/request-error.ts";
import { reasonMessages } from "../../../plan/review/reason.ts";

export async function waitForSubmission(
  context: RequestContext,
  submission: string,
  waitSeconds: number,
): Promise<SubmissionView> {
  const { store, temporal, closing } = context;
  const view = await askUntil(() => submissionState(context, submission), {
    done: ({ kind }) => kind !== "running",
    isDue: async () => (await store.plan(planOfSubmission(submission) ?? "")) !== undefined,
    waitSeconds,
    signal: closing,
  });
  if (view.kind !== "running") return view;
  // A plan's workflow is the child of a change workflow, except for drift and hosts.
  const change = await temporal.retrying(workflowId.changeService(submission));
  const retrying = change.length > 0 ? change : await temporal.retrying(workflowId.planAndApply(view.plan));
  const progress = await readProgress(temporal, "plan", view.plan);
  return { ...view, retrying, progress, waitsFor: await lockWait(store, workflowId.changeService(submission)) };
}

/** The plan once it is stored; until then, the state of the workflow that creates it. */
async function submissionState(context: RequestContext, submission: string): Promise<SubmissionView> {
  const { store, temporal } = context;
  const plan = planOfSubmission(submission);
  if (plan === undefined) throw notFound("unknown-submission", `invalid submission id ${submission}`);
  const stored = await store.plan(plan);
  if (stored !== undefined && stored.state !== PlanState.planning)
    return { kind: "planned", submission, plan: await planDetail(context, stored) };
  const state =
    (await temporal.state(workflowId.changeService(submission))) ??
    (await temporal.state(workflowId.planAndApply(plan)));
  if (state === undefined) throw notFound("unknown-submission", `there is no submission ${submission}`);
  if (state.kind === "running") return { kind: "running", submission, plan, retrying: [] };
  if (state.kind === "failed") {
    const { failure } = state;
    const message = failure.code === "Cancelled" ? `plan ${plan} was cancelled; nothing was changed` : failure.message;
    return { kind: "failed", submission, plan, error: failureBody({ ...failure, message }) };
  }
  // A workflow that ended without storing a plan only compiled.
  const { proposal, revision } = state.result as Partial<ChangeServiceResult>;
  if (proposal !== undefined) {
    const blockedBy = revision === undefined ? await proposalBlockers(context, proposal).catch(notChecked) : [];
    return {
      kind: "compiled",
      submission,
      proposal,
      revision,
      ...(blockedBy.length > 0 && { blockers: reasonMessages(blockedBy), blockedBy }),
    };
  }
  const message = `plan ${plan} ended before it was recorded; repeat the command`;
  return { kind: "failed", submission, plan, error: { code: "Internal", message } };
}

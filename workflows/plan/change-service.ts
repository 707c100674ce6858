/**
 * A change of desired state: compile the submission (put, removal, rollback) to a proposal, then plan it, have it
 * approved and applied by a child. Approve, retry and cancel always address that child (`plan/<id>`).
 */
import {
  ApplicationFailure,
  executeChild,
  ParentClosePolicy,
  upsertSearchAttributes,
  workflowInfo,
} from "@temporalio/workflow";
import { FailureType, type FailureDetails } from "../../contract/failure.ts";
import {
  type ChangeServiceInput,
  type ChangeServiceResult,
  DEFAULT_MAX_DEVICES,
  type PlanAndApplyInput,
  type PlanResult,
  sizeRefusal,
  workflowId,
} from "../../contract/workflows.ts";
import { DEFAULT_TIMING } from "../../contract/workflows/transaction.ts";
import { graph } from "../activity-proxies.ts";
import { planAndApply } from "./plan-and-apply.ts";
import { withLocks } from "../with-locks.ts";
import { keywordList } from "../keyword-list.ts";
import { changeSource, makePlan } from "./make-plan.ts";
import { newPlanRun } from "./plan-run.ts";
import { captionOf } from "../display/plan-details.ts";
import { named } from "../display/ui-text.ts";
import { hasPatch } from "../patches.ts";

export async function changeService(input: ChangeServiceInput): Promise<ChangeServiceResult> {
  upsertSearchAttributes({ TenurePlan: [input.plan], TenurePhase: ["compiling"] });
  const compiled = await graph.compileProposal({
    submissionId: input.submissionId,
    submission: input.submission,
    actor: input.actor,
    // A client may start a preview without options.
    agent: (input as Partial<ChangeServiceInput>).options?.agent,
    scope: input.scope,
    refusesUnpredicted: input.mode === "record" && input.options.unmatchedLines === undefined,
  });
  upsertSearchAttributes({
    TenureService: keywordList(compiled.services),
    TenureDevice: keywordList(compiled.devices),
  });
  // A put of what desired state says already may still have something to write to a device; a record of it has not, nor
  // has a rollback to what stands.
  const onlyDesired =
    input.mode === "record" || input.submission.kind === "rollback" || input.submission.kind === "revert";
  const isOver = (input.mode === "preview" && input.draft !== true) || (onlyDesired && compiled.empty);
  if (isOver) return { proposal: compiled.proposal, plan: undefined, revision: undefined };
  const source = changeSource(compiled, input.submission, input.options);
  if (input.mode === "record") {
    const request = {
      request: `record/${input.submissionId}`,
      devices: compiled.devices,
      body: compiled.body,
      keys: source.keys,
      workflowId: workflowInfo().workflowId,
      transaction: undefined,
    };
    const committed = await withLocks(request, () =>
      graph.commitRevision({
        body: compiled.body,
        key: `record/${input.submissionId}`,
        actor: input.actor,
        submission: input.submission,
        proposal: compiled.proposal,
        cause: {
          kind: "record",
          submission: input.submissionId,
          title: input.options.title,
          comment: input.options.comment,
        },
      }),
    );
    if (committed.kind === "stale")
      throw ApplicationFailure.nonRetryable(
        `desired state changed meanwhile: ${committed.reasons.join("; ")}`,
        FailureType.stale,
        { diagnostics: [], omitted: 0, reasons: committed.causes } satisfies FailureDetails,
      );
    return { proposal: compiled.proposal, plan: undefined, revision: committed.revision };
  }
  const tooLarge = sizeRefusal(input.options.policy, compiled.devices.length, input.maxDevices ?? DEFAULT_MAX_DEVICES);
  if (tooLarge !== undefined) throw ApplicationFailure.nonRetryable(tooLarge, FailureType.limitExceeded);
  const planInput: PlanAndApplyInput = {
    plan: input.plan,
    actor: input.actor,
    source: compiled.hasOptionalDevices
      ? { ...source, recompile: { submissionId: input.submissionId, scope: input.scope } }
      : source,
    follows: input.follows,
    options: input.options,
    timing: input.timing ?? DEFAULT_TIMING,
  };
  if (input.mode === "preview") {
    const { stored } = await makePlan(newPlanRun(planInput), true);
    const draft = { draft: stored.digest, draftContents: stored.contents };
    return { proposal: compiled.proposal, plan: undefined, revision: undefined, ...draft };
  }
  const { title } = captionOf({ input: planInput, stored: undefined });
  const plan: PlanResult = await executeChild(planAndApply, {
    workflowId: workflowId.planAndApply(input.plan),
    parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
    staticSummary: named(title === undefined ? `plan ${input.plan}` : `plan ${input.plan}: ${title}`).summary,
    args: [planInput],
  });
  if (hasPatch("final-phase")) upsertSearchAttributes({ TenurePhase: [plan.state] });
  return { proposal: compiled.proposal, plan, revision: plan.revision };
}

/** What puts, removals and rollbacks have in common: their options, and the workflow that they start. */
import type { SubmissionDocument } from "../../../contract/documents.ts";
import type { ChangeOptions, PlanPermissions } from "../../../contract/api/changes/requests.ts";
import { submitterScope } from "../scopes/proposal-scope.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { type PlanLink, type PlanOptions, type Submission, workflowId } from "../../../contract/workflows.ts";
import { isLinkRequest } from "../../base/identity/browser-limits.ts";
import { badRequest } from "../../base/request-error.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { newSubmission } from "../../base/new-id.ts";
import { recordTitle, refuseWriteOptions } from "./ownership-only.ts";
import { checkRollout } from "./rollout-request.ts";
import { readWindow } from "./read-window.ts";

/** A refresh passes the `window` and `stateCheck` of its plan. */
export function permissionsOf(
  request: PlanPermissions & Pick<PlanOptions, "window" | "stateCheck">,
  zone: string,
): Omit<PlanOptions, "policy" | "includeDrift"> {
  const {
    unrelated = "refuse",
    managementPath,
    unmatchedLines,
    allowDeleteUnmanaged,
    checks,
    serviceChecks,
    rollout,
  } = request;
  const { title, comment, expectLoss, expectGain } = request;
  return {
    title,
    comment,
    unrelated,
    managementPath,
    unmatchedLines,
    allowDeleteUnmanaged,
    checks,
    serviceChecks,
    checkTiming: request.checkTiming,
    stateCheck: request.noCheck ? "skip" : (request.stateCheck ?? "run"),
    expectLoss: expectLoss && [...new Set(expectLoss)].sort(),
    expectGain: expectGain && [...new Set(expectGain)].sort(),
    rollout,
    window: readWindow(request, zone, request.window),
    nextCredentials: request.nextCredentials,
  };
}

/** A change that Tenure plans again keeps the checks that were approved, even if those were none. */
export function keptStateCheck(
  { stateCheck }: Pick<PlanOptions, "stateCheck">,
  follows: PlanLink | undefined,
): Pick<PlanOptions, "stateCheck"> {
  return follows?.isAutomatic === true ? { stateCheck } : {};
}

export type ChangeContext = Pick<
  RequestContext,
  "store" | "caches" | "temporal" | "timing" | "transactionLimit" | "timeZone"
>;

export interface ChangeRequest {
  /** Tenure continues an approved change in its author's name, so their present roles do not count. */
  readonly isAutomatic?: true;
  /** Only the server sets `test`, `agent`, `revertsCredentialsOf`, `window`, `stateCheck` and `isTitleDerived`. */
  readonly change: ChangeOptions &
    Pick<PlanOptions, "test" | "agent" | "revertsCredentialsOf" | "window" | "stateCheck" | "isTitleDerived">;
  readonly actor: string;
  readonly follows?: PlanLink | undefined;
  readonly draft?: true | undefined;
  /** For a caller that has to store them before the workflow starts. */
  readonly ids?: ReturnType<typeof newSubmission>;
}

export async function startChange(
  { store, temporal, timing, transactionLimit, timeZone }: ChangeContext,
  submission: Submission,
  { isAutomatic, change, actor, follows, draft, ids = newSubmission() }: ChangeRequest,
): Promise<StartedSubmission> {
  if (change.mode === "record") refuseApplyOptions(change);
  if (
    change.test !== undefined &&
    (change.rollout !== undefined || change.checks !== undefined || change.unrelated === "allow")
  )
    throw badRequest("a device test has no rollout, health checks or --allow-unrelated");
  refuseWriteOptions(submission, change);
  const options: PlanOptions = {
    policy: change.policy ?? (change.rollout === undefined ? "all-or-nothing" : "per-device"),
    includeDrift: change.includeDrift ?? "leave",
    ...permissionsOf(change, timeZone),
    ...keptStateCheck(change, follows),
    ...((submission.kind === "revert" || submission.kind === "rollback") && { stateCheck: "way-back" }),
    revertsCredentialsOf: change.revertsCredentialsOf,
    title: change.title ?? (change.mode === "record" ? recordTitle(submission) : undefined),
    ...(change.isTitleDerived && { isTitleDerived: true }),
    ...(change.test === undefined ? {} : { test: change.test }),
    ...(change.agent === undefined ? {} : { agent: change.agent }),
  };
  await checkRollout(store, options);
  const run = workflowId.changeService(ids.submission);
  await temporal.start({
    workflow: "changeService",
    id: run,
    input: {
      submissionId: ids.submission,
      plan: ids.plan,
      submission: !isAutomatic && isLinkRequest() ? { ...submission, limitsSecretRefs: true } : submission,
      actor,
      scope: isAutomatic ? undefined : submitterScope(store, actor),
      mode: change.mode,
      options,
      timing,
      follows,
      maxDevices: transactionLimit,
      ...(draft && { draft }),
    },
    reuse: "once",
  });
  return { ...ids, run };
}

/** A preview has a review only if its plan is drafted. */
export function draftFor(review: true | undefined, { mode }: Pick<ChangeOptions, "mode">): true | undefined {
  if (review && mode !== "preview") throw badRequest("review needs the mode preview; a plan has its own review");
  return review;
}

function refuseApplyOptions(change: ChangeOptions): void {
  if ((change.checks ?? change.expectLoss ?? change.expectGain) !== undefined)
    throw badRequest("--record writes to no device, so it cannot run health checks; give them to the later plan");
  if (change.rollout !== undefined)
    throw badRequest("--record writes to no device, so it has no rollout; give its options to the later plan");
  if ((change.at ?? change.until) !== undefined)
    throw badRequest("--record changes desired state at once, so it has no window; give one to the later plan");
  if (change.nextCredentials !== undefined)
    throw badRequest("--record writes to no device, so it switches no credentials; give them to the later plan");
}

/** `allTargets` asks for a repair, also beside the `repair: false` that stands for a directory. */
export function requestedRepair(
  repair: SubmissionDocument["repair"],
  allTargets = false,
): SubmissionDocument["repair"] {
  return allTargets && repair === false ? true : repair;
}

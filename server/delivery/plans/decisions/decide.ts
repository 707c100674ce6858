/** A decision about a plan is an update of its workflow. A refusal is recorded and fails with 409. */
import type { approveRequest } from "../../../../contract/api/plans/requests.ts";
import type { ApprovalSignalView, DecisionAnswer } from "../../../../contract/api/plans/views.ts";
import type { Output } from "../../../../contract/api/schema.ts";
import { type ApplyArgs, type ApproveArgs, Message } from "../../../../contract/messages.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { scoped } from "../../../../contract/temporal/temporal-scope.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import { canonicalJson, digestOf } from "../../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { RequestError, conflict } from "../../../base/request-error.ts";
import { findPlan } from "../find-plan.ts";
import { moveWarnings } from "../moved-services.ts";
import { endOrphan, orphanText } from "./orphans.ts";
import { type DecisionSource, sourceOf } from "../../../../contract/decision-source.ts";
import { mergeInsteadOfRefresh } from "../../commits/diverged.ts";
import { waitsFor } from "../plan-views.ts";
import { isOpen, isUndecided } from "../../../../plan/lifecycle/change.ts";
import {
  automaticSuccessor,
  dueDeviceIds,
  plansBehind,
  lateDevicesOf,
  latePlansOf,
} from "../lifecycle/plan-questions.ts";
import { approvalsOf } from "../lifecycle/read-change.ts";
import { areLasting } from "../../../../plan/lifecycle/lasting-approvals.ts";
import { approverOfPlan, endFact, recordFact, factOf } from "../../../../graph/plans/plan-facts.ts";
import { judgeDecision } from "./judge-decision.ts";
import { type Refusal, refusal } from "./refusal.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { isOutOfSpace } from "../../../../graph/disk/free-space.ts";
import { exceptionNotices } from "../../calendars/schedule-views.ts";
import { rivalHoldWarning } from "../holds/rival-holds.ts";
import { readTimes } from "../../changes/read-window.ts";
import { earlierDigest } from "./change-approval.ts";
import { timesOf } from "../../../../plan/approval/requested-window.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";
import { approvalShortfall, renewApproval } from "./renewal.ts";

type Decision =
  | { readonly name: "approve"; readonly args: ApproveArgs }
  | {
      readonly name: "reject" | "withdraw" | "apply" | "cancel";
      readonly args: ApplyArgs;
      readonly isAutomatic?: true;
    };

type ApproveRequest = Output<typeof approveRequest>;
type Approver = DecisionSource & {
  readonly approver: string;
  /** The digest of the preview that the approver saw in a pull request. */
  readonly preview?: string | undefined;
};

async function approvalArgs(
  context: RequestContext,
  reviewed: PlanView,
  { digest, comment, hold, at, until, waitForDevices }: ApproveRequest,
  by: Approver,
): Promise<ApproveArgs> {
  const record = reviewed.plan;
  const requested = (await unlessPruned(readHeader(context.store, record.digest)))?.window;
  const window = readTimes({ at, until }, context.timeZone, requested && timesOf(requested).at);
  const earlier = await earlierDigest(context, reviewed, digest);
  // The workflow refuses and records any other digest.
  const isKnown = earlier !== undefined || record.digest.startsWith(digest);
  if (isKnown) await recordReview(context.store, approverOfPlan(record.plan, by.approver), earlier ?? by.preview);
  return {
    digest: isKnown ? record.digest : digest,
    approver: by.approver,
    comment,
    hold,
    ...window,
    change: true,
    waitForDevicesMs: waitForDevices,
    ...sourceOf(by),
  };
}

/** An approval covers only the drift that its approver saw. `seen` is undefined for the plan itself. */
async function recordReview(
  store: GraphStore,
  key: ReturnType<typeof approverOfPlan>,
  seen: string | undefined,
): Promise<void> {
  if ((await factOf(store, key, "ReviewedAs")) === seen) return;
  await endFact(store, key, "ReviewedAs");
  if (seen !== undefined) await recordFact(store, key, "ReviewedAs", seen);
}

/** Records no approval. That is judged like any other when its signal arrives. */
export async function issueApprovalSignal(
  context: RequestContext,
  plan: string,
  request: ApproveRequest,
  by: Approver,
): Promise<ApprovalSignalView> {
  const args = await approvalArgs(context, await findPlan(context.store, plan), request, by);
  const id = workflowId.planAndApply(plan);
  return { workflowId: scoped(context.scope, id), input: context.temporal.approvalSignal(id, args) };
}

export async function approvePlan(
  context: RequestContext,
  plan: string,
  request: ApproveRequest,
  by: Approver,
): Promise<DecisionAnswer> {
  const reviewed = await findPlan(context.store, plan);
  const args = await approvalArgs(context, reviewed, request, by);
  const due = await dueDeviceIds(context.store, reviewed);
  if (due.length > 0) return renew(context, reviewed, due, args);
  const { removing } = await moveWarnings(context.store, reviewed.plan.body);
  const reply = await decide(context, plan, { name: Message.approve, args });
  // A repeated approval gets the first reply, so the current state comes from the journal.
  const view = await findPlan(context.store, plan);
  const { approval } = view.plan;
  const state = reply.state === PlanState.waiting ? view.state : reply.state;
  const rival = state === PlanState.held ? await rivalHoldWarning(context, view) : undefined;
  const notices = [
    ...(approval?.author === "may-approve" ? [`policy ${approval.policy} lets authors approve their own plans`] : []),
    ...[...removing, ...(rival === undefined ? [] : [rival])].map((each) => `Warning: ${each}`),
    ...(state === PlanState.held ? await exceptionNotices(context.store, view) : []),
  ];
  return {
    plan,
    state,
    waitsFor: await waitsFor(context, { ...view, state }),
    notice: notices.length === 0 ? undefined : notices.join(". "),
  };
}

/** The plan's workflow has ended, and that of its change reads the journal. */
async function renew(
  context: RequestContext,
  view: PlanView,
  devices: readonly string[],
  args: ApproveArgs,
): Promise<DecisionAnswer> {
  const { plan } = view.plan;
  const refused = await renewApproval(context, view, devices, args);
  if (refused !== undefined) return refuse(context.store, plan, { name: Message.approve, args }, refused);
  return { plan, state: view.state, waitsFor: (await approvalShortfall(context, view, devices))?.message };
}

export async function decide(context: RequestContext, plan: string, decision: Decision): Promise<DecisionAnswer> {
  const { store } = context;
  const view = await findPlan(store, plan);
  const judgement = await judgeDecision(context, view, decision.name);
  if (judgement.kind === "give-up") return giveUp(context, view, decision);
  // An open plan's workflow gives that refusal itself, unless it knows the request as the repeat of an accepted one.
  if (judgement.kind === "refused" && !isWrongOpenState(view, judgement))
    return refuse(store, plan, decision, judgement);

  if (decision.name === Message.cancel && view.state === PlanState.applying) return stopRun(context, plan, decision);
  const answer = await send(context, plan, decision, decision.name === Message.cancel && isUndecided(view));
  if (await dismisses(store, view, decision))
    await recordFact(store, plan, "Cancelled", cancelText(decision, context.timeZone)).catch(unlessOutOfSpace);
  return answer;
}

/**
 * A cancelled run can still end partial or stale, and Tenure must not continue it then. That is recorded first, so
 * that a crash loses nothing. A full disk must not keep the devices from being undone.
 */
async function stopRun(context: RequestContext, plan: string, decision: Decision): Promise<DecisionAnswer> {
  const { store } = context;
  const recordStop = (): Promise<void> => recordFact(store, plan, "Stopped", cancelText(decision, context.timeZone));
  await recordStop().catch(unlessOutOfSpace);
  const answer = await send(context, plan, decision);
  // If this fails too, the caller must cancel again.
  if (areLasting(await approvalsOf(store, plan))) await recordStop();
  return answer;
}

function unlessOutOfSpace(error: unknown): void {
  if (!isOutOfSpace(error)) throw error;
}

/** Whether an accepted decision gives up a change that needed attention because it had lost its workflow. */
async function dismisses(store: GraphStore, view: PlanView, decision: Decision): Promise<boolean> {
  if (decision.name === Message.approve || decision.name === Message.apply) return false;
  if (!isUndecided(view) || decision.isAutomatic === true) return false;
  return (await factOf(store, view.plan.plan, "Interrupted")) !== undefined;
}

function isWrongOpenState(view: PlanView, { code }: Refusal): boolean {
  return code === "wrong-state" && isOpen(view);
}

function actorOf(decision: Decision): string {
  return decision.name === Message.approve ? decision.args.approver : decision.args.actor;
}

function cancelText(decision: Decision, zone: string): string {
  const { comment } = decision.args;
  return `cancelled by ${actorOf(decision)} at ${timestampText(Date.now(), zone)}${comment === undefined ? "" : `: ${comment}`}`;
}

/** Ends the change of a plan that has ended. The plan keeps its state. */
async function giveUp(context: RequestContext, view: PlanView, decision: Decision): Promise<DecisionAnswer> {
  const { store } = context;
  const { plan } = view.plan;
  // It was open when data was lost, and recovery ends it.
  if (view.state === PlanState.applied || view.state === PlanState.applying) return { plan, state: view.state };
  const late = await lateDevicesOf(store, view);
  if (areLasting(await approvalsOf(store, plan)))
    await recordFact(store, plan, "Stopped", cancelText(decision, context.timeZone));
  await recordFact(store, plan, "Cancelled", cancelText(decision, context.timeZone));
  for (const { id } of (await latePlansOf(store, view)).filter(isUndecided)) await decideIfOpen(context, id, decision);
  const notice =
    late.length === 0
      ? `The change of plan ${plan} is cancelled`
      : `${namesText(late.map(({ name }) => name))} will no longer get the change of plan ${plan}`;
  const behind = await plansBehind(store, view, late);
  const warning = `. Later changes are pending there, and may depend on it: ${namesText(behind)}`;
  return { plan, state: view.state, notice: behind.length === 0 ? notice : notice + warning };
}

/** A refusal means that the plan has moved on. */
export async function decideIfOpen(context: RequestContext, plan: string, decision: Decision): Promise<void> {
  await decide(context, plan, decision).catch((error: unknown) => {
    if (!(error instanceof RequestError) || error.status !== 409) throw error;
  });
}

/** `isUnstarted`: a cancel that ends the plan at once, in a record that names the person. */
async function send(
  context: RequestContext,
  plan: string,
  decision: Decision,
  isUnstarted = false,
): Promise<DecisionAnswer> {
  const { store, temporal } = context;
  const { name, args } = decision;
  const message: Decision =
    isUnstarted && decision.name === Message.cancel
      ? { name: Message.withdraw, args: { ...decision.args, isCancel: true } }
      : decision;
  const updateId = await updateIdOf(store, plan, message);
  const update = await temporal.update({
    id: workflowId.planAndApply(plan),
    name: message.name,
    args: message.args,
    updateId,
  });
  // It has started meanwhile.
  if (isUnstarted && update.kind === "answered" && update.answer.kind === "refused")
    return stopRun(context, plan, decision);
  switch (update.kind) {
    case "answered": {
      const { answer: reply } = update;
      if (reply.kind === "accepted") return { plan, state: reply.state };
      // The workflow records refused approvals itself.
      if (name === Message.approve) throw conflict(reply.code, reply.message, await remedyOf(store, reply.code, plan));
      return refuse(store, plan, decision, reply);
    }
    case "rejected":
      return refuse(store, plan, decision, refusal(update.code, update.message));
    case "closed": {
      const view = await findPlan(store, plan);
      const by = { actor: actorOf(decision), comment: args.comment, ...sourceOf(args) };
      const state = await endOrphan(store, view, name, by);
      if (state !== undefined) return { plan, state };
      return refuse(store, plan, decision, refusal("wrong-state", orphanText(store, view)));
    }
    case "unanswered":
      throw new RequestError(503, {
        code: "unanswered",
        message: `the decision on plan ${plan} timed out waiting for a worker; it may still be recorded`,
        remedy: "check that a worker is running (tenure status), then repeat the command; it counts only once",
      });
  }
}

async function refuse(store: GraphStore, plan: string, decision: Decision, why: Refusal): Promise<never> {
  const { code, message, remedy } = why;
  const key = `${plan}/${await updateIdOf(store, plan, decision)}`;
  const by = { actor: actorOf(decision), ...sourceOf(decision.args) };
  await store.recordRefusal({ plan, what: decision.name, ...by, code, message, key });
  throw conflict(code, message, remedy ?? (await remedyOf(store, code, plan)));
}

/** Ends an update id. An open workflow of 0.30 may hold a reply in clear text under the id without it. */
const ENCRYPTED_REPLY_SUFFIX = "-2";

/**
 * A repeat after a lost reply must be the same update, so the id derives from the content, whatever address it comes
 * from. It also counts the refusals, because Temporal gives the same reply to an update id for ever.
 */
async function updateIdOf(store: GraphStore, plan: string, { name, args }: Decision): Promise<string> {
  const earlier = (await store.approvals(plan)).filter(
    (entry) => entry.kind === "refusal" && entry.what === name,
  ).length;
  const digest = digestOf(canonicalJson({ plan, name, args: { ...args, credential: undefined, address: undefined } }));
  return `${name}-${digest.slice(0, 32)}-${earlier}${ENCRYPTED_REPLY_SUFFIX}`;
}

async function remedyOf(store: GraphStore, code: string, plan: string): Promise<string | undefined> {
  if (code === "wrong-digest") return `review the plan and its digest: tenure plan show ${plan}`;
  const successor = await automaticSuccessor(store, await findPlan(store, plan));
  if (successor !== undefined) return `its change continues as plan ${successor}: tenure plan show ${successor}`;
  if (code !== "stale") return (await store.plan(plan))?.plan.isProcedure ? `tenure plan show ${plan}` : undefined;
  const merge = await mergeInsteadOfRefresh(store, await findPlan(store, plan));
  return merge === undefined ? `tenure plan refresh ${plan}` : `to ${merge.purpose}: ${merge.command}`;
}

/** Submissions that are still being compiled or planned. The journal has no plan for them, so Temporal is asked. */
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import type { UnrecordedPlan } from "../../../contract/api/system/views.ts";
import { type DecisionArgs, Message } from "../../../contract/messages.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { type ChangeServiceResult, workflowId } from "../../../contract/workflows.ts";
import type { RunOrigin } from "../../../runtime/temporal/temporal-port.ts";
import { inGroups } from "../../base/in-groups.ts";
import { askUntil } from "../../base/long-poll.ts";
import { newRunId, planOfSubmission, submissionOfPlan } from "../../base/new-id.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError, conflict } from "../../base/request-error.ts";

/** A cancel reaches a wait for locks with its next heartbeat, within five seconds. */
const CANCEL_WAIT_SECONDS = 15;

type Sources = Pick<RequestContext, "store" | "temporal">;

interface Planner extends RunOrigin {
  /** The id of the outermost workflow. */
  readonly workflow: string;
  readonly submission: string;
}

/** Oldest first. Empty while Temporal does not answer, which has an alert of its own. */
export async function unrecordedPlans(context: Sources): Promise<readonly UnrecordedPlan[]> {
  const ids = (await context.temporal.planningWorkflows()).map((id) => id.slice(id.indexOf("/") + 1));
  const plans = new Set(ids.map((id) => planOfSubmission(id) ?? id));
  const found = await inGroups([...plans], async (plan) => {
    const planner = await plannerOf(context, plan).catch(() => undefined);
    if (planner === undefined) return [];
    const { submission, actor, title, since } = planner;
    return [{ plan, submission, actor, title, since }];
  });
  return found.flat().sort((a, b) => Date.parse(a.since) - Date.parse(b.since));
}

/** Undefined if the plan is recorded, nothing works on it, or it is the step of a procedure. */
export async function plannerOf({ store, temporal }: Sources, plan: string): Promise<Planner | undefined> {
  const submission = submissionOfPlan(plan);
  if (submission === undefined || (await store.plan(plan)) !== undefined) return undefined;
  const outermostFirst = [
    workflowId.changeService(submission),
    workflowId.planAndApply(plan),
    workflowId.previewProcedure(plan),
  ];
  for (const workflow of outermostFirst) {
    const origin = await temporal.origin(workflow);
    if (origin !== undefined) return { ...origin, workflow, submission };
  }
  return undefined;
}

/**
 * Undefined if there is no such submission, or its plan is recorded by now. A plan that is reading its devices ends as
 * cancelled when it has read them: terminating its workflow could leave a recorded plan without one.
 */
export async function cancelUnrecorded(
  context: RequestContext,
  plan: string,
  args: DecisionArgs,
): Promise<DecisionAnswer | undefined> {
  const { temporal } = context;
  const planner = await plannerOf(context, plan);
  if (planner === undefined) return undefined;
  const id = workflowId.planAndApply(plan);
  const update = await temporal.update({ id, name: Message.cancel, updateId: newRunId("cancel"), args });
  const reply = update.kind === "answered" ? update.answer : update;
  if (reply.kind === "refused" || reply.kind === "rejected") throw conflict(reply.code, reply.message);
  if (reply.kind === "accepted") return { plan, state: reply.state };
  // If the plan's workflow starts meanwhile, its parent passes this on.
  await temporal.cancel(planner.workflow);
  if (planner.workflow === workflowId.changeService(planner.submission)) await awaitCancel(context, plan, planner);
  const recorded = await context.store.plan(plan);
  if (recorded === undefined) return { plan, state: PlanState.planning };
  return recorded.state === PlanState.cancelled ? { plan, state: recorded.state } : undefined;
}

/** A `--record` that has its locks commits in spite of a cancel, so only its end shows whether the cancel came in time. */
async function awaitCancel(
  { store, temporal, closing }: RequestContext,
  plan: string,
  { workflow }: Planner,
): Promise<void> {
  const hasPlan = async (): Promise<boolean> =>
    (await store.plan(plan)) !== undefined || (await temporal.origin(workflowId.planAndApply(plan))) !== undefined;
  const run = await askUntil(async () => ((await hasPlan()) ? undefined : temporal.state(workflow)), {
    done: (state) => state?.kind !== "running",
    waitSeconds: CANCEL_WAIT_SECONDS,
    signal: closing,
  });
  if (run?.kind === "running")
    throw new RequestError(503, {
      code: "unanswered",
      message: `the cancel of ${plan} was sent, but the request has not ended; with --record it may still be recorded`,
      remedy: "wait until tenure status no longer lists it, then check tenure history",
    });
  const revision = run?.kind === "completed" ? (run.result as ChangeServiceResult).revision : undefined;
  if (revision !== undefined)
    throw conflict("wrong-state", `too late to cancel ${plan}: it was recorded as revision ${String(revision)}`);
}

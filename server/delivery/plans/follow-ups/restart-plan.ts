/** Starts the workflow of an ended plan again. It reuses the plan's workflow id, so cancel and progress find it. */
import { type PlanRetry, type PlanSource, workflowId } from "../../../../contract/workflows.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { askUntil } from "../../../base/long-poll.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { RequestError, conflict, failureBody } from "../../../base/request-error.ts";
import { findPlan } from "../find-plan.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";

const START_SECONDS = 20;

/** There is at most one retry at a time. Returns when the plan is reopened. */
export async function restartPlan(
  context: RequestContext,
  view: PlanView,
  retry: PlanRetry,
  source: PlanSource,
): Promise<void> {
  const { store, temporal, timing, closing } = context;
  const { plan, author } = view.plan;
  const id = workflowId.planAndApply(plan);
  const { options } = await planContents(store, view.plan);
  // The previous run journals its end a moment before it closes.
  await askUntil(() => temporal.state(id), { done: (run) => run?.kind !== "running", waitSeconds: 5, signal: closing });
  const input = { plan, actor: author, source, options, timing, retry };
  const started = await temporal.start({ workflow: "planAndApply", id, input, reuse: "after-close" });
  if (started.kind === "already-started")
    throw conflict("wrong-state", `plan ${plan} is still running`, `tenure plan watch ${plan}`);
  await untilReopened(context, view);
}

/** So that a caller who then watches the plan does not see the end of the previous attempt. */
async function untilReopened(
  { store, temporal, closing }: RequestContext,
  { plan: { plan }, changed }: PlanView,
): Promise<void> {
  const isReopened = async (): Promise<boolean> => {
    const run = await temporal.state(workflowId.planAndApply(plan));
    if (run?.kind === "failed") throw new RequestError(409, failureBody(run.failure));
    return (await findPlan(store, plan)).changed !== changed;
  };
  if (await askUntil(isReopened, { done: Boolean, waitSeconds: START_SECONDS, signal: closing })) return;
  throw new RequestError(503, {
    code: "unanswered",
    message: `the retry of plan ${plan} is queued, but no worker has taken it yet`,
    remedy: "tenure status",
  });
}

import type { retryRequest } from "../../../contract/api/plans/requests.ts";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import type { Output } from "../../../contract/api/schema.ts";
import type { List } from "../../../contract/list.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { type PlanRetry, type PlanSource, workflowId } from "../../../contract/workflows.ts";
import { storeList } from "../../../graph/documents/stored-list.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { findDevices } from "../../devices/find-device.ts";
import { askUntil } from "../../long-poll.ts";
import { newRunId } from "../../new-id.ts";
import type { RequestContext } from "../../request-context.ts";
import { RequestError, conflict, failureBody } from "../../request-error.ts";
import { findPlan } from "../find-plan.ts";
import { driftSource } from "../start-plan.ts";
import { planContents } from "../stored-plan.ts";
import { retryScope } from "./retry-scope.ts";

const START_SECONDS = 20;

export async function retryPlan(
  context: RequestContext,
  plan: string,
  request: Output<typeof retryRequest>,
  actor: string,
): Promise<DecisionAnswer> {
  const { store } = context;
  const retry = { id: newRunId("retry"), actor, waitForDevicesMs: request.waitForDevices };
  const view = await findPlan(store, plan);
  const named = request.devices.length === 0 ? [] : (await findDevices(store, request.devices)).map(({ id }) => id);
  const scope = await retryScope(store, view, named);
  if (scope.kind === "refused") {
    const { code, message, remedy } = scope;
    await store.recordRefusal({ plan, what: "retry", actor, code, message, key: `${plan}/${retry.id}` });
    throw conflict(code, message, remedy);
  }
  await startRetry(context, view, { retry, devices: await storeList(store, scope.devices) });
  await untilReopened(context, view);
  const isWidened = named.length > 0 && scope.devices.length > new Set(named).size;
  const notice = isWidened ? `plan ${plan} is all-or-nothing, so all its devices are retried` : undefined;
  return { plan, state: PlanState.applying, notice };
}

/** A retry reuses the plan's workflow id, so there is at most one at a time, and cancel and progress find it. */
async function startRetry(
  { store, temporal, timing, closing }: RequestContext,
  { plan: record }: PlanView,
  { retry, devices }: { readonly retry: PlanRetry; readonly devices: List<string> },
): Promise<void> {
  const { plan, author, proposal, body } = record;
  const id = workflowId.planAndApply(plan);
  const { options, paths } = await planContents(store, record);
  const source: PlanSource =
    proposal === undefined
      ? driftSource(record.direction, devices, paths)
      : { kind: "change", proposal, body, devices, keys: [] };
  // The previous run journals its end a moment before it closes.
  await askUntil(() => temporal.state(id), { done: (run) => run?.kind !== "running", waitSeconds: 5, signal: closing });
  const input = { plan, actor: author, source, options, timing, retry };
  const started = await temporal.start({ workflow: "planAndApply", id, input, reuse: "after-close" });
  if (started.kind === "already-started")
    throw conflict("wrong-state", `plan ${plan} is still running`, `tenure plan watch ${plan}`);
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

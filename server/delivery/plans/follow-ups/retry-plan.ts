import type { retryRequest } from "../../../../contract/api/plans/requests.ts";
import type { DecisionAnswer } from "../../../../contract/api/plans/views.ts";
import type { Output } from "../../../../contract/api/schema.ts";
import type { List } from "../../../../contract/list.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { type PlanSource, workflowId } from "../../../../contract/workflows.ts";
import { storeList } from "../../../../graph/documents/stored-list.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { findDevices } from "../../../inventory/devices/find-device.ts";
import { newRunId } from "../../../base/new-id.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { conflict } from "../../../base/request-error.ts";
import { findPlan } from "../find-plan.ts";
import { driftSource } from "../start-plan.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { continueProcedure } from "../../procedures/continue-procedure.ts";
import { restartPlan } from "./restart-plan.ts";
import { continuesProcedure, judgeRetry } from "./retry-scope.ts";
import { CHANGE_SIGNAL } from "../../../../contract/activities/change.ts";
import { firstPlanOf } from "../lifecycle/read-change.ts";

export async function retryPlan(
  context: RequestContext,
  plan: string,
  request: Output<typeof retryRequest>,
  actor: string,
): Promise<DecisionAnswer> {
  const { store } = context;
  const retry = { id: newRunId("retry"), actor, waitForDevicesMs: request.waitForDevices };
  const view = await findPlan(store, plan);
  if (continuesProcedure(view) && request.devices.length === 0) return continueProcedure(context, plan, { actor });
  const named = request.devices.length === 0 ? [] : (await findDevices(store, request.devices)).map(({ id }) => id);
  const scope = await judgeRetry(context, view, named);
  if (scope.kind === "refused") {
    const { code, message, remedy } = scope;
    await store.recordRefusal({ plan, what: "retry", actor, code, message, key: `${plan}/${retry.id}` });
    throw conflict(code, message, remedy);
  }
  if (scope.kind === "late") return tryLateDevices(context, view, scope.devices);
  await restartPlan(context, view, retry, await retrySource(store, view, await storeList(store, scope.devices)));
  const isWidened = named.length > 0 && scope.devices.length > new Set(named).size;
  const notice = isWidened ? `plan ${plan} is all-or-nothing, so all its devices are retried` : undefined;
  return { plan, state: PlanState.applying, notice };
}

/** The workflow of the change tries them now, instead of in its next round. */
async function tryLateDevices(
  context: RequestContext,
  view: PlanView,
  ids: readonly string[],
): Promise<DecisionAnswer> {
  for (const id of ids) context.retryTimes.set(id, Date.now());
  const change = firstPlanOf(await context.store.planIndex(), view).plan.plan;
  await context.temporal.signal(workflowId.deliverChange(change), CHANGE_SIGNAL);
  return { plan: view.plan.plan, state: view.state };
}

export async function retrySource(store: GraphStore, { plan }: PlanView, devices: List<string>): Promise<PlanSource> {
  const { proposal, body } = plan;
  if (proposal !== undefined) return { kind: "change", proposal, body, devices, keys: [] };
  return driftSource(plan.direction, devices, (await planContents(store, plan)).paths);
}

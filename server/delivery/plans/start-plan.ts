import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { CreatePlanRequest } from "../../../contract/api/plans/requests.ts";
import type { List } from "../../../contract/list.ts";
import type { PlanDirection } from "../../../contract/plan-state.ts";
import { type PlanAndApplyInput, type PlanSource, sizeRefusal, workflowId } from "../../../contract/workflows.ts";
import { storeList } from "../../../graph/documents/stored-list.ts";
import { permissionsOf } from "../changes/start-change.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { newSubmission } from "../../base/new-id.ts";
import { badRequest } from "../../base/request-error.ts";
import { checkRollout } from "../changes/rollout-request.ts";

export async function startDriftPlan(
  context: RequestContext,
  request: CreatePlanRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { direction, policy, paths = [], devices = [], all = false } = request;
  if (all === devices.length > 0) throw badRequest('give either "devices", or "all": true for the whole network');
  if (direction === "accept" && policy === "per-device")
    throw badRequest("--direction accept cannot be combined with --policy per-device");
  const ids = (await findDevices(context.store, devices)).map(({ id }) => id);
  return startPlan(context, {
    actor,
    source: driftSource(direction, await storeList(context.store, ids), [...paths].sort()),
    options: { policy: policy ?? "per-device", includeDrift: "leave", ...permissionsOf(request, context.timeZone) },
  });
}

export function driftSource(direction: PlanDirection, devices: List<string>, paths: readonly string[]): PlanSource {
  return { kind: "drift", direction: direction === "accept" ? "accept" : "enforce", devices, paths };
}

/** Starts a plan that needs no proposal: against drift, or for a host. */
export async function startPlan(
  { store, temporal, timing, transactionLimit }: RequestContext,
  request: Pick<PlanAndApplyInput, "actor" | "source" | "options" | "follows">,
): Promise<StartedSubmission> {
  const { source, options } = request;
  const accepts = source.kind === "drift" && source.direction === "accept";
  if (accepts && options.unrelated === "allow")
    throw badRequest("--direction accept cannot be combined with --allow-unrelated");
  if (accepts && options.checks !== undefined)
    throw badRequest("accepting drift writes to no device, so it cannot run health checks");
  if (accepts && options.rollout !== undefined)
    throw badRequest("accepting drift writes to no device, so it has no rollout");
  await checkRollout(store, options);
  const tooLarge = sizeRefusal(accepts ? "all-or-nothing" : options.policy, source.devices.length, transactionLimit);
  if (tooLarge !== undefined) throw badRequest(tooLarge);
  const ids = newSubmission();
  const run = workflowId.planAndApply(ids.plan);
  await temporal.start({
    workflow: "planAndApply",
    id: run,
    input: { plan: ids.plan, ...request, timing },
    reuse: "once",
  });
  return { ...ids, run };
}

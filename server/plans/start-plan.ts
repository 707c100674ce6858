import type { StartedSubmission } from "../../contract/api/common.ts";
import { type PlanAndApplyInput, sizeRefusal, workflowId } from "../../contract/workflows.ts";
import type { RequestContext } from "../request-context.ts";
import { newSubmission } from "../new-id.ts";
import { badRequest } from "../request-error.ts";
import { checkRollout } from "../changes/rollout-request.ts";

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

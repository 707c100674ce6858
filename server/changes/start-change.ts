/** What puts, removals and rollbacks have in common: their options, and the workflow that they start. */
import { z } from "zod";
import type { ChangeOptions, PlanPermissions } from "../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { type PlanLink, type PlanOptions, type Submission, workflowId } from "../../contract/workflows.ts";
import { checkListSchema } from "../../services/health/check-spec.ts";
import { badRequest } from "../request-error.ts";
import type { RequestContext } from "../request-context.ts";
import { newSubmission } from "../new-id.ts";
import { checkRollout, rolloutSchema } from "./rollout-request.ts";

/** The members of a request that are `PlanPermissions`. */
export const permissionsShape = {
  title: z.string().trim().min(1).max(120).optional(),
  comment: z.string().trim().min(1).max(1000).optional(),
  unrelated: z.enum(["refuse", "allow"]).optional(),
  managementPath: z.literal("allow").optional(),
  allowDeleteUnmanaged: z.array(z.string().min(1)).max(200).optional(),
  rollout: rolloutSchema.optional(),
  checks: checkListSchema.optional(),
  serviceChecks: z.enum(["run", "skip"]).optional(),
};

export function permissionsOf(request: PlanPermissions): Omit<PlanOptions, "policy" | "includeDrift"> {
  const { unrelated = "refuse", managementPath, allowDeleteUnmanaged, checks, serviceChecks, rollout } = request;
  const { title, comment } = request;
  return { title, comment, unrelated, managementPath, allowDeleteUnmanaged, checks, serviceChecks, rollout };
}

/** The members of a request that are `ChangeOptions`. */
export const changeOptionsShape = {
  mode: z.enum(["plan", "preview", "record"]),
  policy: z.enum(["all-or-nothing", "per-device"]).optional(),
  includeDrift: z.enum(["include", "leave"]).optional(),
  ...permissionsShape,
};

export type ChangeContext = Pick<RequestContext, "store" | "temporal" | "timing" | "transactionLimit">;

export async function startChange(
  { store, temporal, timing, transactionLimit }: ChangeContext,
  submission: Submission,
  { change, actor, follows }: { readonly change: ChangeOptions; readonly actor: string; readonly follows?: PlanLink },
): Promise<StartedSubmission> {
  if (change.mode === "record" && change.checks !== undefined)
    throw badRequest("--record writes to no device, so it cannot run health checks; give them to the later plan");
  if (change.mode === "record" && change.rollout !== undefined)
    throw badRequest("--record writes to no device, so it has no rollout; give its options to the later plan");
  if (
    change.test !== undefined &&
    (change.rollout !== undefined || change.checks !== undefined || change.unrelated === "allow")
  )
    throw badRequest("a device test has no rollout, health checks or --allow-unrelated");
  const options: PlanOptions = {
    policy: change.policy ?? (change.rollout === undefined ? "all-or-nothing" : "per-device"),
    includeDrift: change.includeDrift ?? "leave",
    ...permissionsOf(change),
    ...(change.test === undefined ? {} : { test: change.test }),
  };
  await checkRollout(store, options);
  const ids = newSubmission();
  const run = workflowId.changeService(ids.submission);
  await temporal.start({
    workflow: "changeService",
    id: run,
    input: {
      submissionId: ids.submission,
      plan: ids.plan,
      submission,
      actor,
      mode: change.mode,
      options,
      timing,
      follows,
      maxDevices: transactionLimit,
    },
    reuse: "once",
  });
  return { ...ids, run };
}

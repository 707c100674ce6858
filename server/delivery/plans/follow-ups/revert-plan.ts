import type { ChangeOptions, PlanPermissions } from "../../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../../contract/api/common.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { openedAt } from "../../../../graph/plans/plan-view.ts";
import { isStoreError } from "../../../../graph/store-error.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { startChange } from "../../changes/start-change.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { RequestError, badRequest, conflict } from "../../../base/request-error.ts";
import { findPlan } from "../find-plan.ts";
import { committedRevision, isOnlyOnDevices, planContents } from "../../../base/stored/stored-plan.ts";
import type { PlanOptions } from "../../../../contract/workflows.ts";
import { switchesCredentials } from "../planning/next-credentials.ts";
import type { Caller } from "../../../base/identity/caller.ts";
import { requireCredentialsRight } from "../../../base/identity/restricted-fields.ts";
import { followProcedure, procedureOptions } from "../../procedures/start-procedure.ts";

export async function revertPlan(
  context: RequestContext,
  plan: string,
  change: ChangeOptions,
  { actor, caller }: { readonly actor: string; readonly caller: Caller },
): Promise<StartedSubmission> {
  const view = await findPlan(context.store, plan);
  const refusal = await revertRefusal(context.store, view);
  if (refusal !== undefined) throw refusal;
  const { policy } = view.plan;
  const { options } = await planContents(context.store, view.plan);
  const link = { kind: "revert", plan } as const;
  if (view.plan.isProcedure) {
    refuseChangeOptions(change);
    const inherits = procedureOptions({ ...change, ...inherited(options, change) }, context.timeZone);
    return followProcedure(context, view, { actor, options: inherits, follows: link });
  }
  const hasSwitched = switchesCredentials(options);
  if (hasSwitched) requireCredentialsRight(caller, "reverting a plan that switched credentials");
  return startChange(context, link, {
    change: {
      policy: change.rollout === undefined ? policy : "per-device",
      ...change,
      ...inherited(options, change),
      revertsCredentialsOf: hasSwitched ? plan : undefined,
    },
    actor,
    follows: link,
  });
}

function refuseChangeOptions({ mode, policy, includeDrift }: ChangeOptions): void {
  if (mode === "plan" && policy !== "per-device" && includeDrift !== "include") return;
  throw badRequest(
    "the revert of a procedure is a procedure, so it has no --preview, --record, --policy or --include-drift",
  );
}

/** What the plan was allowed to do, its revert may do too. Checks and a rollout describe the way forward only. */
function inherited(earlier: PlanOptions, change: ChangeOptions): PlanPermissions {
  if (change.mode === "record") return {};
  const unmanaged = new Set([...(earlier.allowDeleteUnmanaged ?? []), ...(change.allowDeleteUnmanaged ?? [])]);
  return {
    unrelated: change.unrelated ?? earlier.unrelated,
    managementPath: change.managementPath ?? earlier.managementPath,
    unmatchedLines: change.unmatchedLines ?? earlier.unmatchedLines,
    serviceChecks: change.serviceChecks ?? earlier.serviceChecks,
    allowDeleteUnmanaged: unmanaged.size === 0 ? undefined : [...unmanaged],
  };
}

export async function revertRefusal(store: GraphStore, view: PlanView): Promise<RequestError | undefined> {
  const { plan: record, state } = view;
  const { plan, direction } = record;
  if (direction === "export")
    return conflict(
      "wrong-state",
      `plan ${plan} exported a host's goal file`,
      "tenure site put, with the earlier site model",
    );
  if (state !== PlanState.applied && state !== PlanState.partial)
    return conflict("wrong-state", `plan ${plan} is ${state}; only an applied or partial plan can be reverted`);
  if (await isPrunedBefore(store, view))
    return new RequestError(410, {
      code: "pruned",
      message: `cannot revert plan ${plan}: the desired state before it was pruned`,
      remedy: `see its changes with tenure plan show ${plan}, and undo them with a new put or edit`,
    });
  if (await isOnlyOnDevices(store, view))
    return conflict(
      "wrong-state",
      `the change of plan ${plan} is on devices, but not in desired state`,
      "undo it as drift: tenure plan create --device DEVICE --direction enforce",
    );
  if ((await planContents(store, record)).submission?.kind !== "decommission") return undefined;
  return conflict(
    "wrong-state",
    `plan ${plan} decommissioned devices and cannot be reverted`,
    "add and import the devices again, then put their services",
  );
}

/** A revert needs the revision that the plan changed. */
async function isPrunedBefore(store: GraphStore, view: PlanView): Promise<boolean> {
  const pruned = await store.prunedAt();
  if (pruned === undefined) return false;
  const revision = await committedRevision(store, view);
  if (revision !== undefined) return revision <= pruned.revision;
  try {
    await store.revisionBefore(openedAt(view));
    return false;
  } catch (error) {
    if (isStoreError(error, "pruned")) return true;
    throw error;
  }
}

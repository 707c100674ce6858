/** Which devices a retry of a plan covers, or why there can be none. */
import { PlanState } from "../../../../contract/plan-state.ts";
import { hasExpired } from "../../../../plan/approval/approval-window.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import {
  appliedDevices,
  committedRevision,
  isOnlyOnDevices,
  planContents,
  planWindow,
} from "../../../base/stored/stored-plan.ts";
import { supersededText } from "../../commits/superseded.ts";
import { lacksApprovals } from "../../transactions/fence.ts";
import { storedRollout } from "../../transactions/rollout/stored-rollout.ts";
import type { Rollout } from "../../../../plan/rollout/rollout.ts";
import { type Refusal, refusal } from "../decisions/refusal.ts";
import { mayStart } from "../start-gate.ts";
import type { GoalContext } from "../staleness/changed-goals.ts";
import { isWindowLost } from "../../../../contract/lost-window.ts";
import { lastingQuarantine } from "../../../inventory/transactions/quarantined.ts";
import { catchesUp } from "../../../../plan/lifecycle/late-devices.ts";
import { lateDevicesOf } from "../lifecycle/plan-questions.ts";
import { approvalsOf } from "../lifecycle/read-change.ts";

/** `late`: the plan has no operations for these devices. They catch up with plans of their own. */
export type RetryScope = { readonly kind: "devices" | "late"; readonly devices: readonly string[] } | Refusal;

/** A retry of a stopped procedure continues it. It must not confirm the step at which a running one waits. */
export function continuesProcedure({ plan, state }: PlanView): boolean {
  return plan.isProcedure === true && state !== PlanState.applying;
}

/** `named` holds device ids; none means every device that failed. */
export async function judgeRetry(context: GoalContext, view: PlanView, named: readonly string[]): Promise<RetryScope> {
  // A renewed approval covers the plans of late devices, and not another run of this one.
  const isRenewed = (await approvalsOf(context.store, view.plan.plan)).some(({ isRenewal }) => isRenewal);
  const late = isRenewed ? await lateScope(context.store, view, named) : undefined;
  if (late !== undefined) return late;
  const scope = await retryScope(context.store, view, named);
  if (scope.kind === "refused") return (await lateScope(context.store, view, named)) ?? scope;
  const start = await mayStart(context, view, { trigger: "retry", only: scope.devices });
  if (start.kind === "start") return scope;
  // A plan that has started cannot be held again.
  const { code, message, remedy } = start.reason;
  const inWindow = `retry it in a window, or run: tenure plan refresh ${view.plan.plan}`;
  return refusal(code, message, isWindowLost(start.reason) ? inWindow : remedy);
}

async function lateScope(store: GraphStore, view: PlanView, named: readonly string[]): Promise<RetryScope | undefined> {
  const late = (await lateDevicesOf(store, view)).filter(catchesUp).map(({ id }) => id);
  if (late.length === 0 || named.some((id) => !late.includes(id))) return undefined;
  return { kind: "late", devices: named.length === 0 ? late : named };
}

async function retryScope(store: GraphStore, view: PlanView, named: readonly string[]): Promise<RetryScope> {
  const { plan } = view.plan;
  const refresh = `tenure plan refresh ${plan}`;
  const procedure = view.plan.isProcedure ? plan : view.plan.step?.procedure;
  if (procedure !== undefined)
    return refusal(
      "wrong-state",
      `the steps of procedure ${procedure} run only in order`,
      `tenure plan continue ${procedure}`,
    );
  if (view.state !== PlanState.aborted && view.state !== PlanState.partial) {
    const isOutdated = view.state === PlanState.stale || view.state === PlanState.expired;
    return refusal(
      view.state === PlanState.stale ? "stale" : "wrong-state",
      `plan ${plan} is ${view.state}; only an aborted or partial plan can be retried`,
      isOutdated ? refresh : `tenure plan show ${plan}`,
    );
  }
  const end = (await store.planIndex()).endOf(view.plan);
  if (end !== undefined) return refusal("wrong-state", `the change of plan ${plan} is ${end.status}`, refresh);
  const superseded = supersededText(store, view);
  if (superseded !== undefined) return refusal("superseded", superseded, "tenure plan list");
  if (hasExpired(await planWindow(store, plan), Date.now()))
    return refusal("expired", `the approval of plan ${plan} has expired`, refresh);

  const { sections } = await planContents(store, view.plan);
  const applied = await appliedDevices(store, plan);
  const isWhole = await isRetriedWhole(store, view);
  const planned =
    view.plan.operations === 0 && view.plan.body === undefined ? [] : sections.map(({ device }) => device);
  const failed = planned.filter((device) => isWhole || !applied.has(device));
  const open = new Set(failed);
  const other = named.find((device) => !open.has(device));
  if (other !== undefined) {
    const what = applied.has(other) ? "is already applied to" : "has no changes planned for";
    return refusal("wrong-device", `plan ${plan} ${what} ${await nameOf(store, other)}`, `tenure plan show ${plan}`);
  }
  if (failed.length === 0) return refusal("wrong-state", `plan ${plan} has no planned changes left to retry`, refresh);
  if (lacksApprovals(view, await store.approvals(plan)))
    return refusal("wrong-state", `plan ${plan} lacks approvals, because stored data was lost`, refresh);
  if (isWhole && (await isOnlyOnDevices(store, view)))
    return refusal("wrong-state", `the change of plan ${plan} is on devices, but not in desired state`, refresh);
  const devices = isWhole || named.length === 0 ? failed : [...new Set(named)];
  const rollout = await storedRollout(store, view.plan);
  const canary = rollout?.canary === true ? skippedCanary(rollout, applied, devices) : undefined;
  if (canary !== undefined)
    return refusal(
      "wrong-device",
      `canary ${await nameOf(store, canary)} must be applied before other devices`,
      `retry it first, or choose another: ${refresh} --canary DEVICE`,
    );
  return (await blockedDevice(store, devices, refresh)) ?? { kind: "devices", devices };
}

function skippedCanary(
  { batches: [canaries = []] }: Rollout,
  applied: ReadonlySet<string>,
  retried: readonly string[],
): string | undefined {
  if (retried.every((device) => canaries.includes(device))) return undefined;
  return canaries.find((device) => !applied.has(device) && !retried.includes(device));
}

/** An all-or-nothing plan stays all-or-nothing until one of its attempts is decided confirm. */
async function isRetriedWhole(store: GraphStore, view: PlanView): Promise<boolean> {
  if (view.plan.policy === "per-device") return false;
  if (view.plan.body !== undefined) return (await committedRevision(store, view)) === undefined;
  return view.state === PlanState.aborted || (await appliedDevices(store, view.plan.plan)).size === 0;
}

async function blockedDevice(
  store: GraphStore,
  devices: readonly string[],
  refresh: string,
): Promise<Refusal | undefined> {
  for (const id of devices) {
    const { name = id, state = "removed" } = (await store.device(id)) ?? {};
    if (state === "removed") return refusal("wrong-device", `${name} was removed after the plan was made`, refresh);
    const quarantine = await lastingQuarantine(store, id);
    if (quarantine !== undefined)
      return refusal("quarantined", `${name} is quarantined: ${quarantine}`, `tenure device resolve ${name}`);
  }
  return undefined;
}

async function nameOf(store: GraphStore, id: string): Promise<string> {
  return (await store.device(id))?.name ?? id;
}

/** The commands that continue a plan which failed or is stale. */
import type { NextCommand, PlanDetail, PlanSummary } from "../../../../contract/api/plans/views.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { ownershipMode } from "../../changes/ownership-only.ts";
import { supersededText } from "../../commits/superseded.ts";
import { isOnlyOnDevices, planContents } from "../../../base/stored/stored-plan.ts";
import { canPlanAsShown } from "./as-shown.ts";
import { judgeRetry } from "./retry-scope.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { mergeInsteadOfRefresh } from "../../commits/diverged.ts";
import { procedureCommands } from "../../procedures/continue-procedure.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { approvalShortfall } from "../decisions/renewal.ts";
import { dueDeviceIds } from "../lifecycle/plan-questions.ts";

type PlanFacts = Pick<PlanDetail, "outcomes" | "staleBecause" | "revision"> & Pick<PlanSummary, "change">;

const UNSENT: readonly PlanState[] = [PlanState.stale, PlanState.expired, PlanState.failed, PlanState.aborted];

export async function nextCommands(
  context: ServerContext,
  view: PlanView,
  facts: PlanFacts,
): Promise<readonly NextCommand[] | undefined> {
  const { store } = context;
  if (supersededText(store, view) !== undefined) return undefined;
  const { isProcedure, step } = view.plan;
  if (step !== undefined) return [{ purpose: "see its procedure", command: `tenure plan show ${step.procedure}` }];
  const ofProcedure = isProcedure ? await procedureCommands(store, view) : undefined;
  if (ofProcedure !== undefined) return ofProcedure.length === 0 ? undefined : ofProcedure;
  const current = facts.change?.plan ?? view.plan.plan;
  if (
    current !== view.plan.plan &&
    [...UNSENT, PlanState.cancelled].includes(view.state) &&
    view.plan.lateDevice === undefined
  )
    return [{ purpose: "see the plan in which the change continues", command: `tenure plan show ${current}` }];
  if ((await store.planIndex()).endOf(view.plan) !== undefined) return undefined;
  const renewal = facts.change?.status === "needs-approval" ? await renewalCommands(context, view) : undefined;
  if (renewal !== undefined) return renewal;
  const isUnsent = UNSENT.includes(view.state) || facts.staleBecause !== undefined;
  const merge = isUnsent ? await mergeInsteadOfRefresh(store, view) : undefined;
  if (merge !== undefined) return [merge];
  const { plan } = view.plan;
  const refresh = { purpose: "plan again", command: `tenure plan refresh ${plan}` };
  if (view.state === PlanState.stale || facts.staleBecause !== undefined) return [refresh];
  if (view.state === PlanState.expired || view.state === PlanState.failed) return [refresh];
  if (view.state !== PlanState.aborted && view.state !== PlanState.partial) return undefined;
  // A refresh would end the catch-up.
  if (facts.change?.status === "pending" && facts.change.plan === plan)
    return [
      { purpose: "try the remaining devices now", command: `tenure plan retry ${plan}` },
      { purpose: "stop trying", command: `tenure plan cancel ${plan}` },
      { purpose: "undo it", command: `tenure plan revert ${plan}` },
    ];
  const scope = await judgeRetry(context, view, []);
  if (scope.kind === "refused" && scope.code === "quarantined" && scope.remedy !== undefined)
    return [{ purpose: "end the quarantine", command: scope.remedy }];
  const hasChanged = facts.revision !== undefined || facts.outcomes.some(({ kind }) => kind === "applied");
  return [
    ...(scope.kind === "devices" && (await mayRetryHelp(store, view, scope.devices))
      ? [{ purpose: "retry under the same approval", command: `tenure plan retry ${plan}` }]
      : []),
    ...(hasChanged && ownershipMode((await planContents(store, view.plan)).submission) ? [] : [refresh]),
    ...((await canPlanAsShown(store, view))
      ? [{ purpose: "plan again with the lines that the device showed", command: `${refresh.command} --as-shown` }]
      : []),
    ...(view.state === PlanState.partial && hasChanged && !(await isOnlyOnDevices(store, view))
      ? [{ purpose: "undo it", command: `tenure plan revert ${plan}` }]
      : []),
  ];
}

/** Undefined unless it is pending, and its approvals have lapsed. */
async function renewalCommands(context: ServerContext, view: PlanView): Promise<readonly NextCommand[] | undefined> {
  const { plan, digest } = view.plan;
  const due = await dueDeviceIds(context.store, view);
  const shortfall = due.length === 0 ? undefined : await approvalShortfall(context, view, due);
  if (shortfall === undefined) return undefined;
  const approve = {
    purpose: "approve it for the remaining devices",
    command: `tenure approve ${plan} --digest ${digest}`,
  };
  return [...(shortfall.open ? [approve] : []), { purpose: "stop trying", command: `tenure plan cancel ${plan}` }];
}

/** A retry sends the same operations. One rejection aborts an all-or-nothing plan again. */
async function mayRetryHelp(store: GraphStore, { plan }: PlanView, devices: readonly string[]): Promise<boolean> {
  const outcomes = await store.outcomes(plan.plan);
  const rejecting = new Set(outcomes.filter(({ outcome }) => outcome.rejected === true).map(({ device }) => device));
  const isOpen = (device: string): boolean => !rejecting.has(device);
  return plan.policy === "per-device" ? devices.some(isOpen) : devices.every(isOpen);
}

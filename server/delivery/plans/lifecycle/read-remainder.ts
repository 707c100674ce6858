/** Reads what a partial plan has left to do on each device. */
import { deviceOfPlan, factOf } from "../../../../graph/plans/plan-facts.ts";
import { type Moment, type PlanView, changedAt, isAfter } from "../../../../graph/plans/plan-view.ts";
import type { OutcomeView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import {
  type DeviceResult,
  type PlanChain,
  type Remainder,
  type RemainingDevice,
  latePlans,
  planIn,
} from "../../../../plan/lifecycle/change.ts";
import { isReasonToTryLater, passesByItself } from "../../../../plan/lifecycle/lasting-approvals.ts";
import { stateFailures } from "../../../../plan/state/state-text.ts";
import type { DeviceWrites } from "../../../../services/desired-state.ts";
import { keptWrites } from "../../../../services/ownership/kept-writes.ts";
import { dueAgain } from "../../../intent/state/state-steps.ts";
import { storedRollout } from "../../transactions/rollout/stored-rollout.ts";
import { planScope } from "../../../base/stored/plan-scope.ts";
import { committedRevision, planParts } from "../../../base/stored/stored-plan.ts";
import { isBehind, reachedByRefreshes } from "../../../inventory/transactions/unfinished-plans.ts";
import { outlastsPause } from "../../../../graph/upgrade/changes.ts";

/** Undefined if the outcomes do not explain why the plan is partial, as for a procedure or a revision that was lost. */
export async function readRemainder(
  store: GraphStore,
  chain: PlanChain,
  view: PlanView,
): Promise<Remainder | undefined> {
  const partial = planIn(chain, view.plan.plan);
  const parts = view.plan.isProcedure ? undefined : await planParts(store, view.plan);
  if (partial === undefined || parts === undefined || parts.options.test !== undefined) return undefined;
  const revision = await committedRevision(store, view);
  if (parts.body !== undefined && revision === undefined) return undefined;

  const index = await store.planIndex();
  const results = new Map<string, readonly DeviceResult[]>();
  for (const { id } of [partial, ...latePlans(chain, partial)]) {
    const outcomes = await store.outcomes(id);
    const outlasts = index.approvals(id).some((each) => each.kind === "approval" && outlastsPause(index.events, each));
    results.set(
      id,
      outcomes.map((each) => resultOf(each, changedAt(view), outlasts)),
    );
  }
  const kinds = new Map(results.get(partial.id)?.map(({ device, kind }) => [device, kind]));
  const contacted = new Set(planScope({ ...parts, body: undefined }).map(({ device }) => device));
  const left = planScope(parts).filter(({ device }) => contacted.has(device) && kinds.get(device) !== "applied");
  if (left.length === 0 && results.size === 1) return undefined;

  const reached = await reachedByRefreshes(store, partial.id);
  const devices: RemainingDevice[] = [];
  for (const { device, writes } of left) {
    const evidence = { device, writes, isLate: kinds.get(device) === "late", wasReached: reached.has(device) };
    devices.push({
      id: device,
      name: (await store.device(device))?.name ?? device,
      state: await deviceState(store, view, revision, evidence),
      refusal: await factOf(store, deviceOfPlan(partial.id, device), "Stopped"),
    });
  }
  return { devices, results, rollout: await storedRollout(store, view.plan) };
}

function resultOf(view: OutcomeView & Moment, partialSince: Moment, waitsOutPause: boolean): DeviceResult {
  const { device, time, outcome } = view;
  const repeated = (outcome.state ?? []).filter((each) => each.repeated);
  // A retry has accepted the losses before it.
  const checked = isAfter(view, partialSince) ? repeated.filter((each) => each.checked) : [];
  const isDue = dueAgain(view).length > 0;
  return {
    device,
    kind: resultKind(outcome, waitsOutPause),
    wasSent: outcome.kind !== "not-applied",
    time: Date.parse(time),
    secondComparison: repeated.length > 0 ? "done" : isDue ? "due" : undefined,
    lostState: checked.filter((each) => stateFailures(each).length > 0).map(({ name }) => name),
  };
}

function resultKind({ kind, reason }: OutcomeView["outcome"], waitsOutPause: boolean): DeviceResult["kind"] {
  if (kind === "applied") return kind;
  if (reason?.code === "not-started") return "not-started";
  const code = reason?.code ?? "";
  const mayTryLater = isReasonToTryLater(code) && (waitsOutPause || !passesByItself(code));
  return kind === "not-applied" && mayTryLater ? "late" : "failed";
}

interface Evidence {
  readonly device: string;
  readonly writes: DeviceWrites | undefined;
  readonly isLate: boolean;
  /** A refresh of the plan was applied to it. */
  readonly wasReached: boolean;
}

async function deviceState(
  store: GraphStore,
  view: PlanView,
  revision: number | undefined,
  { device, writes, isLate, wasReached }: Evidence,
): Promise<RemainingDevice["state"]> {
  if (((await store.device(device))?.state ?? "removed") === "removed") return "dropped";
  const isInSync = !(await isBehind(store, device, revision ?? changedAt(view)));
  // Without a change of desired state, a device is also in sync once somebody has accepted its drift.
  if (revision === undefined) return wasReached ? "has" : isInSync ? "dropped" : "failed";
  const changesNodes = writes !== undefined && writes.put.length + writes.remove.length > 0;
  if (changesNodes && !(await isWanted(store, writes))) return "dropped";
  if (wasReached || isInSync) return "has";
  return isLate && changesNodes && view.plan.policy === "per-device" ? "late" : "failed";
}

/** False if later revisions have replaced or reverted all of the writes. */
async function isWanted(store: GraphStore, writes: DeviceWrites): Promise<boolean> {
  const desired = await store.desiredDevice(writes.device);
  const { put, remove } = keptWrites(desired, writes);
  return desired !== undefined && put.length + remove.length > 0;
}

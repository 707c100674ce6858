/** Ends the plans that were open when data was lost. Any of their devices may have been written, so recovery reads each. */
import { chunksOf } from "../../../contract/list.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { DeviceProgress, TransactionRecord } from "../../../contract/transaction-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { rollbackDeadline } from "../../inventory/transactions/device-progress.ts";
import { journalledEnd } from "../transactions/end-plan.ts";
import { adoptPlanDevices } from "../transactions/open-transaction.ts";
import { contentsOf } from "../transactions/record-outcomes.ts";
import { hasStarted } from "./workflow-ahead.ts";
import { followsEvent } from "../../../graph/clock/event-order.ts";
import { changedAt } from "../../../graph/plans/plan-view.ts";
import { recordFact } from "../../../graph/plans/plan-facts.ts";
import { readChain } from "../plans/lifecycle/read-change.ts";
import { isApproved } from "../../../plan/lifecycle/change.ts";

export interface Acceptance {
  readonly actor: string;
  /** Of the loss, in epoch milliseconds. */
  readonly noticed: number;
}

const REASON = "stored data was lost while it was open; check its devices with tenure drift, and create it again";

/** Safe to repeat. Afterwards the plan has ended, or each of its devices without a final outcome is in a transaction. */
export async function handOverPlan(context: RequestContext, view: PlanView, acceptance: Acceptance): Promise<void> {
  const { store, temporal, transactionLimit } = context;
  const { actor, noticed } = acceptance;
  const { plan, direction, contents } = view.plan;
  const enter = async (state: PlanState, revision?: number): Promise<void> => {
    const reason = state === PlanState.applied ? undefined : REASON;
    if (state === PlanState.withdrawn && isApproved(await readChain(store, view)))
      await recordFact(store, plan, "Interrupted", REASON);
    await store.recordPlanState({ plan, state, actor, comment: undefined, reason, revision });
  };
  const isApplying = view.state === PlanState.applying;
  if (direction === "export") return enter(isApplying ? PlanState.failed : PlanState.withdrawn);
  // Its steps are plans of their own.
  if (view.plan.isProcedure)
    return enter(isApplying ? (await journalledEnd(store, view, PlanState.failed)).state : PlanState.withdrawn);
  const { sections, options } = await contentsOf(context, contents);
  const { policy, test } = options;
  const isPerDevice = policy === "per-device";
  if (!isApplying && !(await hasStarted(store, temporal, view))) return enter(PlanState.withdrawn);
  if (!isApplying) await enter(PlanState.applying);

  const open = store.transactions
    .list()
    .filter((each) => each.plan === plan && !followsEvent(changedAt(view), each.openedAfter, each.openedAt));
  const outcomes = new Map((await store.outcomes(plan)).map(({ device, outcome }) => [device, outcome.kind]));
  // A device test writes again after its first round has an outcome.
  const covering = open.flatMap(({ devices }) => Object.values(devices)).filter(({ recorded }) => !(test && recorded));
  const covered = new Set(covering.map(({ device }) => device));
  const devices = sections.filter(({ device }) => !covered.has(device) && outcomes.get(device) !== "applied");
  // An earlier outcome means a retry, whose id is lost. A device test may be in either round.
  const writer = (id: string): string | undefined =>
    outcomes.has(id) || test ? undefined : isPerDevice ? `${plan}/${id}` : plan;
  const timing = { ...context.timing, ...(test && { confirmWindowMs: test.timerSeconds * 1000 }) };
  for (const [index, chunk] of chunksOf(devices, { count: transactionLimit }).entries()) {
    const transaction = `${plan}/loss-${String(noticed)}-${String(open.length + index)}`;
    const part = { transaction, timing, devices: chunk };
    await adoptPlanDevices(context, view, part, ({ device }) => ({ lost: { writer: writer(device) } }));
  }
  if (devices.length + open.length === 0) {
    const { state, revision } = await journalledEnd(store, view, PlanState.failed);
    await enter(state, revision);
  }
}

/** It was open at the latest loss, and no retry is running. */
export async function isEndedByLoss(store: GraphStore, plan: string): Promise<boolean> {
  if (store.losses.latest?.plans?.includes(plan) !== true) return false;
  const view = await store.plan(plan);
  if (view?.state !== PlanState.applying) return true;
  const { accepted = Infinity, acceptedAfter } = store.losses.latest;
  return !followsEvent(changedAt(view), acceptedAfter, accepted);
}

/** The transaction as recovery must see it: whatever is not in the main journal yet has to be read again. */
export function afterLoss(record: TransactionRecord, noticed: number): TransactionRecord {
  const { transaction, timing, decision = "abort" } = record;
  const unknown = (progress: DeviceProgress): DeviceProgress => {
    if (progress.recorded === true || progress.blocked === "conflict") return progress;
    const { device, section, operations, reference, commitClass, before, adopted, lost } = progress;
    const { commitId, pendingBlocksLock } = progress;
    return {
      ...{
        device,
        section,
        operations,
        reference,
        commitClass,
        ...(before && { before }),
        ...(adopted && { adopted }),
      },
      ...{ state: "sent", commits: 1, commit: "unanswered", edited: true, lost: lost ?? { writer: transaction } },
      ...{
        confirm: "unanswered",
        ...(commitId && { commitId }),
        ...(pendingBlocksLock !== undefined && { pendingBlocksLock }),
      },
      ...{ sentAt: noticed, rollbackBy: commitClass === "direct" ? noticed : rollbackDeadline(timing, noticed) },
    };
  };
  const devices = Object.fromEntries(Object.values(record.devices).map((each) => [each.device, unknown(each)]));
  return { ...record, decision, recovered: true, devices };
}

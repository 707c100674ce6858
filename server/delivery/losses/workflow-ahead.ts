/** Temporal keeps its own history. A workflow that has got further than the store proves that the store lost data. */
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { TransactionRecord } from "../../../contract/transaction-record.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { RolloutResult } from "../../../contract/workflows/fleet.ts";
import type { ApplyTransactionResult } from "../../../contract/workflows/transaction.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { TemporalPort } from "../../../runtime/temporal/temporal-port.ts";
import { planContents } from "../../base/stored/stored-plan.ts";
import { isOpen, isUndecided } from "../../../plan/lifecycle/change.ts";

export type LossStore = Pick<GraphStore, "transactions" | "losses" | "decision">;

/** The steps that a workflow has completed: the writes to some devices, or the decision. */
type Reached = { readonly written: readonly string[] } | "decided";

/** Error: `data-lost` if the transaction journal lacks one of those steps. */
export async function requireJournalled(store: LossStore, transaction: string, reached: Reached): Promise<void> {
  const record = store.transactions.find(transaction);
  // A late copy of an activity finds its transaction closed.
  const isClosed = record === undefined && (await store.decision(transaction)) !== undefined;
  const lacked = isClosed ? undefined : lackedStep(record, reached);
  if (lacked === undefined) return;
  await store.losses.notice([
    `the workflow of transaction ${transaction} is ahead of the store, which lacks ${lacked}`,
  ]);
  store.losses.requireNone();
}

function lackedStep(record: TransactionRecord | undefined, reached: Reached): string | undefined {
  if (record === undefined) return "the transaction";
  if (reached === "decided") return record.decision === undefined ? "its decision" : undefined;
  const unsent = reached.written.map((id) => record.devices[id]).find((each) => each?.state === "intended");
  return unsent && `the commit on ${unsent.reference.name}`;
}

/** Call it before recovery takes over a transaction without a workflow. It needs no graph. Error: `data-lost`. */
export async function requireInterrupted(store: LossStore, temporal: TemporalPort, id: string): Promise<void> {
  const listed = store.transactions.find(id);
  if (listed === undefined || listed.concluded === true || listed.recovered === true) return;
  const state = await temporal.state(listed.host ?? workflowId.applyTransaction(id));
  const record = store.transactions.find(id);
  if (state?.kind !== "completed" || record === undefined || record.concluded === true) return;
  // The repeat of a lost first step may be refused, which leaves the transaction open.
  const { outcomes = [], kinds } = state.result as Partial<ApplyTransactionResult & RolloutResult>;
  const wasRefused = kinds?.includes("expired") ?? !outcomes.some((each) => each.transaction);
  if (wasRefused) return;
  await store.losses.notice([`the workflow of transaction ${id} has ended, but the store lacks its outcomes`]);
  store.losses.requireNone();
}

/** Compares an open plan with its workflows. */
export async function noticePlanAhead(store: GraphStore, temporal: TemporalPort, view: PlanView): Promise<void> {
  const { plan } = view.plan;
  if (!isOpen(view) || store.losses.latest?.plans?.includes(plan) === true) return;
  const reached = await stateAhead(store, temporal, view);
  // The plan may have gone on meanwhile.
  if (reached !== undefined && (await store.plan(plan))?.changed === view.changed)
    await store.losses.notice([`plan ${plan} is ${view.state} in the store, but ${reached} in Temporal`]);
}

async function stateAhead(store: GraphStore, temporal: TemporalPort, view: PlanView): Promise<string | undefined> {
  const run = await temporal.state(workflowId.planAndApply(view.plan.plan));
  const ended = run?.kind === "completed" ? (run.result as Pick<PlanView, "state">).state : undefined;
  if (ended !== undefined && FINAL_PLAN_STATES.has(ended)) return ended;
  return isUndecided(view) && (await hasStarted(store, temporal, view)) ? "started" : undefined;
}

/** Whether Temporal knows a workflow that applies the plan. A small per-device plan of release 0.8 has one for each device, and a device test one for its first round. */
export async function hasStarted(store: GraphStore, temporal: TemporalPort, view: PlanView): Promise<boolean> {
  const { plan, policy, direction } = view.plan;
  const isPerDevice = policy === "per-device" && direction !== "export";
  const devices = isPerDevice ? (await planContents(store, view.plan)).sections : [];
  const transactions = [plan, `${plan}/rollback`, ...devices.map(({ device }) => `${plan}/${device}`)];
  for (const id of [
    workflowId.rollOut(plan),
    workflowId.runProcedure(plan),
    ...transactions.map(workflowId.applyTransaction),
  ])
    if ((await temporal.state(id)) !== undefined) return true;
  return false;
}

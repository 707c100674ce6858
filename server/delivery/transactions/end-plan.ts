/** The state of a plan whose own workflow can no longer record it: it was terminated, or it ended before recovery did. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { TransactionRecord } from "../../../contract/transaction-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { isUnchanged } from "./transaction-result.ts";
import { type PartResult, finalPlanState } from "../../../contract/final-plan-state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { committedRevision, planContents } from "../../base/stored/stored-plan.ts";
import { followsEvent } from "../../../graph/clock/event-order.ts";
import { changedAt } from "../../../graph/plans/plan-view.ts";
import { hasChangedNetwork, readRun } from "../procedures/run/procedure-run.ts";

/** Needs: the transaction is concluded and its parent workflow is closed. */
export async function endPlanAfter(store: GraphStore, record: TransactionRecord): Promise<void> {
  const { plan } = record;
  const view = await store.plan(plan);
  if (view === undefined || !isLeftOpen(view, record)) return;
  if (store.transactions.list().some((other) => other.plan === plan && other.concluded !== true)) return;
  const { state, revision } = await journalledEnd(store, view, PlanState.aborted);
  if (state === view.state) return;
  await store.recordPlanState({
    plan,
    state,
    actor: undefined,
    comment: undefined,
    reason: "finished by recovery",
    revision,
  });
}

function isLeftOpen(view: PlanView, { openedAt, openedAfter, recovered }: TransactionRecord): boolean {
  const { state } = view;
  // A plan that became `applying` after this transaction began is being retried.
  if (state === PlanState.applying) return !followsEvent(changedAt(view), openedAfter, openedAt);
  return state === PlanState.partial && recovered === true;
}

/** The final state that the journal supports. `unchanged` is the state of a plan that changed nothing. */
export async function journalledEnd(
  store: GraphStore,
  view: PlanView,
  unchanged: PartResult,
): Promise<{ readonly state: PlanState; readonly revision: number | undefined }> {
  if (view.plan.isProcedure) {
    const run = await readRun(store, view);
    return { state: run !== undefined && hasChangedNetwork(run) ? PlanState.partial : unchanged, revision: undefined };
  }
  const { sections, unreachable, options } = await planContents(store, view.plan);
  const revision = await committedRevision(store, view);
  const results = (await store.outcomes(view.plan.plan)).map(({ outcome }): PartResult => {
    // A device test must leave nothing behind.
    if (outcome.kind === "applied") return options.test === undefined ? PlanState.applied : PlanState.partial;
    return isUnchanged(outcome) ? unchanged : PlanState.partial;
  });
  const lacksOutcome = results.length !== sections.length + unreachable.length;
  const lacksRevision = view.plan.body !== undefined && revision === undefined;
  if (lacksOutcome || lacksRevision) results.push(unchanged);
  return { state: finalPlanState({ results, revision }), revision };
}
